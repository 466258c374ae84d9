package dlsms.core.lot;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * Assigns free places to tickets. The first ticket in the draw order that can improve takes its most preferred free
 * place, and its old place becomes free. This repeats until no ticket can improve, so nobody is ever moved to a less
 * preferred place. docs/using/allocations.md publishes this method, so it must never change.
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
    public static int[] fill(List<Claim> claims, Collection<Integer> freePlaces) {
        int[] places = claims.stream().mapToInt(Claim::place).toArray();
        var free = new BitSet();
        freePlaces.forEach(free::set);
        var missed = new BitSet(); // places that earlier tickets prefer but didn't get
        int at = 0;
        while (at < places.length && !free.isEmpty()) {
            int old = places[at];
            places[at] = best(claims.get(at).ticket(), old, free, missed);
            free.clear(places[at]);
            boolean hasLeftOne = old != NONE && places[at] != old;
            if (hasLeftOne) {
                free.set(old);
            }
            if (hasLeftOne && missed.get(old)) {
                missed.clear();
                at = 0;
            } else {
                at += 1;
            }
        }
        return places;
    }

    /** Returns the best available place for the ticket, and adds the places that it ranks higher to {@code missed}. */
    private static int best(Ticket ticket, int own, BitSet free, BitSet missed) {
        for (int wish : ticket.wishes()) {
            if (wish == own || free.get(wish)) {
                return wish;
            }
            missed.set(wish);
        }
        return own == NONE && ticket.anyOther() ? free.nextSetBit(0) : own;
    }
}
