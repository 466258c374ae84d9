package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which views a reader can use after an upgrade has added some. */
@Tier.All
class ReaderGrantsTest {

    private final TestDatabases.Fresh fresh = TestDatabases.fresh();
    private final String reader = "Reader of " + fresh.name();

    @BeforeEach
    void createReader() {
        new TestDatabases.Fresh(fresh.port(), "postgres").run("CREATE ROLE \"" + reader + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "24"})
    void readerOfAllViewsGetsTheNewOnes(String version) {
        migrateAsReleased(version);
        grant("ALL TABLES IN SCHEMA public");
        migrateAsReleased("25");
        assertThat(views(false)).contains("loans");

        upgrade();

        assertThat(views(false)).isEmpty();
        assertThat(views(true)).contains("loans", "draw_entries");
    }

    @Test
    void readerOfSomeViewsGetsNoOthers() {
        migrateAsReleased("24");
        grant("seats, users");

        upgrade();

        assertThat(views(true)).containsExactly("seats", "users");
    }

    @Test
    void revokedViewStaysRevoked() {
        migrateAsReleased("25");
        grant("ALL TABLES IN SCHEMA public");
        fresh.run("REVOKE SELECT ON loans FROM \"" + reader + "\"");

        upgrade();

        assertThat(views(false)).contains("loans", "draw_entries");
    }

    @Test
    void viewsOfTheAdministratorAreLeftAlone() {
        migrateAsReleased("25");
        grant("ALL TABLES IN SCHEMA public");
        fresh.run("CREATE VIEW own AS SELECT id FROM users");

        upgrade();

        assertThat(views(false)).containsExactly("own");
    }

    private void migrateAsReleased(String version) {
        Flyway.configure()
                .dataSource("jdbc:postgresql://localhost:" + fresh.port() + "/" + fresh.name(), fresh.name(), "")
                .defaultSchema("projection")
                .locations(SchemaMigrator.MIGRATION_LOCATIONS.getFirst())
                .target(version)
                .load()
                .migrate();
    }

    private void grant(String views) {
        fresh.run("GRANT SELECT ON " + views + " TO \"" + reader + "\"");
    }

    private void upgrade() {
        try (var database = new Database(fresh.url(), "n1", SchemaMigrator.MIGRATION_LOCATIONS)) {
            database.inTransaction(PositionTable::read);
        }
    }

    private List<String> views(boolean readable) {
        return fresh.rows("""
                SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'v'
                AND has_table_privilege('%s', oid, 'SELECT') = %s ORDER BY relname
                """.formatted(reader, readable));
    }
}
