package dlsms.integration.projection;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import dlsms.servers.RealPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures "My data" and an erasure with a large audit log, in a real PostgreSQL with its default, durable settings. It
 * only prints figures, and needs 10 GB of disk space.
 */
final class ErasureBenchmark {

    private static final int ROWS = 10_000_000;
    private static final int PEOPLE = 20_000;

    @Test
    void measure(@TempDir Path folder) throws IOException, SQLException {
        try (var library = new StandaloneLibrary(folder).furnished(1_000, 1);
                var postgres = RealPostgres.start("erasure");
                var projection = new Projection(
                        PostgresUrl.parse(postgres.uri()), library.source("n1"), ProjectionLimits.DEFAULT, _ -> {})) {
            library.reserve(1, 1, 0, 2);
            library.machine.addStateListener(projection::wake);
            projection.start();
            await(projection, library);
            fill(PostgresUrl.parse(postgres.uri()));
            // The people's rows are in different pages, so that no run profits from an earlier one.
            for (int number = 50; number < 500; number += 100) {
                var user = new UserId(number);
                time("My data", () -> projection.findAuditRowsOfUser(user, 10_000));
            }
            for (int number = 501; number < 1_000; number += 100) {
                var user = new UserId(number);
                time("erasure", () -> {
                    library.apply(new LibraryCommand.EraseUser(user));
                    await(projection, library);
                });
            }
        }
    }

    // Builds the indexes afterwards, as an upgrade does.
    private static void fill(PostgresUrl url) throws SQLException {
        try (Connection session = DriverManager.getConnection(
                        url.jdbcUrl(), url.user().orElseThrow(), url.password().orElse(""));
                var statement = session.createStatement()) {
            List<String> indexes = TestDatabases.Fresh.rows(
                    session, "SELECT indexdef FROM pg_indexes WHERE indexname ~ 'audit_log_(owners|actors|guests)'");
            statement.execute("SET search_path = projection;"
                    + " DROP INDEX audit_log_owners, audit_log_actors, audit_log_guests");
            statement.execute(LargeAuditLog.copies(ROWS, "1 + n % " + PEOPLE));
            long begin = System.nanoTime();
            statement.execute(String.join(";", indexes));
            System.out.println(
                    "indexes: " + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
            statement.execute("ANALYZE audit_log");
            System.out.println(TestDatabases.Fresh.rows(
                    session, "SELECT version(), pg_size_pretty(pg_total_relation_size('audit_log'))"));
        }
    }

    private static void await(Projection projection, StandaloneLibrary library) {
        while (projection.status(Instant::now).index().orElse(0L) < library.applied()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static void time(String label, Runnable work) {
        long begin = System.nanoTime();
        work.run();
        System.out.println(
                label + ": " + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
    }
}
