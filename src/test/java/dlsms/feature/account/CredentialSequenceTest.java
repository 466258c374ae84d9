package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.value.Level;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that nobody acts with a permission that they were not given, and that nothing that has ended works again. */
@Tier.All
class CredentialSequenceTest {

    private static final int STEPS = 80;
    private static final int SEEDS = Integer.getInteger("dlsms.sequences", 4);
    private static final int SEEDS_MAX = 60;

    @TempDir
    private Path folder;

    private void run(Level level, long seed) {
        try (var sequence = new CredentialSequence(folder.resolve("seed" + seed), level, seed)) {
            sequence.run(STEPS);
        }
    }

    @Test
    void promisesHold() {
        LongStream.rangeClosed(1, SEEDS).forEach(seed -> run(Level.NEWEST, seed));
    }

    @Test
    void levelThreeBreaksThem() {
        var missing = new TreeSet<>(List.of(CredentialSequence.GAINED, CredentialSequence.NOT_ENDED));
        for (long seed = 1; seed <= SEEDS_MAX && !missing.isEmpty(); seed++) {
            try {
                run(Level.THREE, seed);
            } catch (AssertionError broken) {
                assertThat(broken.getMessage()).contains(", after");
                missing.removeIf(broken.getMessage()::startsWith);
            }
        }
        assertThat(missing).isEmpty();
    }
}
