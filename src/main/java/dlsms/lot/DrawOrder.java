package dlsms.lot;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Orders tickets by a public number, after the model of RFC 3797. A ticket of weight w has w hashes and the smallest
 * one counts, so it comes first with the probability w divided by the sum of all weights. docs/allocations.md
 * publishes this method, so it must never change.
 */
public final class DrawOrder {

    private DrawOrder() {}

    private record Hashed<T>(T owner, byte[] hash) {}

    /** @param number is in the form of {@link PublicNumber#canonical} */
    public static <T> List<T> of(String number, Collection<T> owners, Function<T, Ticket> ticket) {
        var sha = new Sha256();
        return owners.stream()
                .map(owner -> new Hashed<>(owner, smallest(sha, number, ticket.apply(owner))))
                .sorted((one, other) -> Arrays.compareUnsigned(one.hash(), other.hash()))
                .map(Hashed::owner)
                .toList();
    }

    private static byte[] smallest(Sha256 sha, String number, Ticket ticket) {
        return IntStream.rangeClosed(1, ticket.weight())
                .mapToObj(copy -> sha.of(number + " " + ticket.code() + " " + copy))
                .min(Arrays::compareUnsigned)
                .orElseThrow();
    }
}
