package dlsms.integration.projection;

import dlsms.tier.Tier;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates empty databases in one real PostgreSQL server, which stops with the JVM. Thread-safe. */
final class TestDatabases {

    private static Optional<EmbeddedPostgres> server = Optional.empty();
    private static int made;

    private TestDatabases() {}

    private static synchronized EmbeddedPostgres server() {
        Tier.requireSlowTier("PostgreSQL");
        if (server.isEmpty()) {
            try {
                server = Optional.of(EmbeddedPostgres.builder()
                        .setServerConfig("fsync", "off")
                        .start());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return server.get();
    }

    /** Creates an empty database whose owner has no other privileges. */
    static Fresh fresh() {
        return fresh("UTF8");
    }

    static synchronized Fresh fresh(String encoding) {
        String name = "library" + ++made;
        var fresh = new Fresh(server().getPort(), name);
        var admin = new Fresh(server().getPort(), "postgres");
        admin.run("CREATE ROLE " + name + " LOGIN");
        fresh.recreate(encoding);
        return fresh;
    }

    /** @param name the name of both the database and its owner */
    record Fresh(int port, String name) {

        /** Replaces the database with an empty one. It has the locale C, which knows the case of only A to Z. */
        void recreate(String encoding) {
            var admin = new Fresh(port, "postgres");
            admin.run("DROP DATABASE IF EXISTS " + name + " (FORCE)");
            admin.run("CREATE DATABASE %1$s OWNER %1$s TEMPLATE template0 LOCALE 'C' ENCODING '%2$s'"
                    .formatted(name, encoding));
        }

        PostgresUrl url() {
            return url(port);
        }

        /** Returns the URL for connecting through a relay on the given local port. */
        PostgresUrl url(int relay) {
            return PostgresUrl.parse("postgresql://" + name + "@localhost:" + relay + "/" + name);
        }

        Connection connect() throws SQLException {
            return DriverManager.getConnection("jdbc:postgresql://localhost:" + port + "/" + name, name, "none");
        }

        void run(String sql) {
            try (Connection connection = connect();
                    var statement = connection.createStatement()) {
                statement.execute(sql);
            } catch (SQLException e) {
                throw new AssertionError(sql + ": " + e.getMessage(), e);
            }
        }

        /** Runs a query, and returns each row as its columns joined by "|". */
        List<String> rows(String sql) {
            try (Connection session = connect()) {
                return rows(session, sql);
            } catch (SQLException e) {
                throw new AssertionError(sql + ": " + e.getMessage(), e);
            }
        }

        static List<String> rows(Connection session, String sql) {
            try (var statement = session.createStatement();
                    ResultSet found = statement.executeQuery(sql)) {
                var rows = new ArrayList<String>();
                while (found.next()) {
                    var row = new ArrayList<String>();
                    for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                        row.add(String.valueOf(found.getString(i)));
                    }
                    rows.add(String.join("|", row));
                }
                return rows;
            } catch (SQLException e) {
                throw new AssertionError(sql + ": " + e.getMessage(), e);
            }
        }
    }
}
