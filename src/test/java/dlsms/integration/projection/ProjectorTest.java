package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.BookingRule;
import dlsms.core.model.MessageDefaults;
import dlsms.core.model.OwnFeatures;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PlanShape;
import dlsms.core.model.ProfileField;
import dlsms.core.model.PublicNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StaffRole;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.SeatChanges;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.Outbox;
import dlsms.http.LogCapture;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that events are projected to rows in a real PostgreSQL. */
@Tier.All
class ProjectorTest {

    @TempDir
    Path folder;

    private ProjectionFixture site;

    @BeforeEach
    void open() {
        site = new ProjectionFixture(folder);
    }

    @AfterEach
    void close() {
        site.close();
    }

    /** Within one transaction, reservation 1 extends into time that reservation 2 held until it was cancelled. */
    @Test
    void reservationCanExtendIntoTimeReleasedInTheSameBatch() {
        site.library.furnished(2, 1);
        site.library.reserve(1, 1, 0, 2);
        site.library.reserve(2, 1, 2, 4);
        Projection first = site.start("n1");
        site.caughtUp();
        first.close();

        site.library.apply(new LibraryCommand.Cancel(new ReservationId(2)));
        site.library.apply(
                new LibraryCommand.ChangeEnd(new ReservationId(1), StandaloneLibrary.START.plus(Duration.ofHours(3))));
        site.library.reserve(2, 1, 3, 4);
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows("SELECT id, status, ends_at AT TIME ZONE 'UTC' FROM reservations ORDER BY id"))
                .containsExactly(
                        "1|CONFIRMED|2026-11-02 11:00:00",
                        "2|CANCELLED|2026-11-02 12:00:00",
                        "3|CONFIRMED|2026-11-02 12:00:00");
        assertThat(site.rows("SELECT event, before->>'ends_at', after->>'ends_at' FROM audit_log"
                        + " WHERE event = 'Extended'"))
                .containsExactly("Extended|2026-11-02T10:00:00Z|2026-11-02T11:00:00Z");
    }

    @Test
    void rulesForWeekdaysHaveARowOfTheirOwn() {
        site.library.furnished(1, 1);
        var flag = new TreeMap<>(Map.of(BookingRule.LIMITS_FOR_DESK_STAFF, 1));
        var weekend = new RuleTerms(Map.of(), Optional.empty(), List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY), "");
        site.library.apply(new LibraryCommand.SetBookingRules(Scope.ALL, flag));
        site.library.apply(new LibraryCommand.SetBookingRules(Scope.ALL, flag, weekend));
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows(
                        "SELECT coalesce(weekdays, 'all') FROM booking_rules WHERE limits_for_desk_staff ORDER BY id"))
                .containsExactly("all", "SATURDAY, SUNDAY");
    }

    @Test
    void erasedUserIsRemovedFromTheAuditLog() {
        site.library.furnished(2, 1);
        site.library.reserve(1, 1, 0, 2);
        site.start("n1");
        site.caughtUp();
        String who = site.rows("SELECT name FROM users WHERE id = 1").getFirst();
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(1)), who + " is ill");
        site.caughtUp();
        assertThat(site.rows("SELECT event, reason FROM audit_log WHERE reason <> ''"))
                .containsExactly("Cancelled|" + who + " is ill");
        String named = "SELECT count(*) FROM audit_log WHERE concat(actor, before, after, reason) LIKE '%" + who + "%'";
        assertThat(site.rows(named)).doesNotContain("0");

        site.library.apply(new LibraryCommand.EraseUser(new UserId(1)));
        site.caughtUp();
        assertThat(site.rows(named)).containsExactly("0");
        assertThat(site.rows("SELECT student_id FROM users WHERE id = 1")).containsExactly("erased-1");
        assertThat(site.rows("SELECT event FROM audit_log WHERE (after->>'user_id')::integer = 1"))
                .contains("Reserved", "Cancelled");
    }

    @Test
    void endedAccountKeepsItsReservationsButNotItsEmailAddress() {
        site.library.furnished(2, 1);
        site.library.reserve(1, 1, 0, 2);
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(1)));
        var ann = new UserId(1);
        site.library.apply(new LibraryCommand.ChangeUser(
                ann, UserChange.NONE.with(ProfileField.EMAIL, Optional.of("ann@uni.example"))));
        site.library.apply(new AccountCommand.EndAccounts(List.of(ann), 0));
        site.start("n1");
        site.caughtUp();
        String named = "SELECT count(*) FROM audit_log WHERE concat(before, after) LIKE '%ann@uni.example%'";
        assertThat(site.rows(named)).doesNotContain("0");
        assertThat(site.rows("SELECT id FROM users WHERE ends_at IS NOT NULL")).containsExactly("1");

        site.library.apply(new AccountCommand.ReviewAccounts(List.of(ann)));
        site.caughtUp();

        assertThat(site.rows(named)).containsExactly("0");
        assertThat(site.rows("SELECT id FROM users")).containsExactly("2");
        assertThat(site.rows("SELECT student_id FROM report_user_history")).containsExactly("erased-1");
        site.isRight();
    }

    @Test
    void effectiveRoleIsThatOfTheState() {
        List<Assignment> assignments = List.of(
                Assignment.NONE,
                Assignment.managerOf(List.of("Main")),
                new Assignment(StaffRole.DESK, List.of("Main"), false),
                new Assignment(StaffRole.ADMINISTRATOR, List.of(), true));
        site.library.furnished(Role.values().length * assignments.size(), 2);
        var expected = new ArrayList<String>();
        for (Role role : Role.values()) {
            for (Assignment assignment : assignments) {
                var change = UserChange.NONE.role(Optional.of(role)).withAssignment(Optional.of(assignment));
                var id = new UserId(expected.size() + 1);
                site.library.apply(new LibraryCommand.ChangeUser(id, change));
                expected.add(site.library.machine.state().user(id).orElseThrow().effectiveRoleName());
            }
        }
        site.start("n1");
        site.caughtUp();

        assertThat(expected).contains("STUDENT", "MANAGER", "DESK", "ADMINISTRATOR", "OPERATOR", "STAFF");
        assertThat(site.rows("SELECT upper(effective_role) FROM users ORDER BY id"))
                .isEqualTo(expected);
    }

    @Test
    void usersSeatsReservationsAndWaitlistEntriesAreProjected() {
        site.library.furnished(2, 3);
        site.library.reserve(1, 2, 0, 2);
        site.library.reserve(2, 1, 1, 3);
        site.library.apply(new LibraryCommand.CheckIn(new ReservationId(1)));
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(2)));
        site.library.apply(new LibraryCommand.JoinWaitlist(
                new UserId(2),
                Optional.of(new SeatId(2)),
                "",
                Optional.of(StandaloneLibrary.START.plus(Duration.ofHours(1)))));
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows("SELECT id, student_id, name, staff FROM users ORDER BY id"))
                .containsExactly("1|S1|User 1|f", "2|S2|User 2|f");
        assertThat(site.rows("SELECT id, branch, area, has_power FROM seats ORDER BY id"))
                .containsExactly("1|Science|Zone|f", "2|Main|Zone|f", "3|Science|Zone|t");
        assertThat(site.rows("SELECT branch FROM branches ORDER BY branch")).containsExactly("Main", "Science");
        assertThat(site.rows("""
                SELECT id, user_id, seat_id, status, starts_at AT TIME ZONE 'UTC', checked_in_at IS NOT NULL
                FROM reservations ORDER BY id"""))
                .containsExactly("1|1|2|CHECKED_IN|2026-11-02 08:00:00|t", "2|2|1|CANCELLED|2026-11-02 09:00:00|f");
        assertThat(site.rows("SELECT id, user_id, seat_id, branch, notified_at FROM waitlist"))
                .containsExactly("1|2|2|Main|null");
    }

    @Test
    void importedReservationsAreProjected() {
        site.library.furnished(2, 2);
        site.start("n1");
        site.caughtUp();
        var slot = new Slot(
                StandaloneLibrary.START.minus(Duration.ofHours(50)),
                StandaloneLibrary.START.minus(Duration.ofHours(48)));
        var rows = Stream.of(Reservation.Status.NO_SHOW, Reservation.Status.COMPLETED)
                .map(status -> new ImportReservations.Row(
                        new UserId(1),
                        new SeatId(2),
                        slot,
                        status,
                        slot.start(),
                        Optional.empty(),
                        Optional.empty(),
                        ImportReservations.Extras.NONE));
        site.library.apply(new ImportReservations(rows.toList(), 0));
        site.library.reserve(1, 1, 0, 2);
        site.caughtUp();

        assertThat(site.rows("SELECT id, seat_id, status, uncounted FROM reservations ORDER BY id"))
                .containsExactly("1|2|NO_SHOW|t", "2|2|COMPLETED|t", "3|1|CONFIRMED|f");
        assertThat(site.rows("SELECT after->>'id' FROM audit_log WHERE event = 'ReservationImported' ORDER BY 1"))
                .containsExactly("1", "2");

        var corrected = new ImportReservations.Row(
                Reservation.ANONYMOUS_USER,
                new SeatId(2),
                slot,
                Reservation.Status.COMPLETED,
                slot.start(),
                Optional.empty(),
                Optional.of("cs_1"),
                ImportReservations.Extras.NONE);
        site.library.apply(
                new ImportReservations(List.of(corrected), 3, List.of(new ReservationId(1), new ReservationId(2))));
        site.caughtUp();
        assertThat(site.rows("SELECT id, user_id, source_id FROM reservations WHERE seat_id = 2"))
                .containsExactly("4|0|cs_1");
    }

    @Test
    void ownSeatFeaturesAreProjectedAsText() {
        site.library.furnished(2, 2);
        var dock = new SeatFeature("own_dock");
        String name = "'); DROP TABLE seats; -- \\ \"";
        site.library.apply(new OwnFeatureCommand.SetSeatFeature(
                dock, new OwnFeatures.Names(name, new TreeMap<>(Map.of("zh", "扩展坞")))));
        site.library.apply(new LibraryCommand.ChangeSeat(
                new SeatId(2),
                SeatChange.builder()
                        .feature(dock, true)
                        .feature(SeatFeature.QUIET, true)
                        .build(),
                LibraryCommand.WhenReserved.REFUSE));
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows("SELECT features FROM seats WHERE id = 2")).containsExactly("quiet,own_dock");
        assertThat(site.rows("SELECT id || name || (names ->> 'zh') FROM seat_features"))
                .containsExactly("own_dock" + name + "扩展坞");
    }

    @Test
    void closuresWaitlistPeriodsAndPlansAreProjectedAndVerified() {
        site.library.furnished(2, 2);
        site.library.reserve(1, 1, 0, 2);
        var slot = new Slot(StandaloneLibrary.START, StandaloneLibrary.START.plus(Duration.ofHours(1)));
        site.library.apply(new LibraryCommand.JoinWaitlist(
                new UserId(2), Optional.of(new SeatId(1)), "", Optional.of(slot.start()), Optional.of(slot.end())));
        site.library.apply(new LibraryCommand.JoinWaitlist(
                new UserId(2), Optional.empty(), "Main", Optional.empty(), Optional.empty(), "Zone"));
        site.library.apply(new LibraryCommand.ImportSeats(List.of(new LibraryCommand.SeatRow(
                Optional.of(new SeatId(2)), "Main", "Zone", SeatChanges.closed(slot, "Painters")))));
        var table = new PlanShape(PlanShape.Kind.TABLE, 1, 2, 3, 4, "T");
        site.library.apply(new LibraryCommand.SetTexts("cy", new TreeMap<>(Map.of("language:name", "Cymraeg")), true));
        site.library.apply(new LibraryCommand.ChangePlace(
                new Scope("Main", "Zone"),
                new PlaceDetails.Change(
                                Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(List.of(table)))
                        .with(new TreeMap<>(Map.of("zh", "静区", "cy", "Tawel")))));
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows("SELECT closed_reason FROM seats WHERE closed_from IS NOT NULL"))
                .containsExactly("Painters");
        assertThat(site.rows("SELECT id FROM waitlist WHERE desired_until IS NOT NULL"))
                .containsExactly("1");
        assertThat(site.rows("SELECT id FROM waitlist WHERE area = 'Zone'")).containsExactly("2");
        assertThat(site.rows("SELECT area, plan, name_zh FROM places")).containsExactly("Zone|TABLE 1,2 3x4 T|静区");
        assertThat(site.rows("SELECT names FROM places")).containsExactly("{\"cy\": \"Tawel\", \"zh\": \"静区\"}");
        assertThat(site.rows("SELECT language, text_count FROM own_texts")).containsExactly("cy|1");
        site.isRight();
    }

    @Test
    void auditLogShowsWhenPublicRoomTimesWereOn() {
        site.library.furnished(1, 2);
        site.start("n1");
        var nothing = new PlaceDetails.Change(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        for (boolean isOn : List.of(true, false)) {
            site.library.apply(
                    new LibraryCommand.ChangePlace(new Scope("Main", ""), nothing.withPublicRoomTimes(isOn)));
        }
        site.caughtUp();

        assertThat(site.rows("SELECT before->>'public_room_times', after->>'public_room_times' FROM audit_log"
                        + " ORDER BY log_index, ordinal"))
                .endsWith("null|true", "true|null");
        site.isRight();
    }

    @Test
    void auditLogShowsEachPublicNoticeAndItsRemoval() {
        site.library.furnished(1, 1);
        var notice = new PublicNotice("", "No lift", Instant.parse("2040-01-02T03:04:00Z"));
        site.library.apply(new LibraryCommand.ChangePlace(Scope.ALL, notice.toChange()));
        site.library.apply(new LibraryCommand.ChangePlace(Scope.ALL, PublicNotice.removal()));
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows("SELECT before->>'notice_text', after->>'notice_text',"
                        + " left(after->>'notice_end_time', 10) FROM audit_log ORDER BY log_index, ordinal"))
                .endsWith("null|No lift|2040-01-02", "No lift|null|null");
        site.isRight();
    }

    @Test
    void messageDefaultsAreCopiedAndAudited() {
        site.library.furnished(1, 1);
        var defaults = new MessageDefaults("reservations:mail", 24);
        site.library.apply(new LibraryCommand.ChangePlace(Scope.ALL, defaults.toChange()));
        site.start("n1");
        site.caughtUp();

        assertThat(site.rows("SELECT after->>'message_channels', after->>'early_reminder_hours' FROM audit_log"))
                .contains("reservations:mail|24");
        site.isRight();
    }

    @Test
    void auditLogHasOneRowPerEventWithOldAndNewValues() {
        site.library.furnished(1, 1);
        site.start("n1");
        site.library.reserve(1, 1, 0, 2);
        site.library.apply(new LibraryCommand.Cancel(new ReservationId(1)));
        site.caughtUp();

        assertThat(site.rows(
                        "SELECT log_index, ordinal, actor, event, before->>'status', after->>'status' FROM audit_log"
                                + " ORDER BY log_index, ordinal"))
                .containsExactly(
                        "1|0|desk|Founded|null|null",
                        "1|1|desk|NamesKept|null|null",
                        "1|2|desk|NamesDropped|null|null",
                        "2|0|desk|UserRegistered|null|null",
                        "3|0|desk|SeatAdded|null|null",
                        "4|0|desk|Reserved|null|CONFIRMED",
                        "5|0|desk|Cancelled|CONFIRMED|CANCELLED");
        assertThat(site.rows("SELECT after::text FROM audit_log WHERE event = 'Founded'"))
                .containsExactly("{\"cluster_id\": \"cluster-1\"}");
    }

    @Test
    void auditLogRecordsTheOldAndNewRetention() {
        site.library.furnished(1, 1);
        site.start("n1");
        site.library.apply(new LibraryCommand.SetRetention(7));
        site.library.apply(new LibraryCommand.SetRetention(30));
        site.library.apply(new LibraryCommand.SetRetention(0));
        site.caughtUp();

        assertThat(site.rows("SELECT before->>'days', after->>'days' FROM audit_log WHERE event = 'RetentionSet'"
                        + " ORDER BY log_index"))
                .containsExactly("0|7", "7|30", "30|0");
    }

    @Test
    void commitListenerReceivesTheAffectedBranches() {
        site.library.furnished(1, 2);
        site.start("n1");
        site.caughtUp();
        // Wait, because the listener is called only after the commit that ends {@code caughtUp}.
        await().untilAsserted(() ->
                assertThat(site.told()).containsEntry("Science", 3L).containsEntry("Main", 4L));

        site.library.reserve(1, 2, 0, 2);
        site.caughtUp();
        await().untilAsserted(() ->
                assertThat(site.told()).containsEntry("Science", 3L).containsEntry("Main", 5L));
    }

    @Test
    void noOpEntriesAdvanceThePosition() {
        site.library.furnished(1, 1);
        site.start("n1");
        site.caughtUp();
        site.library.noop();
        site.library.noop();
        site.caughtUp();

        assertThat(site.number("SELECT applied_index FROM projection")).isEqualTo(site.library.applied());
    }

    @Test
    void entriesWithoutEventsCauseNoTimeLag() {
        site.library.furnished(1, 1);
        var seldom = new ProjectionLimits(
                2_000, 4 << 20, 5_000, Duration.ofMillis(1), Duration.ofMinutes(1), Duration.ofSeconds(1));
        Projection projection = site.start("n1", seldom);
        site.until(() -> projection.status(site.clock()).index().equals(Optional.of(site.library.applied())));
        site.library.later(Duration.ofHours(5)).noop();

        ProjectionStatus status = projection.status(site.clock());
        assertThat(status.lagEntries()).isEqualTo(1);
        assertThat(status.lag()).isZero();
    }

    @Test
    void outboxHoldsOneMinuteAtElevenThousandReservationsPerSecond() {
        site.library.furnished(1, 1);
        var outbox = new Outbox(site.library.database);
        long before = outbox.size().bytes();
        site.library.reserve(1, 1, 0, 2);
        long bytes = outbox.size().bytes() - before;

        assertThat(60 * 11_000L).isLessThan(LibraryStore.OUTBOX_ENTRIES_MAX);
        assertThat(60 * 11_000 * bytes).isPositive().isLessThan(LibraryStore.OUTBOX_BYTES_MAX);
    }

    @Test
    void failingWritesAreRetriedWithBackoffAndLoggedOnce() {
        site.library.furnished(1, 1);
        Projection projection = site.start("n1");
        site.caughtUp();
        site.database.run("ALTER TABLE projection.position ADD CONSTRAINT no_writes CHECK (false) NOT VALID");
        try (var log = new LogCapture()) {
            long startNanos = System.nanoTime();
            site.library.reserve(1, 1, 0, 2);
            site.until(() -> projection.statistics().failureCount() >= 5);

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofSeconds(1));
            assertThat(log.countContaining("no_writes")).isOne();
        }
        site.database.run("ALTER TABLE projection.position DROP CONSTRAINT no_writes");
        site.caughtUp();
    }

    @Test
    void followerWritesNothingToPostgres() {
        site.library.furnished(1, 1);
        site.library.leads = false;
        Projection standby = site.start("n1");
        site.until(() -> standby.status(site.clock()).state() == ProjectionState.STANDBY);
        assertThat(site.rows("SELECT 1 FROM pg_namespace WHERE nspname = 'projection'"))
                .isEmpty();

        site.library.leads = true;
        site.caughtUp();
    }
}
