package dlsms.core.rules;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks basic rules that older levels decide differently. A cluster follows them until its upgrade is complete. */
class LowerLevelRulesTest {

    @ParameterizedTest
    @EnumSource(names = {"ZERO", "ONE"})
    void slotThatBeganAnHourAgoIsAcceptedAndReleasedImmediately(Level level) {
        var library = Library.openAt(level);
        library.waitUntil(hour(1));
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.tick();

        assertThat(library.status(reservation)).contains(Status.NO_SHOW);
        assertThat(library.reserve(2, 1, hours(0, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"ZERO", "ONE"})
    void completedReservationBlocksASlotThatOverlapsIt(Level level) {
        var library = Library.openAt(level);
        Reservation first = library.reserved(1, 1, hours(0, 3));
        library.checkIn(first);
        library.waitUntil(hour(3));
        library.tick();

        assertThat(library.status(first)).contains(Status.COMPLETED);
        assertThat(library.reserve(2, 1, hours(2, 4))).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(0, 3)));
    }

    @Test
    void refusalsOfLevelZeroDoNotSayWhenARequestBecomesPossible() {
        var library = Library.openAt(Level.ZERO);

        assertThat(library.reserve(1, 1, hours(9_000, 9_001))).isEqualTo(Refusal.TOO_FAR_AHEAD.rejected(366));
        assertThat(library.checkIn(library.reserved(1, 1, hours(1, 3))))
                .isEqualTo(Refusal.TOO_EARLY_TO_CHECK_IN.rejected());
    }

    @Test
    void joiningTheWaitlistTwiceAtLevelZeroCreatesTwoEntriesThatAreBothNotified() {
        var library = Library.openAt(Level.ZERO);
        library.reserved(1, 1, hours(0, 3));
        library.reserved(1, 2, hours(0, 3));
        WaitlistEntry first = library.waits(2, "Main");
        WaitlistEntry second = library.waits(2, "Main");
        library.later(Duration.ofMinutes(15));
        library.tick();

        assertThat(library.notifiedEntries())
                .containsExactly(first.id(), second.id())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @EnumSource(names = {"ZERO", "ONE", "TWO"})
    void cancellationChangesOnlyTheStatus(Level level) {
        var library = Library.openAt(level);
        Reservation reservation = library.reserved(1, 1, hours(1, 3));

        assertThat(library.cancel(reservation)).isEqualTo(new Outcome.Cancelled(reservation.with(Status.CANCELLED)));
    }

    @ParameterizedTest
    @EnumSource(names = {"ZERO", "ONE"})
    void droppedHistoryLeavesNoTotals(Level level) {
        var library = Library.openAt(level);
        library.does(new LibraryCommand.SetRetention(1));
        library.cancel(library.reserved(1, 1, hours(1, 3)));
        library.later(Duration.ofDays(3));
        library.events.clear();
        library.does(new LibraryCommand.DropHistory());

        assertThat(library.events).singleElement().isInstanceOf(LibraryEvent.HistoryDropped.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE", "TWO"})
    void erasedUserIsRefusedAsBlocked(Level level) {
        var library = Library.openAt(level);
        library.does(new LibraryCommand.EraseUser(new UserId(1)));

        assertThat(library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(1), hours(1, 2))))
                .isEqualTo(Refusal.BLOCKED.rejected());
    }

    @Test
    void refusalOfASecondSeatAtLevelOneDoesNotNameTheLimit() {
        var library = Library.openAt(Level.ONE);
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(Map.of(BookingRule.SEATS_AT_A_TIME_MAX, 1))));
        library.reserved(1, 1, hours(1, 3));

        assertThat(library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(2), hours(2, 4))))
                .isEqualTo(Refusal.HAS_SEAT_THEN.rejected(hours(1, 3)));
    }
}
