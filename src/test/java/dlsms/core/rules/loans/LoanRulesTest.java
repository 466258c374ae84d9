package dlsms.core.rules.loans;

import static dlsms.core.rules.LendingFixture.DAY;
import static dlsms.core.rules.LendingFixture.SEAT_PLACE;
import static dlsms.core.rules.LendingFixture.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Cause;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand.AddLoanPlaces;
import dlsms.core.model.command.LoanCommand.EndLoan;
import dlsms.core.model.command.LoanCommand.ExtendLoan;
import dlsms.core.model.command.LoanCommand.HandOver;
import dlsms.core.model.command.LoanCommand.Lend;
import dlsms.core.model.command.LoanCommand.Remind;
import dlsms.core.model.command.LoanCommand.RemoveLoanPlace;
import dlsms.core.model.command.LoanCommand.TakeBack;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Example-based tests of the rules for loans and their keys. */
class LoanRulesTest {

    private final LendingFixture term = new LendingFixture();
    private final Library library = term.library;

    private String lend(int place, int student, int first, int last) {
        return resultOf(library.does(new Lend(place, new UserId(student), term.days(first, last), 20, false)));
    }

    private String reserves(int day) {
        return resultOf(library.reserve(2, 1, Library.hours(24 * day, 24 * day + 1)));
    }

    @Test
    void placeHasOneHolderAtATime() {
        assertThat(lend(1, 1, 0, 90)).isEqualTo("done");
        assertThat(lend(1, 2, 90, 100)).isEqualTo("PLACE_PROMISED");
        assertThat(lend(1, 2, 91, 100)).isEqualTo("done");
        assertThat(resultOf(term.announce(1, 2))).isEqualTo("PLACE_PROMISED");
        term.announce(2);
        assertThat(lend(2, 3, 140, 160)).isEqualTo("PLACE_PROMISED");
        assertThat(lend(3, 3, -9, -1)).isEqualTo("LOAN_OVER");
        assertThat(resultOf(library.does(new RemoveLoanPlace(2)))).isEqualTo("PLACE_IN_USE");
        assertThat(resultOf(library.does(new RemoveLoanPlace(3)))).isEqualTo("done");
        assertThat(library.does(
                        new AddLoanPlaces("main", "basement", LoanPlace.Kind.LOCKER, List.of("l1", "L3"), List.of())))
                .isEqualTo(new Outcome.Imported(1, 0));
    }

    @Test
    void loansAndAllocationsKeepTheirDaysInANewTimeZone() {
        lend(1, 1, 0, 30);
        term.announce(2);
        Slot loan = term.loan(1).term().slot();
        Slot allocation = term.allocation().period();

        library.does(LendingFixture.setsUtcOffset(2));

        Duration offset = Duration.ofHours(2);
        assertThat(term.loan(1).term().slot())
                .isEqualTo(new Slot(loan.start(), loan.end().minus(offset)));
        assertThat(term.allocation().period())
                .isEqualTo(new Slot(
                        allocation.start().minus(offset), allocation.end().minus(offset)));
        assertThat(lend(1, 2, 31, 60)).isEqualTo("done");
    }

    @Test
    void timeZoneThatIsCorrectedAgainDoesNotEndALoan() {
        lend(1, 1, 0, 0);
        Instant midnight = term.loan(1).end();
        term.advance(Duration.ofHours(12));

        library.does(LendingFixture.setsUtcOffset(8));
        library.does(LendingFixture.setsUtcOffset(1));

        assertThat(term.loan(1).end()).isEqualTo(midnight.minus(Duration.ofHours(1)));
    }

    @Test
    void reservationGivesWayToALoanThatStartsEarlierInANewTimeZone() {
        lend(SEAT_PLACE, 1, 1, 30);
        Slot evening = Library.hours(15, 16); // until midnight UTC
        assertThat(resultOf(library.reserve(2, 1, evening))).isEqualTo("done");

        library.does(LendingFixture.setsUtcOffset(2));

        assertThat(library.state.findOverlapping(new SeatId(1), evening)).isEmpty();
        assertThat(resultOf(library.reserve(3, 1, evening))).isEqualTo("SEAT_LENT");
    }

