package dlsms.integration.projection;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * The connection pool for PostgreSQL. It connects on first use, and then creates or migrates the tables. Thread-safe; a
 * call may block for up to {@link #SOCKET_TIMEOUT}.
 *
 * <p>No setting, lock or prepared statement outlives its transaction, so the server may be behind a pooler in
 * transaction mode.
 */
final class Database implements AutoCloseable {

    /** The pool size: one connection for the projector, and the others for queries. */
    private static final int CONNECTIONS_MAX = 4;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** A connection that is silent for this long is considered dead. */
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    // These timeouts keep a hung or disconnected process from holding locks indefinitely. The server ends a session
    // that is idle in a transaction. A session that waits for a lock gives up and retries.
    private static final String BEGIN_SQL = """
            SET TRANSACTION ISOLATION LEVEL %s; SET LOCAL idle_in_transaction_session_timeout = '5s';
            SET LOCAL lock_timeout = '5s'; SET LOCAL statement_timeout = '25s'; SET LOCAL timezone = 'UTC'""";

    private static final String READ_COMMITTED = "READ COMMITTED";
    private static final String REPEATABLE_READ = "REPEATABLE READ";

    private final HikariDataSource pool;
    private final Jdbi jdbi;
    private final List<String> migrationLocations;
    private volatile boolean isMigrated;

    Database(PostgresUrl url, String nodeName) {
        this(url, nodeName, SchemaMigrator.MIGRATION_LOCATIONS);
    }

    /** @param migrationLocations the locations of the migration scripts */
    Database(PostgresUrl url, String nodeName, List<String> migrationLocations) {
        pool = createPool(url, nodeName);
        jdbi = Jdbi.create(pool);
        this.migrationLocations = migrationLocations;
    }

    private static HikariDataSource createPool(PostgresUrl url, String nodeName) {
        var config = new HikariConfig();
        config.setPoolName("postgres");
        config.setJdbcUrl(url.jdbcUrl());
        url.user().ifPresent(config::setUsername);
        url.password().ifPresent(config::setPassword);
        config.setMaximumPoolSize(CONNECTIONS_MAX);
        config.setMinimumIdle(0);
        config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
        config.setConnectionTimeout(CONNECT_TIMEOUT.plusSeconds(1).toMillis());
        config.setInitializationFailTimeout(-1); // PostgreSQL need not be reachable yet
        setDefaultParameters(config, url, nodeName);
        config.addDataSourceProperty("socketTimeout", Long.toString(SOCKET_TIMEOUT.toSeconds()));
        return new HikariDataSource(config);
    }

    // Sets the default connection parameters. Parameters in the URL override them.
    private static void setDefaultParameters(HikariConfig config, PostgresUrl url, String nodeName) {
        config.addDataSourceProperty("ApplicationName", "dlsms-" + nodeName);
        config.addDataSourceProperty("connectTimeout", Long.toString(CONNECT_TIMEOUT.toSeconds()));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        config.addDataSourceProperty("prepareThreshold", "0");
        config.addDataSourceProperty("reWriteBatchedInserts", "true");
        if (url.hasMultipleHosts()) {
            config.addDataSourceProperty("targetServerType", "primary");
            config.addDataSourceProperty("hostRecheckSeconds", "2");
        }
    }

    /** Runs {@code work} in a transaction, which commits if it returns and rolls back if it throws. */
    <R> R inTransaction(Function<Handle, R> work) {
        migrate();
        return transact(READ_COMMITTED, work);
    }

    /** Runs {@code work} in a transaction whose reads all see the same snapshot. */
    <R> R inSnapshot(Function<Handle, R> work) {
        migrate();
        return transact(REPEATABLE_READ, work);
    }

    /** Like {@link #inTransaction}, but for the migrations themselves. */
    <R> R withoutMigrating(Function<Handle, R> work) {
        return transact(READ_COMMITTED, work);
    }

    private <R> R transact(String isolation, Function<Handle, R> work) {
        return jdbi.inTransaction(handle -> {
            handle.execute(BEGIN_SQL.formatted(isolation));
            return work.apply(handle);
        });
    }

    private synchronized void migrate() {
        if (!isMigrated) {
            new SchemaMigrator(migrationLocations, this).migrate();
            isMigrated = true;
        }
    }

    /** Resets the connections and rechecks the schema after a failure, as the server or the schema may have changed. */
    void reset() {
        isMigrated = false;
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    /** Closes the pool, aborting any work in progress. */
    @Override
    public void close() {
        pool.close();
    }
}
