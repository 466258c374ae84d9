package dlsms.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Flyway refuses a database if a migration that it has applied has changed, even if only in a comment. */
class PinnedMigrationsTest {

    private static final Path MIGRATIONS = Path.of("src/main/resources/dlsms/projection");

    /** The output of {@code sha256sum V*.sql} in the newest release. */
    private static final Path PINNED = Path.of("src/test/resources/pinned/migrations.txt");

    private static final Path VIEWS = Path.of("src/main/resources/dlsms/integration/projection/views.sql");

    /** The SHA-256 of {@link #VIEWS} in the newest release. */
    private static final Path PINNED_VIEWS = Path.of("src/test/resources/pinned/views.txt");

    /** An upgrade replaces the views only if it has a migration to apply. */
    @Test
    void viewsChangeOnlyTogetherWithANewMigration() throws IOException {
        try (Stream<Path> migrations = Files.list(MIGRATIONS)) {
            if (migrations.count() == Files.readAllLines(PINNED).size()) {
                assertThat(VIEWS)
                        .hasDigest("SHA-256", Files.readString(PINNED_VIEWS).strip());
            }
        }
    }

    @Test
    void releasedMigrationsAreUnchanged() throws IOException {
        List<String> lines = Files.readAllLines(PINNED);
        assertThat(lines).isNotEmpty();
        for (String line : lines) {
            String[] digestAndName = line.split(" +");
            assertThat(MIGRATIONS.resolve(digestAndName[1])).hasDigest("SHA-256", digestAndName[0]);
        }
    }
}
