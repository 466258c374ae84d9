package dlsms.term;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Random choices. Each participant has new dice for each day, so that leaving others out changes little for them. */
final class SeededRandom {

    private final SplittableRandom random;

    SeededRandom(long seed, String owner, long day) {
        random = new SplittableRandom(
                new SplittableRandom(seed).nextLong() ^ (owner.hashCode() * 1_000_003L + day) * 0x9E3779B97F4A7C15L);
    }

    boolean chance(double chance) {
        return random.nextDouble() * 100 < chance;
    }

    /** Returns a number from {@code min} to {@code max}, both included. */
    int between(int min, int max) {
        return random.nextInt(min, max + 1);
    }

    int oneOf(int... values) {
        return values[random.nextInt(values.length)];
    }

    <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    <T> Optional<T> anyOf(List<T> values) {
        return values.isEmpty() ? Optional.empty() : Optional.of(oneOf(values));
    }

    Duration minutes(int min, int max) {
        return Duration.ofMinutes(between(min, max));
    }

    long seed() {
        return random.nextLong();
    }
}
