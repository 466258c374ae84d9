package dlsms.integration.projection;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.output.MigrateResult;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the tables and views, or migrates those of an earlier release. */
final class SchemaMigrator {

    static final List<String> MIGRATION_LOCATIONS = List.of("classpath:dlsms/projection");

    /** The timeout of one migration statement. Indexing years of history can take a long time. */
    private static final Duration MIGRATION_TIMEOUT = Duration.ofHours(1);

    /** Flyway reads its scripts between statements, which takes long on a busy machine. */
    private static final String ALLOW_PAUSES = "SET LOCAL idle_in_transaction_session_timeout = '1min'";

    /** Flyway's own lock doesn't cover the creation of the schema. The key is "dlsms" in ASCII. */
    private static final String AWAIT_OTHER_NODES = """
            SET LOCAL lock_timeout = '1min'; SELECT pg_advisory_xact_lock(x'646c736d73'::bigint);
            SET LOCAL lock_timeout = '5s'""";

    private static final Logger LOG = LoggerFactory.getLogger(SchemaMigrator.class);

    private final List<String> migrationLocations;
    private final Database database;

    SchemaMigrator(List<String> migrationLocations, Database database) {
        this.migrationLocations = migrationLocations;
        this.database = database;
    }

    /**
     * Runs pending migrations. Nodes that migrate at the same time wait for each other.
     *
     * @throws UnsuitableDatabaseException before any change, if the database can't store all characters
     */
    void migrate() {
        MigrationInfoService migrations = database.withoutMigrating(handle -> {
            handle.execute(ALLOW_PAUSES);
            requireUtf8(handle);
            return configureFlyway(handle).load().info();
        });
        List<MigrationVersion> pending =
                Stream.of(migrations.pending()).map(MigrationInfo::getVersion).toList();
        if (pending.isEmpty()) {
            return;
        }
        LOG.info("event=projection-tables-updating migrations={}", pending.size());
        var views = new ViewUpdateCallback(pending.getLast());
        // Existing tables have readers, so each migration commits and releases its locks before the next one begins.
        for (MigrationVersion target : migrations.current() == null ? List.of(pending.getLast()) : pending) {
            database.withoutMigrating(handle -> migrateTo(handle, target, views));
        }
        LOG.info("event=projection-tables-updated migrations={}", pending.size());
    }

    // SQL_ASCII is no exception: its jsonb rejects escaped characters, and it can't search without regard to case.
    private static void requireUtf8(Handle handle) {
        String encoding =
                handle.createQuery("SHOW server_encoding").mapTo(String.class).one();
        if (!encoding.equals("UTF8")) {
            throw new UnsuitableDatabaseException("the database has the encoding " + encoding
                    + ", but needs UTF8: see the section Setup in docs/running/postgresql.md");
        }
    }

    private MigrateResult migrateTo(Handle handle, MigrationVersion target, ViewUpdateCallback views) {
        try {
            // The pool resets this when it gets the connection back.
            handle.getConnection().setNetworkTimeout(Runnable::run, (int) MIGRATION_TIMEOUT.toMillis());
        } catch (SQLException e) {
            throw new IllegalStateException("the connection is closed", e);
        }
        handle.execute(ALLOW_PAUSES + "; SET LOCAL statement_timeout = " + MIGRATION_TIMEOUT.toMillis());
        handle.execute(AWAIT_OTHER_NODES);
        return configureFlyway(handle).target(target).callbacks(views).load().migrate();
    }

    private FluentConfiguration configureFlyway(Handle handle) {
        return Flyway.configure()
                .dataSource(EnclosingTransaction.asDataSource(handle.getConnection()))
                .defaultSchema("projection")
                .createSchemas(true)
                .locations(migrationLocations.toArray(String[]::new));
    }
}