    @Test
    void seatOnLoanCannotBeReservedUntilItIsReturned() {
        assertThat(reserves(5)).isEqualTo("done");
        assertThat(lend(SEAT_PLACE, 1, 2, 90)).isEqualTo("SEAT_HAS_RESERVATIONS");
        library.does(new Lend(SEAT_PLACE, new UserId(1), term.days(2, 90), 20, true));
        assertThat(library.reservations())
                .extracting(Reservation::status)
                .containsExactly(Reservation.Status.CANCELLED);
        assertThat(Stream.of(1, 2, 90, 91).map(this::reserves))
                .containsExactly("done", "SEAT_LENT", "SEAT_LENT", "done");
        var close = new LibraryCommand.ChangeSeat(
                new SeatId(1), Library.maintenance(true), LibraryCommand.WhenReserved.CANCEL);
        assertThat(resultOf(library.does(close))).isEqualTo("SEAT_LENT");
        term.advance(DAY.multipliedBy(10));
        assertThat(resultOf(library.does(new ExtendLoan(1, Optional.empty())))).isEqualTo("PLACE_PROMISED");
        term.by(1, new EndLoan(1, false));
        assertThat(reserves(11)).isEqualTo("done");
        assertThat(library.state.seat(new SeatId(1)).orElseThrow().details().lent())
                .containsExactly(new Slot(Library.hour(40), library.now()));
    }

    @Test
    void loanCanBeExtendedOnlyOnceAndOnlyNearItsEnd() {
        lend(1, 1, 0, 90);
        var extend = new ExtendLoan(1, Optional.empty());
        assertThat(resultOf(term.by(1, extend))).isEqualTo("EXTENSION_TOO_EARLY");
        term.advance(DAY.multipliedBy(80));
        assertThat(term.count(Cause.LOAN_ENDS_SOON)).isEqualTo(1);
        assertThat(resultOf(term.by(
                        1, new ExtendLoan(1, Optional.of(term.days(0, 31).last())))))
                .isEqualTo("EXTENSION_TOO_LONG");
        assertThat(resultOf(term.by(1, extend))).isEqualTo("done");
        assertThat(term.loan(1).term().days().last()).isEqualTo(term.days(0, 30).last());
        assertThat(resultOf(library.does(extend))).isEqualTo("NO_EXTENSION");
        term.advance(DAY.multipliedBy(20));
        assertThat(term.count(Cause.LOAN_ENDS_SOON)).isEqualTo(2);
    }

    @Test
    void holderKeepsTheKeyForTheirNextLoanOfThePlace() {
        lend(1, 1, 0, 30);
        library.does(new HandOver(1, "K1", false));
        lend(1, 1, 31, 90);

        term.advance(DAY.multipliedBy(45));
        assertThat(term.book().loan(1).orElseThrow().isOverdue(library.now())).isFalse();
        assertThat(term.book().loan(2).orElseThrow().key())
                .matches(key -> key.isOut() && key.name().equals("K1"));
        assertThat(term.count(Cause.KEY_REMINDED)).isZero();
    }

    @Test
    void staffPassAKeyOnInOneStepAfterAGap() {
        lend(1, 1, 0, 9);
        library.does(new HandOver(1, "K1", false));
        lend(1, 1, 20, 90);
        assertThat(resultOf(library.does(new HandOver(2, "K1", false)))).isEqualTo("KEY_STILL_OUT");

        term.advance(DAY.multipliedBy(10));
        assertThat(term.book().loan(1).orElseThrow().isOverdue(library.now())).isTrue();
        assertThat(resultOf(library.does(new HandOver(2, "K1", false)))).isEqualTo("done");
        assertThat(term.book().loan(1).orElseThrow().isOverdue(library.now())).isFalse();
    }

    @Test
    void keyThatIsOutIsNotIssuedAgainInItsArea() {
        lend(1, 1, 0, 9);
        lend(2, 2, 0, 9);
        lend(SEAT_PLACE, 3, 0, 9);
        library.does(new HandOver(1, "K1", false));

        assertThat(resultOf(library.does(new HandOver(2, "k1", false)))).isEqualTo("KEY_STILL_OUT");
        assertThat(resultOf(library.does(new HandOver(3, "K1", false)))).isEqualTo("done");
        library.does(new TakeBack(1, false));
        assertThat(resultOf(library.does(new HandOver(2, "K1", false)))).isEqualTo("done");
    }

