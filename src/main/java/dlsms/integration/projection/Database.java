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

    private static final Duration IDLE_MAX = Duration.ofMinutes(1);

    // Session timeouts, so that a process that hangs or is cut off in a transaction cannot block others with its locks.
    // The server ends an idle session, and a session that waits for a lock gives up and retries.
    private static final String SESSION = "SET idle_in_transaction_session_timeout = '5s'; SET lock_timeout = '5s'; "
            + "SET timezone = 'UTC'; SET statement_timeout = ";

    private static final Duration STATEMENT_MAX = Duration.ofSeconds(25);

    private final HikariDataSource pool;
    private final Jdbi jdbi;
    private final Tables tables;
    private volatile boolean migrated;

    Database(PostgresUrl url, String node) {
        this(url, node, Tables.MIGRATIONS);
    }

    /** @param migrations the locations of the migration scripts */
    Database(PostgresUrl url, String node, List<String> migrations) {
        pool = pool(url, node, STATEMENT_MAX, SOCKET_TIMEOUT);
        jdbi = Jdbi.create(pool);
        tables = new Tables(migrations, pool, () -> pool(url, node, Tables.MIGRATION_MAX, Tables.MIGRATION_MAX));
    }

    private static HikariDataSource pool(PostgresUrl url, String node, Duration statementMax, Duration silenceMax) {
        var config = new HikariConfig();
        config.setPoolName("postgres");
        config.setJdbcUrl(url.jdbc());
        url.user().ifPresent(config::setUsername);
        url.password().ifPresent(config::setPassword);
        config.setMaximumPoolSize(CONNECTIONS_MAX);
        config.setMinimumIdle(0);
        config.setIdleTimeout(IDLE_MAX.toMillis());
        config.setConnectionTimeout(CONNECT_TIMEOUT.plusSeconds(1).toMillis());
        config.setInitializationFailTimeout(-1); // PostgreSQL need not be reachable yet
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setConnectionInitSql(SESSION + statementMax.toMillis());
        parameters(config, url, node);
        config.addDataSourceProperty("socketTimeout", Long.toString(silenceMax.toSeconds()));
        return new HikariDataSource(config);
    }

    // Sets the default connection parameters. Parameters in the URL override them.
    private static void parameters(HikariConfig config, PostgresUrl url, String node) {
        config.addDataSourceProperty("ApplicationName", "dlsms-" + node);
        config.addDataSourceProperty("connectTimeout", Long.toString(CONNECT_TIMEOUT.toSeconds()));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        config.addDataSourceProperty("reWriteBatchedInserts", "true");
        if (url.namesSeveralHosts()) {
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
    <R> R atOneMoment(Function<Handle, R> work) {
        migrate();
        return jdbi.inTransaction(TransactionIsolationLevel.REPEATABLE_READ, work::apply);
    }

    private synchronized void migrate() {
        if (!migrated) {
            tables.update();
            migrated = true;
        }
    }

    /** Resets the connections and rechecks the schema after a failure, as the server or the schema may have changed. */
    void beginAnew() {
        migrated = false;
        pool.getHikariPoolMXBean().softEvictConnections();
    }

    /** Closes the pool, aborting any work in progress. */
    @Override
    public void close() {
        tables.close();
        pool.close();
    }
}
