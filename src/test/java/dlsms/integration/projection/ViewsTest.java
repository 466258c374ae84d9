package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when the views are replaced, with nodes of several releases that share a database. */
@Tier.All
class ViewsTest {

    private static final Path MIGRATIONS = Path.of("src/main/resources/dlsms/projection");

    @TempDir
    Path folder;

    private final TestDatabases.Fresh fresh = TestDatabases.fresh();

    @ParameterizedTest
    @ValueSource(ints = {2, 32})
    void upgradeGivesTheViewsOfANewDatabaseAndKeepsDependentViews(int version) throws IOException {
        migrateUpTo(version);
        fresh.run("CREATE SCHEMA own; CREATE VIEW own.seats AS SELECT id FROM public.seats");
        TestDatabases.Fresh empty = TestDatabases.fresh();

        start(fresh, SchemaMigrator.MIGRATION_LOCATIONS);
        start(empty, SchemaMigrator.MIGRATION_LOCATIONS);

        assertThat(definitions(fresh)).isEqualTo(definitions(empty));
        assertThat(fresh.rows("SELECT weekdays FROM booking_rules")).isEmpty();
        assertThat(fresh.rows("SELECT id FROM own.seats")).isEmpty();
    }

    @Test
    void olderNodesKeepTheViewsOfALaterRelease() throws IOException {
        start(fresh, ofNextRelease());
        fresh.run("CREATE OR REPLACE VIEW branches AS SELECT branch FROM projection.branches WHERE branch <> 'later'");
        List<String> later = definitions(fresh);

        start(fresh, SchemaMigrator.MIGRATION_LOCATIONS);

        assertThat(definitions(fresh)).isEqualTo(later);
    }

    @Test
    void migrationWithOnlyACommentReplacesTheViews() throws IOException {
        start(fresh, SchemaMigrator.MIGRATION_LOCATIONS);
        List<String> defined = definitions(fresh);
        fresh.run("CREATE OR REPLACE VIEW branches AS SELECT branch FROM projection.branches");

        start(fresh, ofNextRelease());

        assertThat(definitions(fresh)).isEqualTo(defined);
    }

    @Test
    void newestMigrationIsRepeatedIfTheViewsFail() throws IOException {
        migrateUpTo(32);
        fresh.run("ALTER VIEW branches RENAME COLUMN branch TO renamed");
        assertThatThrownBy(() -> start(fresh, SchemaMigrator.MIGRATION_LOCATIONS))
                .hasStackTraceContaining("renamed");
        fresh.run("ALTER VIEW branches RENAME COLUMN renamed TO branch");

        start(fresh, SchemaMigrator.MIGRATION_LOCATIONS);

        assertThat(fresh.rows("SELECT weekdays FROM booking_rules")).isEmpty();
    }

    /** Creates the database of an earlier release. */
    private void migrateUpTo(int newestVersion) throws IOException {
        Path scripts = Files.createTempDirectory(folder, "released");
        try (Stream<Path> files = Files.list(MIGRATIONS)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (Integer.parseInt(name.substring(1, name.indexOf('_'))) <= newestVersion) {
                    Files.copy(file, scripts.resolve(name));
                }
            }
        }
        Flyway.configure()
                .dataSource(fresh.url().jdbcUrl(), fresh.name(), "")
                .defaultSchema("projection")
                .locations("filesystem:" + scripts)
                .load()
                .migrate();
    }

    private List<String> ofNextRelease() throws IOException {
        Path scripts = Files.createTempDirectory(folder, "next");
        Files.writeString(scripts.resolve("V9000__views.sql"), "-- Only the views change.\n");
        return List.of(SchemaMigrator.MIGRATION_LOCATIONS.getFirst(), "filesystem:" + scripts);
    }

    private static void start(TestDatabases.Fresh target, List<String> migrations) {
        try (var database = new Database(target.url(), "n1", migrations)) {
            database.inTransaction(PositionTable::read);
        }
    }

    private static List<String> definitions(TestDatabases.Fresh target) {
        return target.rows("SELECT viewname, definition FROM pg_views WHERE schemaname = 'public' ORDER BY viewname");
    }
}