    @Test
    void overdueLoanCanBeExtendedUntilItsLatestDay() {
        for (int number = 1; number <= 2; number++) {
            lend(number, number, 0, 9);
            library.does(new HandOver(number, "K" + number, false));
        }
        term.advance(DAY.multipliedBy(15));
        assertThat(resultOf(term.by(1, new ExtendLoan(1, Optional.empty())))).isEqualTo("done");
        assertThat(term.loan(1).isOverdue(library.now())).isFalse();
        assertThat(term.loan(1).key().reminders()).isEmpty();

        term.advance(DAY.multipliedBy(20));
        assertThat(resultOf(term.by(2, new ExtendLoan(2, Optional.empty())))).isEqualTo("LOAN_OVER");
    }

    @Test
    void overdueReminderWaitsUntilTheLibraryOpens() {
        lend(1, 1, 0, 9);
        library.does(new HandOver(1, "K1", false));
        var closed = new TreeMap<LocalDate, SpecialDay>();
        RuleTerms.Days holidays = term.days(10, 20);
        holidays.first().datesUntil(holidays.last()).forEach(day -> closed.put(day, new SpecialDay(List.of(), "")));
        library.does(new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), closed, new TreeSet<>(), false));

        term.advance(DAY.multipliedBy(19));
        assertThat(term.count(Cause.KEY_REMINDED)).isZero();
        term.advance(DAY);
        assertThat(term.count(Cause.KEY_REMINDED)).isEqualTo(1);
    }

    @Test
    void overdueKeyCausesThreeRemindersAndBlocksTheNextHandover() {
        lend(1, 1, 0, 9);
        lend(1, 2, 10, 90);
        library.does(new HandOver(1, "K1", false));
        assertThat(resultOf(term.by(1, new EndLoan(1, false)))).isEqualTo("KEY_STILL_OUT");
        assertThat(resultOf(term.by(1, new EndLoan(1, true)))).isEqualTo("NOT_ALLOWED");
        assertThat(resultOf(library.does(new Remind(1)))).isEqualTo("NO_REMINDER_DUE");
        IntStream.range(0, 50).forEach(day -> term.advance(DAY));
        assertThat(term.count(Cause.KEY_REMINDED)).isEqualTo(3);
        assertThat(resultOf(library.does(new Remind(1)))).isEqualTo("done");
        assertThat(resultOf(library.does(new Remind(1)))).isEqualTo("NO_REMINDER_DUE");
        assertThat(resultOf(library.does(new HandOver(2, "K1", false)))).isEqualTo("KEY_STILL_OUT");
        library.does(new TakeBack(1, true));
        assertThat(resultOf(library.does(new HandOver(2, "K2", false)))).isEqualTo("done");
        library.does(new EndLoan(2, true));
        assertThat(Stream.of(1, 2).map(student -> term.loan(student).key().state()))
                .containsExactly(LoanKey.State.LOST, LoanKey.State.RETURNED);
    }

    @Test
    void placeWithACombinationLockTriggersNoKeyReminders() {
        lend(1, 1, 0, 90);
        library.does(new HandOver(1, "", true));
        assertThat(resultOf(library.does(new EndLoan(1, true)))).isEqualTo("done");
        term.advance(DAY.multipliedBy(30));
        assertThat(term.loan(1).isOverdue(library.now())).isTrue();
        assertThat(term.count(Cause.KEY_REMINDED)).isZero();
    }

    @Test
    void accountWithALoanDoesNotExpire() {
        lend(1, 1, 0, 90);
        List<UserId> holder = List.of(new UserId(1));
        library.does(new AccountCommand.EndAccounts(holder, 1));
        for (int days : new int[] {80, 20}) {
            assertThat(library.state.user(holder.getFirst())).isPresent();
            term.advance(DAY.multipliedBy(days));
            library.does(new AccountCommand.ReviewAccounts(holder));
        }
        assertThat(library.state.user(holder.getFirst())).isEmpty();
    }
}
