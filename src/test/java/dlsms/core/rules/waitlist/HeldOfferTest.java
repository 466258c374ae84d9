package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a freed seat is held for the user who has waited longest. */
class HeldOfferTest {

    private final Library library = Library.open();

    @BeforeEach
    void holdSeats() {
        library.does(new LibraryCommand.Register("S3", "Cem", "hash", Role.STUDENT));
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(Map.of(BookingRule.HOLD_MINUTES, 10, BookingRule.OFFER_MINUTES, 60))));
    }

    private void free(Slot slot) {
        library.cancel(library.reserved(1, 1, slot));
    }

    private Outcome reserve(int user, Slot slot) {
        return library.does(student(user), new LibraryCommand.Reserve(new UserId(user), new SeatId(1), slot));
    }

    private void later(int minutes) {
        library.later(Duration.ofMinutes(minutes));
        library.tick();
    }

    @Test
    void userKeepsWaitlistPositionWhenTheOfferedSeatCloses() {
        library.waits(2, 1);
        library.waits(3, 1);
        free(hours(1, 3));
        close(true);
        assertThat(library.state.offersOf(new SeatId(1))).isEmpty();

        close(false);
        assertThat(library.state.offersOf(new SeatId(1))).singleElement().satisfies(entry -> {
            assertThat(entry.user()).isEqualTo(new UserId(2));
            assertThat(entry.offer().orElseThrow().slot()).isEqualTo(hours(0, 24));
        });
    }

    private void close(boolean closed) {
        var change = Library.maintenance(closed);
        library.does(new LibraryCommand.ChangeSeat(new SeatId(1), change, LibraryCommand.WhenReserved.REFUSE));
    }

    @Test
    void heldSeatCannotBeReservedByOthers() {
        library.waits(2, 1);
        free(hours(1, 3));
        assertThat(reserve(3, hours(2, 4)))
                .isEqualTo(Refusal.OFFERED
                        .rejected(hours(1, 3))
                        .retryableFrom(library.now().plus(Duration.ofMinutes(10))));
        assertThat(reserve(3, hours(3, 4))).isInstanceOf(Outcome.Reserved.class);
        assertThat(reserve(2, hours(1, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void offerThatMovesAReservationHoldsAllOfItsTime() {
        var campus = new Campus();
        campus.sets("{hold_minutes: 30, seats_at_a_time_max: 1}");
        Slot wanted = campus.from("10:00", "12:00");
        var bens = Campus.accepted(campus.ben.reserves(Campus.DESK, wanted));
        campus.ann.reserves(Campus.OTHER_DESK, campus.from("09:00", "17:00"));
        campus.ann.waitsFor(Campus.DESK, wanted);
        campus.ben.cancels(bens);

        Campus.refused(Refusal.OFFERED, campus.cem.reserves(Campus.DESK, campus.from("14:00", "16:00")));
        assertThat(Campus.accepted(campus.ann.reserves(Campus.DESK, wanted)).slot())
                .isEqualTo(campus.from("09:00", "17:00"));
    }

    @Test
    void scheduleShowsTheSeatAsHeldUntilTheOfferExpires() {
        library.waits(2, 1);
        var before = library.state.timetable();
        free(hours(1, 3));
        SeatSchedule seat = library.state.timetable().changedSince(before).getFirst();
        assertThat(seat.heldPeriods()).containsExactly(hours(1, 3));
        assertThat(seat.isTaken(hours(2, 4))).isTrue();
        assertThat(seat.isTaken(hours(3, 4))).isFalse();
        assertThat(seat.nextFree(hours(0, 2))).isEqualTo(hour(3));
        assertThat(seat.occupancyAt(hour(2)).period()).isEqualTo(hours(1, 3));
        assertThat(seat.occupancyAt(hour(0)).period().end()).isEqualTo(hour(1));

        later(10);
        assertThat(library.state.schedule(seat.seat().id()).orElseThrow().heldPeriods())
                .isEmpty();
    }

    @Test
    void expiredHoldPassesToTheNextUserWithoutAGap() {
        WaitlistEntry first = library.waits(2, 1);
        WaitlistEntry second = library.waits(3, 1);
        free(hours(1, 3));
        library.later(Duration.ofMinutes(10)); // the hold has expired, but no tick has run yet
        assertThat(reserve(1, hours(1, 3))).isInstanceOf(Outcome.Rejected.class);
        library.tick();
        assertThat(library.notifiedEntries()).containsExactly(first.id(), second.id());
        assertThat(reserve(2, hours(1, 3))).isInstanceOf(Outcome.Rejected.class);
        later(10);
        assertThat(reserve(2, hours(1, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void unusedPartOfAnOfferGoesToTheNextUser() {
        library.waits(2, 1);
        WaitlistEntry next = library.waits(3, 1);
        free(hours(1, 4));
        reserve(2, hours(1, 2));
        assertThat(library.notifiedEntries()).endsWith(next.id());
        assertThat(library.state.waitlistEntry(next.id()).flatMap(WaitlistEntry::offer))
                .map(Offer::slot)
                .contains(hours(2, 4));
    }

    @Test
    void extendingIntoTheOfferedTimeConsumesTheOffer() {
        var before = ((Outcome.Reserved) reserve(2, hours(0, 1))).reservation();
        WaitlistEntry told = library.waits(2, 1);
        free(hours(1, 3));
        library.does(student(2), new LibraryCommand.ChangeEnd(before.id(), hour(3)));
        assertThat(library.state.waitlistEntry(told.id()).flatMap(WaitlistEntry::offer))
                .isEmpty();
    }

    @Test
    void leavingTheWaitlistPassesTheOfferToTheNextUser() {
        WaitlistEntry first = library.waits(2, 1);
        WaitlistEntry second = library.waits(3, 1);
        free(hours(1, 3));
        library.does(student(2), new LibraryCommand.LeaveWaitlist(first.id()));
        assertThat(library.notifiedEntries()).containsExactly(first.id(), second.id());
        assertThat(reserve(3, hours(1, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void blockedUserIsSkipped() {
        library.does(new LibraryCommand.ChangeUser(new UserId(2), UserChange.NONE.withBlocked(Optional.of(true))));
        library.waits(2, 1);
        WaitlistEntry second = library.waits(3, 1);
        free(hours(1, 3));
        assertThat(library.notifiedEntries()).containsExactly(second.id());
    }

    @Test
    void staffCanReserveAHeldSeatForAnyone() {
        library.waits(2, 1);
        free(hours(1, 3));
        assertThat(library.reserve(3, 1, hours(1, 2))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void queuePositionIsReported() {
        WaitlistEntry first = library.waits(2, 1);
        WaitlistEntry second = library.waits(3, 1);
        assertThat(library.state.positionInQueue(first, 1_000)).isEqualTo(1);
        assertThat(library.state.positionInQueue(second, 1_000)).isEqualTo(2);
        assertThat(library.state.positionInQueue(second, 1)).isEqualTo(1);
        free(new Slot(hour(1), hour(2)));
        assertThat(library.state.positionInQueue(second, 1_000)).isEqualTo(1);
    }
}
