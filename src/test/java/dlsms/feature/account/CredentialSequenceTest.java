package dlsms.feature.account;

import dlsms.tier.Tier;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that nobody acts with a permission that they were not given, and that nothing that has ended works again. */
@Tier.All
class CredentialSequenceTest {

    private static final int STEPS = 80;
    private static final int SEEDS = Integer.getInteger("dlsms.sequences", 4);

    @TempDir
    private Path folder;

    private void run(long seed) {
        try (var sequence = new CredentialSequence(folder.resolve("seed" + seed), seed)) {
            sequence.run(STEPS);
        }
    }

    @Test
    void promisesHold() {
        LongStream.rangeClosed(1, SEEDS).forEach(this::run);
    }
}
