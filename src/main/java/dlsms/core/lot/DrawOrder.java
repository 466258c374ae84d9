package dlsms.core.lot;

import dlsms.engine.hash.Sha256;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Orders tickets using a public random number, modelled on RFC 3797. A ticket of weight w is ranked by the smallest of
 * w hashes, so it comes first with probability w divided by the total weight. This algorithm is published in
 * docs/using/allocations.md and must never change. The order can be computed incrementally. Not thread-safe.
 */
public final class DrawOrder<T> {

    private final String number;
    private final Function<T, Ticket> ticketOf;
    private final Deque<T> unhashed;
    private final SortedMap<byte[], T> byHash = new TreeMap<>(Arrays::compareUnsigned);

    /**
     * @param number the public number, in the form that {@link PublicNumber#canonical} returns
     * @param owners the items to order, whose tickets must have distinct codes
     */
    public DrawOrder(String number, Collection<T> owners, Function<T, Ticket> ticketOf) {
        this.number = number;
        this.ticketOf = ticketOf;
        this.unhashed = new ArrayDeque<>(owners);
    }

    public static <T> List<T> of(String number, Collection<T> owners, Function<T, Ticket> ticketOf) {
        return List.copyOf(new DrawOrder<>(number, owners, ticketOf).all());
    }

    public String number() {
        return number;
    }

    /** Computes about {@code hashesMax} more hashes. Returns whether the order is complete. */
    public boolean advance(int hashesMax) {
        for (int hashes = 0; hashes < hashesMax && !unhashed.isEmpty(); ) {
            Ticket next = ticketOf.apply(unhashed.getFirst());
            byHash.put(smallestHash(next), unhashed.removeFirst());
            hashes += next.weight();
        }
        return unhashed.isEmpty();
    }

    private byte[] smallestHash(Ticket next) {
        return IntStream.rangeClosed(1, next.weight())
                .mapToObj(copy -> Sha256.of(number + " " + next.code() + " " + copy))
                .min(Arrays::compareUnsigned)
                .orElseThrow();
    }

    /** Completes the order, and returns the tickets' owners in that order. */
    public Collection<T> all() {
        advance(Integer.MAX_VALUE);
        return Collections.unmodifiableCollection(byHash.values());
    }
}
