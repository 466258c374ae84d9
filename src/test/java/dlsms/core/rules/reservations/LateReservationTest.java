package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.minutes;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that a reservation is refused if its check-in deadline has passed, as happens with a slow client clock. */
class LateReservationTest {

    private static final UserId ANN = new UserId(1);
    private static final SeatId SEAT = new SeatId(1);

    private final Library library = Library.open();
    private final Outcome refused = Refusal.STARTED_TOO_LONG_AGO.rejected(15).retryableFrom(library.now());

    private void rules(Map<BookingRule, Integer> values) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(values)));
    }

    private Outcome reserve(Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(ANN, SEAT, slot));
    }

    private Optional<AccountDetails> standing() {
        return library.state.user(ANN).map(User::details);
    }

    @Test
    void refusalAfterTheCheckInDeadlineNamesTheEarliestPossibleStart() {
        assertThat(reserve(minutes(-15, 60))).isEqualTo(refused);
        assertThat(library.reserve(1, 1, minutes(-20, 60)))
                .as("staff reserve for somebody")
                .isEqualTo(refused);
        assertThat(reserve(new Slot(library.now(), minutes(0, 60).end()))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void pastStartWithinTheGracePeriodIsAccepted() {
        assertThat(reserve(minutes(-14, 60))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void anyPastStartIsAcceptedIfTheCheckInDeadlineCountsFromNow() {
        rules(Map.of(BookingRule.CHECK_IN_LATE_MINUTES, 10));
        assertThat(reserve(minutes(-60, 60))).isInstanceOf(Outcome.Reserved.class);
        rules(Map.of(BookingRule.CHECK_IN_LATE_MINUTES, 0));
        assertThat(library.reserve(2, 2, minutes(-60, 60))).isEqualTo(refused);
    }

    @Test
    void refusalOfAMultiReservationRequestNamesTheLateItem() {
        var wanted = List.of(
                new LibraryCommand.SeatTime(SEAT, minutes(0, 60)),
                new LibraryCommand.SeatTime(new SeatId(2), minutes(-20, 60)));
        assertThat(library.does(student(1), new LibraryCommand.ReserveSeveral(ANN, wanted)))
                .isEqualTo(((Outcome.Rejected) refused).withItem(2));
        assertThat(library.state.reservationsOf(ANN)).isEmpty();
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
