package dlsms.core.lot;

import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * Gives free places to tickets. The first ticket in the order that can get a better place takes the best one that is
 * free, and its old place becomes free. That repeats until no ticket can, so nobody ever gets a worse wish.
 * docs/using/allocations.md publishes this method, so it must never change.
 */
public final class Placement {

    /** A ticket without a place has this number. */
    public static final int NONE = 0;

    private Placement() {}

    /** A ticket that may move, and the place that it has so far. */
    public record Claim(Ticket ticket, int place) {}

    /** Returns the place of each claim. @param claims are in the order of the draw */
    public static int[] fill(List<Claim> claims, Collection<Integer> freePlaces) {
        int[] places = claims.stream().mapToInt(Claim::place).toArray();
        var free = new BitSet();
        freePlaces.forEach(free::set);
        var missed = new BitSet(); // earlier tickets would rather have these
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

    /** Returns the best place for the ticket, and adds the wishes before that one to {@code missed}. */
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
