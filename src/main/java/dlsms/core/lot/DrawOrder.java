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
 * Orders tickets using a public random number, modelled on RFC 3797. A ticket of weight w gets w hashes, and the
 * tickets are sorted by their smallest hash. A ticket's chance of coming first is therefore its share of the total
 * weight.
 *
 * <p>This algorithm is published in docs/api/draw-method.md and must never change. The order can be computed
 * incrementally. Not thread-safe.
 */
public final class DrawOrder<T> {

    private final String publicNumber;
    private final Function<T, Ticket> ticketOf;
    private final Deque<T> pendingOwners;
    private final SortedMap<byte[], T> ownersByHash = new TreeMap<>(Arrays::compareUnsigned);

    /**
     * @param publicNumber the public number, in the form that {@link PublicNumber#canonical} returns
     * @param owners the items to order, whose tickets must have distinct codes
     */
    public DrawOrder(String publicNumber, Collection<T> owners, Function<T, Ticket> ticketOf) {
        this.publicNumber = publicNumber;
        this.ticketOf = ticketOf;
        this.pendingOwners = new ArrayDeque<>(owners);
    }

    public static <T> List<T> of(String publicNumber, Collection<T> owners, Function<T, Ticket> ticketOf) {
        return List.copyOf(new DrawOrder<>(publicNumber, owners, ticketOf).all());
    }

    public String number() {
        return publicNumber;
    }

    /** Computes about {@code hashesMax} more hashes. Returns whether the order is complete. */
    public boolean advance(int hashesMax) {
        for (int hashCount = 0; hashCount < hashesMax && !pendingOwners.isEmpty(); ) {
            Ticket ticket = ticketOf.apply(pendingOwners.getFirst());
            ownersByHash.put(smallestHash(ticket), pendingOwners.removeFirst());
            hashCount += ticket.weight();
        }
        return pendingOwners.isEmpty();
    }

    private byte[] smallestHash(Ticket ticket) {
        return IntStream.rangeClosed(1, ticket.weight())
                .mapToObj(copy -> Sha256.of(publicNumber + " " + ticket.code() + " " + copy))
                .min(Arrays::compareUnsigned)
                .orElseThrow();
    }

    /** Completes the order, and returns the tickets' owners in that order. */
    public Collection<T> all() {
        advance(Integer.MAX_VALUE);
        return Collections.unmodifiableCollection(ownersByHash.values());
    }
}
