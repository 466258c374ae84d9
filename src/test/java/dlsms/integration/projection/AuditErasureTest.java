package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.DecodedRecords;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what an erasure and "My data" cost in PostgreSQL, and that no batch stops the copy unnoticed. */
@Tier.All
class AuditErasureTest {

    private static final UserId ANN = new UserId(1);

    private ProjectionFixture site;
    private Projection projection;

    @BeforeEach
    void start(@TempDir Path folder) {
        site = new ProjectionFixture(folder);
        site.library.furnished(3, 3);
        site.library.reserve(1, 1, 0, 2);
        projection = site.start("n1");
        site.caughtUp();
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void erasureAndMyDataReadOnlyThatPersonsRows() {
        site.database.run(LargeAuditLog.copies(30_000, "1 + n % 1000"));
        site.database.run("""
                UPDATE projection.audit_log SET after = after || jsonb_build_object('party', '{"guests":{"1":true}}')
                WHERE log_index = -7; ANALYZE projection.audit_log""");
        var account = site.library.machine.state().user(ANN).orElseThrow();
        AuditSealer sealer = site.library.source("n1").createSealer();

        assertThat(rowsReadBy(handle -> assertThat(
                                PersonalAuditRow.find(handle, ANN, 10_000).rows())
                        .hasSize(2 + 30 + 1)))
                .isBetween(33L, 100L);
        assertThat(rowsReadBy(handle -> new AuditEraser(handle, 1, sealer).begin(List.of(account))))
                .isBetween(32L, 1_000L);
        assertThat(namedRows()).isZero();
    }

    @Test
    void erasureOfManyRowsIsSplitIntoTransactions() {
        site.database.run(LargeAuditLog.copies(4_500, "1"));

        site.library.apply(new LibraryCommand.EraseUser(ANN));

        site.until(() -> namedRows() == 0
                && site.rows("SELECT 1 FROM projection.pending_erasures").isEmpty());
        assertThat(site.number("SELECT max(n) FROM (SELECT count(*) AS n FROM projection.audit_log"
                        + " GROUP BY xmin::text) AS of_each"))
                .isLessThanOrEqualTo(2_000);
    }

    @Test
    void erasureCoversRowsFromBeforeARestoreButNotThoseOfAnUnrelatedCluster() {
        site.database.run("""
                INSERT INTO projection.clusters (cluster_id) VALUES ('restored from'), ('unrelated');
                INSERT INTO projection.audit_log
                SELECT c.number, log_index, ordinal, term, at, actor_user_id, actor_staff, actor, event, before,
                    after || CASE c.cluster_id WHEN 'unrelated' THEN '{"created_at":""}' ELSE '{}' END::jsonb
                FROM projection.audit_log a, projection.clusters c WHERE c.number <> a.cluster""");

        site.library.apply(new LibraryCommand.EraseUser(ANN));
        site.caughtUp();

        assertThat(site.rows("SELECT cluster_id FROM projection.audit_log a JOIN projection.clusters c"
                        + " ON c.number = a.cluster WHERE after->>'name' = 'User 1'"))
                .containsExactly("unrelated");
        site.isRight();
    }

    @Test
    void messageToAnErasedUserLeavesPostgresAndTheOutbox() {
        site.library.apply(new LibraryCommand.JoinWaitlist(ANN, Optional.of(new SeatId(2)), "", Optional.empty()));
        site.library.apply(new LibraryCommand.Notify(new SeatId(2), "Dear Ann"));
        site.caughtUp();
        assertThat(site.rows("SELECT message FROM notifications")).contains("Dear Ann");

        site.library.apply(new LibraryCommand.EraseUser(ANN));
        site.caughtUp();

        assertThat(site.rows("SELECT message FROM notifications")).containsOnly("");
        site.isRight();
        site.library.machine.runMaintenance();
        assertThat(DecodedRecords.of(site.library.database).get("outbox")).noneMatch(entry -> entry.contains("Ann"));
        site.isRight();
    }

    @Test
    void batchThatIsTooLargeIsSplit() {
        projection.close();
        failInserts("(SELECT count(*) FROM projection.audit_log WHERE xmin = pg_current_xact_id()::xid) > 3");
        for (int hour = 2; hour < 14; hour++) {
            site.library.reserve(2, 2, hour, hour + 1);
        }

        site.start("n2");

        site.caughtUp();
        site.isRight();
    }

    @Test
    void batchThatKeepsFailingIsNeverShownAsProjecting() {
        failInserts("pg_sleep(0.1) IS NOT NULL");
        site.library.reserve(2, 2, 0, 2);
        site.until(() -> state() == ProjectionState.AWAY);

        site.until(() -> {
            assertThat(state()).isEqualTo(ProjectionState.AWAY);
            return projection.statistics().failureCount() > 3;
        });

        site.database.run("DROP TRIGGER fail ON projection.audit_log");
        site.until(() -> state() == ProjectionState.PROJECTING);
        site.isRight();
    }

    private ProjectionState state() {
        return projection.status(site.clock()).state();
    }

    private void failInserts(String condition) {
        site.database.run("""
                CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    IF %s THEN RAISE query_canceled; END IF; RETURN NULL; END $$;
                CREATE TRIGGER fail AFTER INSERT ON projection.audit_log
                EXECUTE FUNCTION fail()""".formatted(condition));
    }

    private long namedRows() {
        return site.number("SELECT count(*) FROM projection.audit_log WHERE after->>'name' = 'User 1'"
                + " OR actor_user_id = 1 AND (actor <> '' OR reason <> '')");
    }

    private long rowsReadBy(Consumer<Handle> work) {
        return Jdbi.create(site.database::connect).inTransaction(handle -> {
            work.accept(handle);
            return handle.createQuery("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables"
                            + " WHERE relname = 'audit_log'")
                    .mapTo(Long.class)
                    .one();
        });
    }
}
