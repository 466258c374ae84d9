package dlsms.integration.projection;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the tables and views, or migrates those of an earlier release. */
final class SchemaMigrator implements AutoCloseable {

    static final List<String> MIGRATION_LOCATIONS = List.of("classpath:dlsms/projection");

    /** The timeout of one migration statement. Indexing years of history can take a long time. */
    static final Duration MIGRATION_TIMEOUT = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(SchemaMigrator.class);

    private final List<String> migrationLocations;
    private final DataSource checkPool;
    private final Supplier<HikariDataSource> migrationPoolFactory;
    private volatile boolean isClosed;
    private volatile HikariDataSource activePool;

    /**
     * @param checkPool connections with short timeouts, used to check for pending migrations
     * @param migrationPoolFactory creates the connections that run migrations, with the timeout {@link
     *     #MIGRATION_TIMEOUT}
     */
    SchemaMigrator(
            List<String> migrationLocations, DataSource checkPool, Supplier<HikariDataSource> migrationPoolFactory) {
        this.migrationLocations = migrationLocations;
        this.checkPool = checkPool;
        this.migrationPoolFactory = migrationPoolFactory;
    }

    /** Runs pending migrations. Not thread-safe. Nodes that migrate at the same time wait for each other. */
    void migrate() {
        MigrationInfo[] pendingMigrations =
                configureFlyway(checkPool).load().info().pending();
        if (pendingMigrations.length == 0) {
            return;
        }
        LOG.info("event=projection-tables-updating migrations={}", pendingMigrations.length);
        try (HikariDataSource connections = migrationPoolFactory.get()) {
            activePool = connections;
            if (!isClosed) {
                var views = new ViewUpdateCallback(pendingMigrations[pendingMigrations.length - 1].getVersion());
                configureFlyway(connections).callbacks(views).load().migrate();
            }
        }
        LOG.info("event=projection-tables-updated migrations={}", pendingMigrations.length);
    }

    private FluentConfiguration configureFlyway(DataSource connections) {
        FluentConfiguration configuration = Flyway.configure()
                .dataSource(connections)
                .defaultSchema("projection")
                .createSchemas(true)
                .locations(migrationLocations.toArray(String[]::new));
        // Make Flyway use a session lock instead of a transactional lock. A transactional lock is held by a separate
        // transaction, which is idle while the migrations run. PostgreSQL ends an idle transaction after five seconds,
        // so any longer migration would fail on every attempt.
        configuration
                .getConfigurationExtension(PostgreSQLConfigurationExtension.class)
                .setTransactionalLock(false);
        return configuration;
    }

    /** Aborts a running migration. Thread-safe. */
    @Override
    public void close() {
        isClosed = true;
        HikariDataSource connections = activePool;
        if (connections != null) {
            connections.close();
        }
    }
}
