package dlsms.core.rules;

import static dlsms.core.rules.Term.DAY;
import static dlsms.core.rules.Term.SEAT_PLACE;
import static dlsms.core.rules.Term.said;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.SpecialDay;
import dlsms.core.seat.Cause;
import dlsms.core.seat.LoanKey;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.LoanCommand.AddLoanPlaces;
import dlsms.core.seat.command.LoanCommand.EndLoan;
import dlsms.core.seat.command.LoanCommand.ExtendLoan;
import dlsms.core.seat.command.LoanCommand.HandOver;
import dlsms.core.seat.command.LoanCommand.Lend;
import dlsms.core.seat.command.LoanCommand.Remind;
import dlsms.core.seat.command.LoanCommand.RemoveLoanPlace;
import dlsms.core.seat.command.LoanCommand.TakeBack;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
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

    private final Term term = new Term();
    private final Library library = term.library;

    private String lend(int place, int student, int first, int last) {
        return said(library.does(new Lend(place, new UserId(student), term.days(first, last), 20, false)));
    }

    private String reserves(int day) {
        return said(library.reserve(2, 1, Library.hours(24 * day, 24 * day + 1)));
    }

    @Test
    void placeHasOneHolderAtATime() {
        assertThat(lend(1, 1, 0, 90)).isEqualTo("done");
        assertThat(lend(1, 2, 90, 100)).isEqualTo("PLACE_PROMISED");
        assertThat(lend(1, 2, 91, 100)).isEqualTo("done");
        assertThat(said(term.announce(1, 2))).isEqualTo("PLACE_PROMISED");
        term.announce(2);
        assertThat(lend(2, 3, 140, 160)).isEqualTo("PLACE_PROMISED");
        assertThat(lend(3, 3, -9, -1)).isEqualTo("LOAN_OVER");
        assertThat(said(library.does(new RemoveLoanPlace(2)))).isEqualTo("PLACE_IN_USE");
        assertThat(said(library.does(new RemoveLoanPlace(3)))).isEqualTo("done");
        assertThat(library.does(
                        new AddLoanPlaces("main", "basement", LoanPlace.Kind.LOCKER, List.of("l1", "L3"), List.of())))
                .isEqualTo(new Outcome.Imported(1, 0));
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
        var close = new SeatCommand.ChangeSeat(new SeatId(1), Library.closed(true), SeatCommand.WhenReserved.CANCEL);
        assertThat(said(library.does(close))).isEqualTo("SEAT_LENT");
        term.later(DAY.multipliedBy(10));
        assertThat(said(library.does(new ExtendLoan(1, Optional.empty())))).isEqualTo("PLACE_PROMISED");
        term.by(1, new EndLoan(1, false));
        assertThat(reserves(11)).isEqualTo("done");
        assertThat(library.state.seat(new SeatId(1)).orElseThrow().details().lent())
                .containsExactly(new Slot(Library.hour(40), library.now()));
    }

    @Test
    void loanCanBeExtendedOnlyOnceAndOnlyNearItsEnd() {
        lend(1, 1, 0, 90);
        var extend = new ExtendLoan(1, Optional.empty());
        assertThat(said(term.by(1, extend))).isEqualTo("EXTENSION_TOO_EARLY");
        term.later(DAY.multipliedBy(80));
        assertThat(term.count(Cause.LOAN_ENDS_SOON)).isEqualTo(1);
        assertThat(said(term.by(
                        1, new ExtendLoan(1, Optional.of(term.days(0, 31).last())))))
                .isEqualTo("EXTENSION_TOO_LONG");
        assertThat(said(term.by(1, extend))).isEqualTo("done");
        assertThat(term.loan(1).term().days().last()).isEqualTo(term.days(0, 30).last());
        assertThat(said(library.does(extend))).isEqualTo("NO_EXTENSION");
        term.later(DAY.multipliedBy(20));
        assertThat(term.count(Cause.LOAN_ENDS_SOON)).isEqualTo(2);
    }

    @Test
    void holderKeepsTheKeyForTheirNextLoanOfThePlace() {
        lend(1, 1, 0, 30);
        library.does(new HandOver(1, "K1", false));
        lend(1, 1, 31, 90);

        term.later(DAY.multipliedBy(45));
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
        assertThat(said(library.does(new HandOver(2, "K1", false)))).isEqualTo("KEY_STILL_OUT");

        term.later(DAY.multipliedBy(10));
        assertThat(term.book().loan(1).orElseThrow().isOverdue(library.now())).isTrue();
        assertThat(said(library.does(new HandOver(2, "K1", false)))).isEqualTo("done");
        assertThat(term.book().loan(1).orElseThrow().isOverdue(library.now())).isFalse();
    }

    @Test
    void overdueLoanCanBeExtendedUntilItsLatestDay() {
        for (int number = 1; number <= 2; number++) {
            lend(number, number, 0, 9);
            library.does(new HandOver(number, "K", false));
        }
        term.later(DAY.multipliedBy(15));
        assertThat(said(term.by(1, new ExtendLoan(1, Optional.empty())))).isEqualTo("done");
        assertThat(term.loan(1).isOverdue(library.now())).isFalse();
        assertThat(term.loan(1).key().reminded()).isEmpty();

        term.later(DAY.multipliedBy(20));
        assertThat(said(term.by(2, new ExtendLoan(2, Optional.empty())))).isEqualTo("LOAN_OVER");
    }

    @Test
    void overdueReminderWaitsUntilTheLibraryOpens() {
        lend(1, 1, 0, 9);
        library.does(new HandOver(1, "K1", false));
        var closed = new TreeMap<LocalDate, SpecialDay>();
        RuleTerms.Days holidays = term.days(10, 20);
        holidays.first().datesUntil(holidays.last()).forEach(day -> closed.put(day, new SpecialDay(List.of(), "")));
        library.does(new SeatCommand.SetOpeningHours(Scope.ALL, Optional.empty(), closed, new TreeSet<>(), false));

        term.later(DAY.multipliedBy(19));
        assertThat(term.count(Cause.KEY_REMINDED)).isZero();
        term.later(DAY);
        assertThat(term.count(Cause.KEY_REMINDED)).isEqualTo(1);
    }

    @Test
    void overdueKeyCausesThreeRemindersAndBlocksTheNextHandover() {
        lend(1, 1, 0, 9);
        lend(1, 2, 10, 90);
        library.does(new HandOver(1, "K1", false));
        assertThat(said(term.by(1, new EndLoan(1, false)))).isEqualTo("KEY_STILL_OUT");
        assertThat(said(term.by(1, new EndLoan(1, true)))).isEqualTo("NOT_ALLOWED");
        assertThat(said(library.does(new Remind(1)))).isEqualTo("NO_REMINDER_DUE");
        IntStream.range(0, 50).forEach(day -> term.later(DAY));
        assertThat(term.count(Cause.KEY_REMINDED)).isEqualTo(3);
        assertThat(said(library.does(new Remind(1)))).isEqualTo("done");
        assertThat(said(library.does(new Remind(1)))).isEqualTo("NO_REMINDER_DUE");
        assertThat(said(library.does(new HandOver(2, "K1", false)))).isEqualTo("KEY_STILL_OUT");
        library.does(new TakeBack(1, true));
        assertThat(said(library.does(new HandOver(2, "K2", false)))).isEqualTo("done");
        library.does(new EndLoan(2, true));
        assertThat(Stream.of(1, 2).map(student -> term.loan(student).key().state()))
                .containsExactly(LoanKey.State.LOST, LoanKey.State.RETURNED);
    }

    @Test
    void placeWithACombinationLockTriggersNoKeyReminders() {
        lend(1, 1, 0, 90);
        library.does(new HandOver(1, "", true));
        assertThat(said(library.does(new EndLoan(1, true)))).isEqualTo("done");
        term.later(DAY.multipliedBy(30));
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
            term.later(DAY.multipliedBy(days));
            library.does(new AccountCommand.ReviewAccounts(holder));
        }
        assertThat(library.state.user(holder.getFirst())).isEmpty();
    }
}
