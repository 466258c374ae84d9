package dlsms.core.rules.loans;

import static dlsms.core.rules.LendingFixture.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks an import that deletes a loan whose key was issued after the file had been compared. */
class LoanImportTest {

    @Test
    void loanWhoseKeyIsOutIsNotDeleted() {
        Library library = Library.openAt(Level.NEWEST);

        assertThat(resultOf(deleteLoanWithKey(library))).isEqualTo("KEY_STILL_OUT");
        assertThat(library.state.loans().loans()).hasSize(1);
    }

    @Test
    void previousReleasesRuleAppliesDuringAnUpgrade() {
        Library library = Library.openAt(Level.SIX);

        assertThat(deleteLoanWithKey(library)).isInstanceOf(Outcome.Imported.class);
        assertThat(library.state.loans().loans()).isEmpty();
    }

    private static Outcome deleteLoanWithKey(Library library) {
        LocalDate today = LocalDate.ofInstant(library.now(), ZoneOffset.UTC);
        library.does(
                new LoanCommand.AddLoanPlaces("Main", "Basement", LoanPlace.Kind.LOCKER, List.of("L1"), List.of()));
        library.does(new LoanCommand.Lend(1, new UserId(1), new RuleTerms.Days(today, today.plusDays(60)), 0, false));
        library.does(new LoanCommand.HandOver(1, "K1", false));
        LoanPlace place = library.state.loans().place(1).orElseThrow();
        return library.does(new ImportLoans(List.of(new ImportLoans.Item(place, List.of(), List.of(1)))));
    }
}
