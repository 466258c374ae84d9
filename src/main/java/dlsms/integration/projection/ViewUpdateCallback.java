package dlsms.integration.projection;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;

/**
 * Creates or replaces the SQL views, in the same transaction as this release's newest migration. If a later release has
 * already migrated the database, that migration doesn't run again, so an older node never overwrites the newer views.
 *
 * <p>Flyway's repeatable migrations can't be used for this. During an upgrade, a node of the previous release would
 * reapply its own version of the views.
 */
final class ViewUpdateCallback implements Callback {

    private final MigrationVersion newestMigration;

    ViewUpdateCallback(MigrationVersion newestMigration) {
        this.newestMigration = newestMigration;
    }

    @Override
    public boolean supports(Event event, Context context) {
        return event == Event.AFTER_EACH_MIGRATE;
    }

    @Override
    public boolean canHandleInTransaction(Event event, Context context) {
        return true;
    }

    @Override
    public void handle(Event event, Context context) {
        if (!newestMigration.equals(context.getMigrationInfo().getVersion())) {
            return;
        }
        try (Statement statement = context.getConnection().createStatement()) {
            statement.execute(readScript("views.sql"));
            statement.execute(readScript("grants.sql"));
        } catch (SQLException e) {
            throw new FlywayException("the views can't be updated: " + e.getMessage(), e);
        }
    }

    @Override
    public String getCallbackName() {
        return "views";
    }

    private static String readScript(String name) {
        try (InputStream text = ViewUpdateCallback.class.getResourceAsStream(name)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " can't be read", e);
        }
    }
}
