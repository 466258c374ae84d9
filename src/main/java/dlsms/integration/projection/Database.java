package dlsms.integration.projection;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;

/**
 * The connection pool for PostgreSQL. It connects on first use, and then creates or migrates the tables. Thread-safe; a
 * call may block for up to {@link #SOCKET_TIMEOUT}.
 */
final class Database implements AutoCloseable {

    /** The pool size: one connection for the projector, one for queries and two for migrations. */
    private static final int CONNECTIONS_MAX = 4;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** A connection that is silent for this long is considered dead. */
    static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    // These timeouts keep a hung or disconnected process from holding locks indefinitely. The server ends a session
    // that is idle in a transaction. A session that waits for a lock gives up and retries.
    private static final String SESSION_INIT_SQL =
            "SET idle_in_transaction_session_timeout = '5s'; SET lock_timeout = '5s'; "
                    + "SET timezone = 'UTC'; SET statement_timeout = ";

    private static final Duration STATEMENT_TIMEOUT = Duration.ofSeconds(25);

    private final HikariDataSource pool;
    private final Jdbi jdbi;
    private final SchemaMigrator migrator;
    private volatile boolean isMigrated;

    Database(PostgresUrl url, String nodeName) {
        this(url, nodeName, SchemaMigrator.MIGRATION_LOCATIONS);
    }

    /** @param migrationLocations the locations of the migration scripts */
    Database(PostgresUrl url, String nodeName, List<String> migrationLocations) {
        pool = createPool(url, nodeName, STATEMENT_TIMEOUT, SOCKET_TIMEOUT);
        jdbi = Jdbi.create(pool);
        migrator = new SchemaMigrator(
                migrationLocations,
                pool,
                () -> createPool(url, nodeName, SchemaMigrator.MIGRATION_TIMEOUT, SchemaMigrator.MIGRATION_TIMEOUT));
    }

    private static HikariDataSource createPool(
            PostgresUrl url, String nodeName, Duration statementTimeout, Duration socketTimeout) {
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
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setConnectionInitSql(SESSION_INIT_SQL + statementTimeout.toMillis());
        setDefaultParameters(config, url, nodeName);
        config.addDataSourceProperty("socketTimeout", Long.toString(socketTimeout.toSeconds()));
        return new HikariDataSource(config);
    }

    // Sets the default connection parameters. Parameters in the URL override them.
    private static void setDefaultParameters(HikariConfig config, PostgresUrl url, String nodeName) {
        config.addDataSourceProperty("ApplicationName", "dlsms-" + nodeName);
        config.addDataSourceProperty("connectTimeout", Long.toString(CONNECT_TIMEOUT.toSeconds()));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        config.addDataSourceProperty("reWriteBatchedInserts", "true");
        if (url.hasMultipleHosts()) {
            config.addDataSourceProperty("targetServerType", "primary");
            config.addDataSourceProperty("hostRecheckSeconds", "2");
        }
    }

    /** Runs {@code work} in a transaction, which commits if it returns and rolls back if it throws. */
    <R> R inTransaction(Function<Handle, R> work) {
        migrate();
        return jdbi.inTransaction(work::apply);
    }

    /** Runs {@code work} in a transaction whose reads all see the same snapshot. */
    <R> R inSnapshot(Function<Handle, R> work) {
        migrate();
        return jdbi.inTransaction(TransactionIsolationLevel.REPEATABLE_READ, work::apply);
    }

    private synchronized void migrate() {
        if (!isMigrated) {
            migrator.migrate();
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
        migrator.close();
        pool.close();
    }
}
