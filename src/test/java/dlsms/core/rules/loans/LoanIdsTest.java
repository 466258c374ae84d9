package dlsms.core.rules.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Application;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Policy;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.Library;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the id of a deleted loan, place or application never comes to mean another one. */
class LoanIdsTest {

    @Test
    void idOfADeletedLoanIsNotReusedAfterARestart() {
        Library library = withOneLoan(Level.NEWEST);
        deleteFirstLoan(library);

        Library restarted = library.restarted(Policy.DEFAULT);

        assertThat(lend(restarted)).isEqualTo(2);
    }

    @Test
    void idOfALoanFromBeforeTheUpgradeIsNotReused() {
        Library library = withOneLoan(Level.SIX);
        library.does(new LibraryCommand.RaiseLevel(Level.NEWEST, 0));
        deleteFirstLoan(library);

        assertThat(lend(library)).isEqualTo(2);
    }

    @Test
    void previousLevelReusesTheHighestId() {
        Library library = withOneLoan(Level.SIX);
        deleteFirstLoan(library);

        assertThat(lend(library)).isEqualTo(1);
    }

    @Test
    void idOfARemovedPlaceIsNotReused() {
        Library library = Library.openAt(Level.NEWEST);
        addLocker(library);
        library.does(new LoanCommand.RemoveLoanPlace(1));

        addLocker(library);

        assertThat(library.state.loans().places()).extracting(LoanPlace::number).containsExactly(2);
    }

    @Test
    void idOfAWithdrawnApplicationIsNotReused() {
        var lending = new LendingFixture();
        lending.announce(1, 2);
        lending.apply(1, 1);
        lending.by(1, new AllocationCommand.Withdraw(1));

        lending.apply(2, 1);

        assertThat(lending.book().applications())
                .extracting(Application::number)
                .containsExactly(2);
    }

    private static Library withOneLoan(Level level) {
        Library library = Library.openAt(level);
        addLocker(library);
        lend(library);
        return library;
    }

    private static void addLocker(Library library) {
        library.does(
                new LoanCommand.AddLoanPlaces("Main", "Basement", LoanPlace.Kind.LOCKER, List.of("L1"), List.of()));
    }

    /** Returns the id of the new loan. */
    private static int lend(Library library) {
        LocalDate today = LocalDate.ofInstant(library.now(), ZoneOffset.UTC);
        library.does(new LoanCommand.Lend(1, new UserId(1), new RuleTerms.Days(today, today.plusDays(60)), 0, false));
        Loan loan = library.state.loans().loans().getLast();
        return loan.number();
    }

    private static void deleteFirstLoan(Library library) {
        LoanPlace place = library.state.loans().place(1).orElseThrow();
        library.does(new ImportLoans(List.of(new ImportLoans.Item(place, List.of(), List.of(1)))));
        assertThat(library.state.loans().loans()).isEmpty();
    }
}
