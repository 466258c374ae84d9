package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that long migrations are not ended by the usual timeouts. */
@Tier.All
class SchemaMigratorTest {

    private static final String LOOK = """
            CREATE TABLE projection.seen AS
                SELECT (SELECT count(*) FROM pg_stat_activity
                        WHERE datname = current_database() AND state = 'idle in transaction') AS idle,
                    current_setting('statement_timeout') AS longest
            """;

    @TempDir
    Path folder;

    private final TestDatabases.Fresh fresh = TestDatabases.fresh();

    /** PostgreSQL ends a session that is idle in a transaction, which would release the migration lock. */
    @Test
    void migrationRunsWithALongTimeoutAndNoIdleTransaction() throws IOException {
        Files.writeString(folder.resolve("V9000__look.sql"), LOOK);
        var migrations = Stream.concat(SchemaMigrator.MIGRATION_LOCATIONS.stream(), Stream.of("filesystem:" + folder))
                .toList();
        try (var database = new Database(fresh.url(), "n1", migrations)) {
            assertThat(database.inTransaction(PositionTable::read)).isEmpty();

            assertThat(fresh.rows("SELECT idle, longest FROM projection.seen")).isEqualTo(List.of("0|1h"));
            String usual = database.inTransaction(handle -> handle.createQuery("SHOW statement_timeout")
                    .mapTo(String.class)
                    .one());
            assertThat(usual).isEqualTo("25s");
        }
    }
}
