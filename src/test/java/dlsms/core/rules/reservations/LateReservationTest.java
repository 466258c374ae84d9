package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.minutes;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the time to check in for a reservation that is made after its start. */
class LateReservationTest {

    private static final UserId ANN = new UserId(1);
    private static final SeatId SEAT = new SeatId(1);

    private final Library library = Library.open();

    private void rules(Map<BookingRule, Integer> values) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(values)));
    }

    private Outcome reserve(Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(ANN, SEAT, slot));
    }

    private Optional<AccountDetails> standing() {
        return library.state.user(ANN).map(User::details);
    }

    private Optional<Instant> deadlineOf(Outcome outcome) {
        return Policy.DEFAULT.seatReleaseTime(((Outcome.Reserved) outcome).reservation());
    }

    @Test
    void timeToCheckInCountsFromReservingIfThatIsLater() {
        assertThat(deadlineOf(reserve(minutes(-14, 60))))
                .contains(minutes(0, 15).end());
        assertThat(deadlineOf(library.reserve(2, 2, minutes(-60, 60))))
                .contains(minutes(0, 15).end());
        assertThat(deadlineOf(reserve(minutes(60, 120))))
                .contains(minutes(60, 75).end());
    }

    @Test
    void timeThatTheLibrarySetsCountsFromReservingToo() {
        rules(Map.of(BookingRule.CHECK_IN_LATE_MINUTES, 10));
        assertThat(deadlineOf(reserve(minutes(-60, 60))))
                .contains(minutes(0, 10).end());
    }

    @Test
    void duringAnUpgradeTheDefaultTimeCountsFromTheStart() {
        Library old = Library.openAt(Level.OLDEST);
        assertThat(old.reserve(1, 1, minutes(-15, 60)))
                .isEqualTo(Refusal.STARTED_TOO_LONG_AGO.rejected(15).retryableFrom(old.now()));
        assertThat(deadlineOf(old.reserve(1, 1, minutes(-14, 60))))
                .contains(minutes(0, 1).end());
    }

    @Test
    void originalApiKeepsItsDeadlineWithoutAPenalty() {
        rules(Map.of(BookingRule.NO_SHOWS_MAX, 1));
        var late = new LibraryCommand.Reserve(ANN, SEAT, minutes(-14, 60), true);
        assertThat(deadlineOf(library.does(student(1), late)))
                .contains(minutes(0, 1).end());
        library.later(Duration.ofMinutes(1));
        library.tick();
        assertThat(library.state.reservationsOf(ANN)).isEmpty();
        assertThat(standing().flatMap(AccountDetails::pausedUntil)).isEmpty();

        reserve(minutes(-10, 60));
        library.later(Duration.ofMinutes(15));
        library.tick();
        assertThat(standing().flatMap(AccountDetails::pausedUntil))
                .as("after the full time")
                .isPresent();
    }

    @Test
    void startedReservationCanStillBeMovedAndExtended() {
        Reservation there = library.reserved(1, 1, minutes(0, 120));
        library.checkIn(there);
        library.later(Duration.ofMinutes(40));
        assertThat(library.does(student(1), new LibraryCommand.Move(there.id(), new SeatId(2))))
                .isInstanceOfSatisfying(
                        Outcome.Changed.class,
                        changed -> assertThat(library.does(
                                        student(1),
                                        new LibraryCommand.ChangeEnd(
                                                ((Reservation) changed.record()).id(),
                                                minutes(0, 150).end())))
                                .isInstanceOf(Outcome.Changed.class));
        assertThat(library.does(
                        student(2),
                        new LibraryCommand.SitDown(
                                new UserId(2), SEAT, minutes(0, 90).end())))
                .isInstanceOf(Outcome.Reserved.class);
    }

    /** Clients of the original system expect success, but the unavoidable no-show must not suspend the user. */
    @Test
    void lateReservationFromTheOriginalApiIsAcceptedWithoutANoShowPenalty() {
        rules(Map.of(BookingRule.NO_SHOWS_MAX, 1));
        var late = new LibraryCommand.Reserve(ANN, SEAT, minutes(-20, 60), true);
        assertThat(library.does(student(1), late)).isInstanceOf(Outcome.Reserved.class);
        library.tick();
        assertThat(library.state.reservationsOf(ANN)).isEmpty();
        assertThat(standing().flatMap(AccountDetails::pausedUntil)).isEmpty();
    }
}
