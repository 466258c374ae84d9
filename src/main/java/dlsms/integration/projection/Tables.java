package dlsms.integration.projection;

import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the tables, and brings those of an earlier release up to date. */
final class Tables implements AutoCloseable {

    static final List<String> MIGRATIONS = List.of("classpath:dlsms/projection");

    /** Of one statement of a migration: an index over the history of years takes its time. */
    static final Duration MIGRATION_MAX = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);

    private final List<String> migrations;
    private final DataSource usual;
    private final Supplier<HikariDataSource> patient;
    private volatile boolean closed;
    private volatile HikariDataSource working;

    /**
     * @param usual connections that give up soon, as is right for looking what there is to do
     * @param patient makes those that do it: they wait for {@link #MIGRATION_MAX}
     */
    Tables(List<String> migrations, DataSource usual, Supplier<HikariDataSource> patient) {
        this.migrations = migrations;
        this.usual = usual;
        this.patient = patient;
    }

    /** One thread at a time. Two nodes that do it at once wait for each other. */
    void update() {
        int pending = flyway(usual).info().pending().length;
        if (pending == 0) {
            return;
        }
        LOG.info("event=projection-tables-updating migrations={}", pending);
        try (HikariDataSource connections = patient.get()) {
            working = connections;
            if (!closed) {
                flyway(connections).migrate();
            }
        }
        LOG.info("event=projection-tables-updated migrations={}", pending);
    }

    private Flyway flyway(DataSource connections) {
        FluentConfiguration configuration = Flyway.configure()
                .dataSource(connections)
                .defaultSchema("projection")
                .createSchemas(true)
                .locations(migrations.toArray(String[]::new));
        // Else the lock is held by a transaction that stands idle while the migrations run, and PostgreSQL ends such a
        // session after five seconds: a longer migration would begin anew for ever.
        configuration
                .getConfigurationExtension(PostgreSQLConfigurationExtension.class)
                .setTransactionalLock(false);
        return configuration.load();
    }

    /** Cuts off a migration that runs. Any thread. */
    @Override
    public void close() {
        closed = true;
        HikariDataSource connections = working;
        if (connections != null) {
            connections.close();
        }
    }
}
