package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.servers.RealPgBouncer;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the copy in servers that somebody else has set up: behind a pooler, or with another encoding. */
@Tier.All
class ForeignServerTest {

    private static final int SESSIONS = 4;

    private static final String SESSION_STATE = """
            SELECT current_setting('search_path'), current_setting('statement_timeout'),
                current_setting('default_transaction_isolation'), (SELECT count(*) FROM pg_prepared_statements)""";

    @TempDir
    Path folder;

    private ProjectionFixture site;

    @BeforeEach
    void start() {
        site = new ProjectionFixture(folder.resolve("node"));
        site.library.furnished(3, 3);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void copyWorksBehindPgBouncerAndLeavesNothingInItsSessions(@TempDir Path files) throws Exception {
        try (var pooler = new RealPgBouncer(files, site.database.port(), site.database.name())) {
            var pooled = new TestDatabases.Fresh(pooler.port(), site.database.name());
            List<String> untouched = readSessionStates(pooled);

            Projection projection = site.start(pooled.url(), site.library.source("n1"), ProjectionFixture.LIMITS);
            for (int hour = 0; hour < 8; hour++) {
                site.library.reserve(1, 1, hour, hour + 1);
                site.caughtUp();
            }

            site.isRight();
            assertThat(projection.statistics().failureCount()).isZero();
            projection.close();
            assertThat(readSessionStates(pooled)).isEqualTo(untouched);
            assertThat(site.rows("SELECT tablename FROM pg_tables WHERE schemaname = 'public'"))
                    .isEmpty();
        }
    }

    // Each open transaction makes the pooler use another session.
    private static List<String> readSessionStates(TestDatabases.Fresh pooled) throws SQLException {
        var clients = new ArrayList<Connection>();
        var states = new ArrayList<String>();
        for (int i = 0; i < SESSIONS; i++) {
            clients.add(pooled.connect());
            clients.getLast().createStatement().execute("BEGIN");
            states.addAll(TestDatabases.Fresh.rows(clients.getLast(), SESSION_STATE));
        }
        for (Connection client : clients) {
            client.createStatement().execute("COMMIT");
            client.close();
        }
        return states;
    }

    @Test
    void failedMigrationsNameTheirCauseAndUseUpNoConnections() throws IOException {
        Path scripts = Files.createDirectory(folder.resolve("scripts"));
        Files.writeString(scripts.resolve("V1__only.sql"), "SELECT * FROM public.needed; CREATE TABLE made ()");
        Files.writeString(scripts.resolve("V2__last.sql"), "SELECT 1 / 0");
        try (var database = new Database(site.database.url(), "n1", List.of("filesystem:" + scripts))) {
            for (int i = 0; i < 2 * SESSIONS; i++) {
                assertThatThrownBy(() -> database.inTransaction(handle -> handle))
                        .extracting(Projection::describe)
                        .isEqualTo("SQLSTATE 42P01: relation \"public.needed\" does not exist");
            }
            site.database.run("CREATE TABLE needed ()");

            assertThatThrownBy(() -> database.inTransaction(handle -> handle))
                    .extracting(Projection::describe)
                    .isEqualTo("SQLSTATE 22012: division by zero");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"LATIN1", "SQL_ASCII"})
    void databaseInAnotherEncodingIsRefusedUntilItIsReplaced(String encoding) {
        TestDatabases.Fresh database = TestDatabases.fresh(encoding);

        Projection projection = site.start(database.url(), site.library.source("n1"), ProjectionFixture.LIMITS);

        site.until(() -> projection.status(site.clock()).state() == ProjectionState.REFUSED);
        assertThat(projection.status(site.clock()).problem()).contains("encoding " + encoding, "needs UTF8");
        assertThat(site.failure(() -> projection.rebuild(true))).contains("needs UTF8");
        assertThat(database.rows("SELECT to_regnamespace('projection')")).containsExactly("null");

        database.recreate("UTF8");

        site.until(() -> projection.status(site.clock()).state() == ProjectionState.PROJECTING);
        assertThat(projection.verify(Duration.ofSeconds(30)).differences()).isEmpty();
        assertThat(database.rows("SELECT count(*) FROM users")).containsExactly("3");
    }
}
