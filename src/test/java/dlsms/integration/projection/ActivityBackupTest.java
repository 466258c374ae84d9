package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Cluster;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a backup fills the gaps that a lost or outdated database leaves in the audit log. */
@Tier.All
class ActivityBackupTest {

    private static final int OUTBOX_ENTRIES = 30;

    private static final String ROWS = """
            SELECT log_index, ordinal, term, at, actor_user_id, actor_staff, actor, event, before, after, reason
            FROM audit_log ORDER BY log_index, ordinal""";

    private ProjectionFixture site;
    private Projection projection;
    private int hour;

    @BeforeEach
    void start(@TempDir Path folder) {
        site = new ProjectionFixture(folder, OUTBOX_ENTRIES);
        site.library.furnished(7, 2);
        site.library.reserve(1, 1, 0, 1);
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(1)), "User 1 is ill");
        projection = site.start("n1");
        site.caughtUp();
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void lostDatabaseGetsAllRowsBack() {
        overflowOutbox(true);
        List<String> rows = site.rows(ROWS);
        List<String> backup = export(_ -> false);
        loseDatabase();
        assertThat(differences(false)).singleElement().asString().contains("a gap: the log entries 1 to ");

        restore(backup);
        restore(backup);

        assertThat(site.rows(ROWS)).isEqualTo(rows);
        site.isRight();
    }

    @Test
    void longLogIsSplitBetweenEntries() {
        site.database.run("""
                INSERT INTO projection.audit_log
                SELECT cluster, log_index, n, term, at, actor_user_id, actor_staff, actor, event, before, after
                FROM projection.audit_log, generate_series(100, 599) n WHERE event = 'UserRegistered'""");
        overflowOutbox(true);
        List<String> rows = site.rows(ROWS);
        List<String> backup = export(_ -> false);
        loseDatabase();

        restore(backup.reversed());

        assertThat(backup).hasSize(2);
        assertThat(site.rows(ROWS)).isEqualTo(rows);
    }

    @Test
    void namesThatWereErasedAfterTheBackupStayErased() {
        List<String> backup = export(_ -> false);
        site.library.apply(new LibraryCommand.EraseUser(new UserId(1)));
        overflowOutbox(true);
        List<String> rows = site.rows(ROWS);
        long lastIndexInBackup = ActivityBlock.decode(backup.getLast(), 0).last();
        loseDatabase();

        restore(backup);

        assertThat(backup.toString()).contains("User 1 is ill");
        assertThat(site.rows(ROWS).toString()).contains("User 2").doesNotContain("User 1");
        assertThat(site.rows(ROWS.replace("ORDER", "WHERE event <> 'Gap' ORDER")))
                .isSubsetOf(rows);
        assertThat(differences(true))
                .singleElement()
                .asString()
                .contains("a gap: the log entries " + (lastIndexInBackup + 1) + " to ");
    }

    @Test
    void backupLacksNamesWhoseErasureHasNotReachedTheDatabase() {
        assertThat(export(user -> user == 1).toString()).contains("User 2").doesNotContain("User 1");
    }

    @Test
    void namesThatHaveExpiredAfterTheBackupStayExpired() {
        overflowOutbox(true);
        List<String> backup = export(_ -> false);
        loseDatabase();
        site.database.run("UPDATE projection.clusters SET names_dropped_before = '2026-11-03', nameless_index = "
                + site.library.applied());

        restore(backup);

        assertThat(site.rows(ROWS).toString()).contains("UserRegistered").doesNotContain("User 2");
        site.isRight();
    }

    @Test
    void tamperingBeforeTheBackupStaysVisible() {
        site.database.run("UPDATE projection.audit_log SET reason = 'forged' WHERE event = 'Cancelled'");
        overflowOutbox(true);
        List<String> backup = export(_ -> false);
        loseDatabase();

        restore(backup);

        assertThat(differences(true)).singleElement().asString().contains("changed since it was written");
    }

    /** This is the database after a plain pg_restore. */
    @Test
    void outdatedDatabaseReportsItsGapAndRepeatsTheErasuresInIt() {
        projection.close();
        site.library.apply(new LibraryCommand.EraseUser(new UserId(1)));
        overflowOutbox(false);

        projection = site.start("n1");
        site.caughtUp();

        site.until(() -> !site.rows(ROWS).toString().contains("User 1"));
        assertThat(site.rows(ROWS).toString()).contains("User 2");
        List<String> gap = differences(false);
        assertThat(gap).singleElement().asString().contains("a gap");

        List<String> backupWithTheGap = export(_ -> false);
        restore(backupWithTheGap);
        assertThat(differences(false)).isEqualTo(gap);

        site.library.later(Duration.ofDays(15));
        site.library.apply(new LibraryCommand.Register("S99", "Later", "$2b$hash", Role.STUDENT));
        site.caughtUp();
        assertThat(differences(false)).isEmpty();
        assertThat(differences(true)).isEqualTo(gap);
    }

    @Test
    void backupOfAnotherLibraryIsRefused() {
        List<String> backup = exportAs(new Cluster("another", new byte[32]));

        assertThatThrownBy(() -> restore(backup)).hasMessageContaining("another library");
    }

    @Test
    void changesThatARestoreHasDiscardedFillNoGap() {
        long lastKept = site.library.applied();
        List<String> keptRows = site.rows(ROWS);
        overflowOutbox(true);
        List<String> newerBackup = exportAs(new Cluster("before the restore", new byte[32]));
        List<String> ownBackup = export(_ -> false);
        List<String> rows = site.rows(ROWS);
        loseDatabase();
        var restored = new ActivityImport(
                new Cluster(cluster().id(), new byte[32], "first", List.of(), Map.of("before the restore", lastKept)));

        assertThat(newerBackup).allMatch(block -> projection.importBlock(restored, block));

        assertThat(site.rows(ROWS)).containsAll(keptRows);
        assertThat(differences(true))
                .singleElement()
                .asString()
                .contains("a gap: the log entries " + (lastKept + 1) + " to ");
        restore(ownBackup);
        assertThat(site.rows(ROWS)).isEqualTo(rows);
    }

    @Test
    void backupOfARestoredCopyFillsOnlyTheCommonHistory() {
        long lastShared = site.library.applied();
        overflowOutbox(true);
        List<String> backup = exportAs(new Cluster(
                "copy", new byte[32], "first", List.of(), Map.of(cluster().id(), lastShared)));
        loseDatabase();

        restore(backup);

        assertThat(differences(true))
                .singleElement()
                .asString()
                .contains("a gap: the log entries " + (lastShared + 1) + " to ");
    }

    private void overflowOutbox(boolean isProjected) {
        for (int i = 1; i <= 2 * OUTBOX_ENTRIES; i++) {
            hour++;
            site.library.reserve(2, 2, hour, hour + 1);
            if (isProjected && i % 10 == 0) {
                site.caughtUp();
            }
        }
    }

    private void loseDatabase() {
        projection.close();
        site.database.run("DROP SCHEMA projection CASCADE");
        projection = site.start("n1");
        site.caughtUp();
    }

    private Cluster cluster() {
        return site.library.machine.cluster().orElseThrow();
    }

    private List<String> export(Predicate<Integer> isErased) {
        var export = new ActivityExport(cluster(), site.library.applied(), isErased);
        return Stream.generate(() -> projection.exportNextBlock(export))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    /** Returns the log as if another cluster had written it. */
    private List<String> exportAs(Cluster other) {
        return export(_ -> false).stream()
                .map(text -> ActivityBlock.decode(text, 0))
                .map(block -> new ActivityBlock(other.lineage(), block.first(), block.last(), block.rows()).encode())
                .toList();
    }

    private void restore(List<String> blocks) {
        var activity = new ActivityImport(cluster());
        assertThat(blocks).allMatch(block -> projection.importBlock(activity, block));
    }

    private List<String> differences(boolean wholeHistory) {
        return projection.verify(Duration.ofSeconds(30), wholeHistory).differences();
    }
}
