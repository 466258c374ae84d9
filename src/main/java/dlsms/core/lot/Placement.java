package dlsms.core.lot;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * Assigns free places to tickets. The first ticket in the draw order that can get a better place takes its most
 * preferred free place, and its old place becomes free. This repeats until no ticket can improve, so nobody is ever
 * moved to a less preferred place. docs/using/allocations.md publishes this method, so it must never change.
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
        var missed = new BitSet(); // places that earlier tickets prefer but didn't get
        int at = 0;
        while (at < places.length && !free.isEmpty()) {
            int old = places[at];
            places[at] = bestPlace(claims.get(at).ticket(), old, free, missed);
            free.clear(places[at]);
            boolean hasVacated = old != NONE && places[at] != old;
            if (hasVacated) {
                free.set(old);
            }
            if (hasVacated && missed.get(old)) {
                missed.clear();
                at = 0;
            } else {
                at += 1;
            }
        }
        return places;
    }

    /** Returns the best available place for the ticket, and adds the places that it ranks higher to {@code missed}. */
    private static int bestPlace(Ticket ticket, int own, BitSet free, BitSet missed) {
        for (int preference : ticket.wishes()) {
            if (preference == own || free.get(preference)) {
                return preference;
            }
            missed.set(preference);
        }
        return own == NONE && ticket.anyOther() ? free.nextSetBit(0) : own;
    }
}
