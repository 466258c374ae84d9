package dlsms.service;

import static dlsms.service.UseCaseCalls.failure;
import static dlsms.service.UseCaseCalls.rejection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Times;
import dlsms.core.model.value.UserId;
import dlsms.feature.reservations.Waitlist;
import dlsms.feature.seats.Seats;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UseCasesTest {

    private static final Actor ALICE = new Actor(new UserId(1), Role.STUDENT, "Alice Johnson");
    private static final Actor BOB = new Actor(new UserId(2), Role.STUDENT, "Bob Smith");
    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    private static final SeatId SEAT = new SeatId(7);

    @TempDir
    private Path folder;

    private TestNode one;

    @BeforeEach
    void start() {
        one = TestNode.withSampleData(folder);
    }

    @AfterEach
    void stop() {
        one.close();
    }

    @Test
    void reservationIsCreatedReadAndCancelled() {
        Reservation made = reserve(ALICE, "", 60, 120);

        assertThat(made.user()).isEqualTo(ALICE.user());
        assertThat(one.useCases.reservations().get(by(ALICE), made.id()).reservation())
                .isEqualTo(made);
        assertThat(rejection(() -> reserve(BOB, "", 90, 150))).isEqualTo(Refusal.SEAT_TAKEN.rejected(made.slot()));
        assertThat(one.useCases.reservations().cancel(by(ALICE), made.id()).status())
                .isEqualTo(Reservation.Status.CANCELLED);
        assertThat(reserve(BOB, "", 90, 150).user()).isEqualTo(BOB.user());
    }

    @Test
    void finishedReservationsAreReadFromDisk() {
        ReservationId first = reserve(ALICE, "", 60, 120).id();
        one.useCases.reservations().cancel(by(ALICE), first);
        ReservationId second = reserve(ALICE, "", 180, 240).id();

        var details = one.useCases.reservations().listForUser(by(ALICE), ALICE.user(), "", false);
        assertThat(details).extracting(detail -> detail.reservation().id()).containsExactly(second, first);
        assertThat(details)
                .extracting(
                        detail -> detail.user().name() + ", " + detail.seat().area())
                .containsOnly("Alice Johnson, Silent Study Zone");
        assertThat(one.useCases
                        .reservations()
                        .get(by(ALICE), first)
                        .reservation()
                        .status())
                .isEqualTo(Reservation.Status.CANCELLED);
        assertThat(one.useCases.reservations().listForUser(by(ALICE), ALICE.user(), "CANCELLED", false))
                .hasSize(1);
    }

    @Test
    void studentsCanAccessOnlyTheirOwnReservations() {
        ReservationId id = reserve(ALICE, "", 60, 120).id();
        var reservations = one.useCases.reservations();

        assertThat(rejection(() -> reservations.get(by(BOB), id))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(rejection(() -> reservations.cancel(by(BOB), id))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(rejection(() -> reservations.checkIn(by(BOB), id))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(rejection(() -> reservations.listForUser(by(BOB), ALICE.user(), "", false)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(reservations.get(by(STAFF), id).reservation().user()).isEqualTo(ALICE.user());
    }

    @Test
    void repeatedRequestRunsOnceAndGetsTheSameResponse() {
        Reservation first = reserve(ALICE, "request-1", 60, 120);
        Reservation again = reserve(ALICE, "request-1", 60, 120);

        assertThat(again).isEqualTo(first);
        assertThat(rejection(() -> reserve(ALICE, "request-1", 61, 120)))
                .isEqualTo(Refusal.REQUEST_ID_REUSED.rejected());
    }

    @Test
    void seatIsOccupiedFromCheckInUntilTheEnd() {
        ReservationId id = reserve(ALICE, "", 1, 60).id();
        one.clock.advance(Duration.ofMinutes(2));
        assertThat(seat().status()).isEqualTo(Seats.Status.AVAILABLE);
        assertThat(seat().available()).isFalse();

        one.useCases.reservations().checkIn(by(ALICE), id);
        assertThat(seat().status()).isEqualTo(Seats.Status.OCCUPIED);
        one.clock.advance(Duration.ofMinutes(60));
        await().until(() -> statusOf(id) == Reservation.Status.COMPLETED);
        assertThat(seat())
                .extracting(Seats.SeatView::status, Seats.SeatView::available)
                .containsExactly(Seats.Status.AVAILABLE, true);
    }

    @Test
    void noShowNotifiesTheUserOnTheWaitlist() {
        ReservationId id = reserve(ALICE, "", 1, 60).id();
        one.useCases.waitlist().join(by(BOB), BOB.user(), new Waitlist.JoinRequest(Optional.of(SEAT), "", ""));
        one.clock.advance(Duration.ofMinutes(17));

        await().until(() -> statusOf(id) == Reservation.Status.NO_SHOW);
        assertThat(one.useCases.waitlist().listForUser(by(BOB), BOB.user()))
                .singleElement()
                .satisfies(entry -> assertThat(entry.notified()).isPresent());
    }

    @Test
    void readCanRequireAMinimumLogIndex() {
        Call write = by(ALICE);
        reserve(write, 60, 120);
        Basis made = write.basis();
        var stale = new Call(ALICE, "", Duration.ofSeconds(5), new Call.Freshness(true, made.index()));
        var future = new Call(ALICE, "", Duration.ofMillis(200), new Call.Freshness(false, made.index() + 1_000));

        one.useCases.seats().branches(stale);
        assertThat(stale.basis().index()).isGreaterThanOrEqualTo(made.index());
        assertThat(failure(() -> one.useCases.seats().branches(future)))
                .isInstanceOfSatisfying(
                        Failure.Unavailable.class,
                        why -> assertThat(why.reason()).isEqualTo(Failure.Reason.NOT_CONFIRMED));
    }

    @Test
    void probeOperationReturnsItsLogIndexAndLeader() {
        var executed = one.upkeep.probe().submit(by(STAFF, "probe-1"), "hello", "test");
        var again = one.upkeep.probe().submit(by(STAFF, "probe-1"), "hello", "test");
        var noop = one.upkeep.probe().submit(by(STAFF), "", "");

        assertThat(executed.text()).isEqualTo("hello");
        assertThat(executed.leader()).isEqualTo("n1");
        assertThat(executed.index()).isPositive().isLessThan(noop.index());
        assertThat(again).isEqualTo(executed);
        assertThat(noop.text()).isEqualTo("noop");
    }

    @Test
    void operatorsCanReadTheNodeStatusAndTheLog() {
        one.upkeep.probe().submit(by(STAFF), "hello", "test");
        var status = one.upkeep.cluster().status(by(STAFF), true);
        var lines = one.upkeep.cluster().tail(1_000);

        assertThat(status.role()).isEqualTo("leader");
        assertThat(status.leader()).isEqualTo("n1");
        assertThat(status.clusterId()).hasSize(16);
        assertThat(status.state().hash()).isPresent();
        assertThat(status.counters().syncs()).isPositive();
        assertThat(lines).hasSize((int) status.log().lastIndex());
        assertThat(lines.getLast().chainHash()).isEqualTo(status.log().hash());
        assertThat(lines.getLast().text()).contains("hello");
        assertThat(lines).noneMatch(line -> line.text().contains("$2b$"));
        assertThat(one.upkeep.cluster().tail(2)).isEqualTo(lines.subList(lines.size() - 2, lines.size()));
    }

    @Test
    void seatCreatedInMaintenanceModeIsNeverAvailable() {
        var command = new LibraryCommand.AddSeat("Main Library", "Attic", true, true, true);
        var added = one.useCases.seats().add(by(STAFF), command);
        var filter = new Seats.Filter("", "Attic", Optional.empty(), Optional.empty(), false, List.of(), false);
        var found = Blocking.await(one.useCases.seats().find(by(ALICE), filter, "", ""));

        assertThat(added.status()).isEqualTo(Seats.Status.MAINTENANCE);
        assertThat(found).extracting(Seats.SeatView::seat).containsExactly(added.seat());
        assertThat(rejection(() -> one.useCases.seats().add(by(ALICE), command)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    private Reservation reserve(Actor actor, String requestId, int from, int to) {
        return reserve(by(actor, requestId), from, to);
    }

    private Reservation reserve(Call call, int from, int to) {
        Instant base = Times.parse("2026-01-01 00:00").orElseThrow();
        long minute = Duration.between(base, one.clock.now()).toMinutes();
        return Blocking.await(one.useCases
                .reservations()
                .reserve(
                        call,
                        call.actor().user(),
                        SEAT,
                        Times.format(base.plus(Duration.ofMinutes(minute + from))),
                        Times.format(base.plus(Duration.ofMinutes(minute + to)))));
    }

    private Seats.SeatView seat() {
        return one.useCases.seats().get(by(ALICE), SEAT);
    }

    private Reservation.Status statusOf(ReservationId id) {
        return one.useCases.reservations().get(by(STAFF), id).reservation().status();
    }

    private static Call by(Actor actor) {
        return by(actor, "");
    }

    private static Call by(Actor actor, String requestId) {
        return new Call(actor, requestId, Duration.ofSeconds(5), Call.Freshness.LINEARIZABLE);
    }
}
