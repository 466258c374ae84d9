package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the audit log in PostgreSQL is searchable and tamper-evident. */
@Tier.All
class AuditLogTest {

    private static final Instant LATER = StandaloneLibrary.START.plus(Duration.ofDays(1));

    private ProjectionFixture site;
    private Projection projection;

    @BeforeEach
    void start(@TempDir Path folder) {
        site = new ProjectionFixture(folder);
        site.library.furnished(3, 3);
        site.library.reserve(1, 1, 0, 2);
        site.library.reserve(2, 2, 0, 2);
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(1)), "100 % sure_ly ill");
        projection = site.start("n1");
        site.caughtUp();
        site.isRight();
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private List<String> differences() {
        return projection.verify(Duration.ofSeconds(30), true).differences();
    }

    private void sql(String change) {
        site.database.run(change);
    }

    @Test
    void modifiedAuditRowIsDetected() {
        sql("UPDATE projection.audit_log SET reason = 'nobody asked' WHERE event = 'Cancelled'");
        assertThat(differences()).singleElement().asString().contains("audit_log", "changed since it was written");
    }

    @Test
    void modifiedJsonInAnAuditRowIsDetected() {
        sql("UPDATE projection.audit_log SET after = jsonb_set(after, '{seat_id}', '3') WHERE event = 'Cancelled'");
        assertThat(differences()).singleElement().asString().contains("changed since it was written");
    }

    /** The deletion must also be detected without the outbox, which no longer has these events. */
    @Test
    void deletedAuditRowIsDetected() {
        sql("DELETE FROM projection.audit_log WHERE event = 'Reserved'");
        assertThat(differences()).anyMatch(each -> each.contains("missing before it: 2"));
    }

    @Test
    void insertedAuditRowIsDetected() {
        sql("INSERT INTO projection.audit_log SELECT cluster, log_index, ordinal + 7, term, at, actor_user_id,"
                + " actor_staff, 'somebody else', event, before, after FROM projection.audit_log"
                + " WHERE event = 'Cancelled'");
        assertThat(differences()).anyMatch(each -> each.contains("not written by the cluster"));
    }

    /** An erasure must neither look like tampering nor hide earlier tampering. */
    @Test
    void erasureNeitherBreaksSealsNorHidesTampering() {
        site.library.apply(new LibraryCommand.EraseUser(new UserId(1)));
        site.caughtUp();
        site.isRight();
        sql("UPDATE projection.audit_log SET actor = 'somebody else'"
                + " WHERE event = 'Reserved' AND (after->>'user_id')::integer = 2");
        site.library.apply(new LibraryCommand.EraseUser(new UserId(2)));
        site.caughtUp();
        assertThat(differences()).singleElement().asString().contains("changed since it was written");
    }

    @Test
    void groupThatAnEarlierErasureLeftIsRemovedWithoutHidingTampering() {
        site.library.apply(new LibraryCommand.EraseUser(new UserId(1)));
        site.library.apply(new LibraryCommand.EraseUser(new UserId(2)));
        site.caughtUp();
        projection.close();
        String addGroup = """
                UPDATE projection.audit_log SET after = after || '{"user_group":"access needs"}'
                WHERE event = 'UserRegistered' AND (after->>'id')::integer = %d RETURNING number""";
        int cluster = (int) site.number("SELECT max(cluster) FROM projection.audit_log");
        AuditSealer seal = site.library.source("n1").createSealer();
        long sealed = site.number(addGroup.formatted(1));
        Jdbi.create(site.database::connect)
                .useHandle(handle -> new AuditSealWriter(handle, cluster, seal).reseal(List.of(sealed)));
        sql(addGroup.formatted(2));
        sql("UPDATE projection.audit_log SET actor = 'somebody else' WHERE after->>'user_group' <> '' AND number <> "
                + sealed);

        projection = site.start("n1");
        site.until(
                () -> site.number("SELECT count(*) FROM projection.audit_log WHERE after->>'user_group' <> ''") == 0);
        assertThat(differences()).singleElement().asString().contains("changed since it was written");
        assertThat(site.rows("SELECT after->>'id' FROM projection.audit_log WHERE jsonb_exists(after, 'user_group')"))
                .containsExactly("3");
    }

    private List<String> found(Optional<Integer> user, String... words) {
        var query = new AuditQuery(
                StandaloneLibrary.START,
                LATER,
                user,
                Optional.empty(),
                SearchWords.of(String.join(" ", words)),
                SearchWords.NONE,
                Optional.empty(),
                100);
        return projection.searchAudit(query).stream()
                .map(each -> each.event() + ": " + each.describeChanges())
                .toList();
    }

    @Test
    void auditLogIsSearchableByTextAndUser() {
        assertThat(found(Optional.empty(), "cancelled", "ILL"))
                .containsExactly("Cancelled: id 1, status: CONFIRMED → CANCELLED");
        assertThat(found(Optional.of(2)))
                .hasSize(2)
                .first()
                .asString()
                .contains("Reserved: id 2, ", "user_id: 2", "seat_id: 2", "starts_at: 2026-11-02T08:00:00Z");
        assertThat(found(Optional.of(7), "UserRegistered")).hasSize(3);
    }

    /** Characters that are special in SQL must match literally. */
    @Test
    void searchTermsAreMatchedLiterally() {
        assertThat(found(Optional.empty(), "100", "%", "e_l")).hasSize(1);
        assertThat(found(Optional.empty(), "i%l")).isEmpty();
        assertThat(found(Optional.empty(), "' OR 1 = 1 --", "\\", "{\"")).isEmpty();
    }

    @Test
    void postgresFindsTheSameRowsAsTheOutbox() {
        for (String name : List.of("Özlem Şahin", "İlker Işık", "Οδυσσέας", "Жанна [a-z]+ 𐐀")) {
            site.library.apply(new LibraryCommand.Register("N" + name.codePointAt(0), name, "$2b$hash", Role.STUDENT));
        }
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(2)), "ÜBELKEIT");
        site.caughtUp();

        for (String words : List.of(
                "özlem ŞAHIN", "ilker IŞIK", "ΟΔΥΣΣΈΑΣ", "жанна", "[A-Z]+", "𐐨", "übelkeit", "\"name\": \"özlem")) {
            assertThat(foundInBoth(words, "")).as(words).hasSize(1);
        }
        for (String words : List.of("ozlem", "\"name\":\"özlem", ".*", "\\d", "\0")) {
            assertThat(foundInBoth(words, "")).as(words).isEmpty();
        }
        assertThat(foundInBoth("{\"id\": 2,", "")).isNotEmpty();
        assertThat(foundInBoth("", "übel")).hasSize(1);
        assertThat(foundInBoth("", "özlem")).isEmpty();
    }

    private List<AuditQuery.RowPosition> foundInBoth(String words, String reasonWords) {
        var query = new AuditQuery(
                StandaloneLibrary.START,
                LATER,
                Optional.empty(),
                Optional.empty(),
                SearchWords.of(words),
                SearchWords.of(reasonWords),
                Optional.empty(),
                100);
        var outbox = new OutboxSearch(site.library.source("n1").outbox());
        List<AuditQuery.RowPosition> found =
                projection.searchAudit(query).stream().map(AuditEntry::position).toList();
        assertThat(outbox.find(query, site.library.applied(), _ -> false))
                .map(AuditEntry::position)
                .as(words)
                .isEqualTo(found);
        return found;
    }

    @Test
    void pagingReturnsEachAuditEntryInOrder() {
        var all = projection.searchAudit(new AuditQuery(
                StandaloneLibrary.START,
                LATER,
                Optional.empty(),
                Optional.empty(),
                SearchWords.NONE,
                SearchWords.NONE,
                Optional.empty(),
                100));
        Optional<AuditQuery.RowPosition> at = Optional.empty();
        for (AuditEntry each : all) {
            var next = projection.searchAudit(new AuditQuery(
                    StandaloneLibrary.START,
                    LATER,
                    Optional.empty(),
                    Optional.empty(),
                    SearchWords.NONE,
                    SearchWords.NONE,
                    at,
                    1));
            assertThat(next).containsExactly(each);
            at = AuditQuery.RowPosition.parse(each.position().toString());
        }
        assertThat(projection.searchAudit(new AuditQuery(
                        LATER,
                        LATER.plusSeconds(1),
                        Optional.empty(),
                        Optional.empty(),
                        SearchWords.NONE,
                        SearchWords.NONE,
                        at,
                        1)))
                .isEmpty();
    }
}
