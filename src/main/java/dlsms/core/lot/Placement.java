package dlsms.core.lot;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * Assigns free places to tickets. Each step finds the first ticket, in draw order, for which a better place is free.
 * That ticket gets its most preferred free place and gives up the place that it had before. The steps repeat until no
 * ticket can get a better place. Nobody is ever moved to a less preferred place.
 *
 * <p>docs/api/draw-method.md publishes this method, so it must never change.
 *
 * <p>Later rounds only assign free places. That equals a new draw without those who left, unless staff have made
 * changes: with a broken place, a new draw would push applicants down.
 */
public final class Placement {

    /** The place number of a ticket that has no place. */
    public static final int NONE = 0;

    private Placement() {}

    /** A ticket that may move, and its current place. */
    public record Claim(Ticket ticket, int place) {}

    /**
     * Returns the place assigned to each claim.
     *
     * @param claims the claims, in draw order
     */
    public static int[] assign(List<Claim> claims, Collection<Integer> freePlaces) {
        int[] places = claims.stream().mapToInt(Claim::place).toArray();
        var free = new BitSet();
        freePlaces.forEach(free::set);
        var missedPlaces = new BitSet(); // places that earlier tickets prefer but didn't get
        int index = 0;
        while (index < places.length && !free.isEmpty()) {
            int oldPlace = places[index];
            places[index] = bestPlace(claims.get(index).ticket(), oldPlace, free, missedPlaces);
            free.clear(places[index]);
            boolean hasVacated = oldPlace != NONE && places[index] != oldPlace;
            if (hasVacated) {
                free.set(oldPlace);
            }
            if (hasVacated && missedPlaces.get(oldPlace)) {
                missedPlaces.clear();
                index = 0;
            } else {
                index += 1;
            }
        }
        return places;
    }

    /**
     * Returns the best available place for the ticket. Adds to {@code missedPlaces} the places that the applicant would
     * have preferred but that are taken.
     */
    private static int bestPlace(Ticket ticket, int currentPlace, BitSet free, BitSet missedPlaces) {
        for (int preference : ticket.wishes()) {
            if (preference == currentPlace || free.get(preference)) {
                return preference;
            }
            missedPlaces.set(preference);
        }
        return currentPlace == NONE && ticket.anyOther() ? free.nextSetBit(0) : currentPlace;
    }
}
