package dlsms.core.rules.loans;

import static dlsms.core.rules.LendingFixture.DAY;
import static dlsms.core.rules.LendingFixture.SEAT_PLACE;
import static dlsms.core.rules.LendingFixture.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Loan;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatReport;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand.Lend;
import dlsms.core.model.command.LoanCommand.RecordUse;
import dlsms.core.model.command.LoanCommand.ReportOccupied;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LendingFixture;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what the holder of a lent seat can do there. Student 1 has loan 1, of seat 1, for 60 days from today. */
class LentSeatUseTest {

    private static final UserId HOLDER = new UserId(1);

    private final LendingFixture term = new LendingFixture();
    private final Library library = term.library;

    @BeforeEach
    void lendTheSeat() {
        library.does(new Lend(SEAT_PLACE, HOLDER, term.days(0, 60), 0, false));
    }

    @Test
    void onlyTheFirstUseOfADayIsRecorded() {
        Instant first = library.now();
        term.by(1, new RecordUse(1));
        term.advance(Duration.ofHours(1));
        assertThat(resultOf(term.by(1, new RecordUse(1)))).isEqualTo("done");
        assertThat(loan().lastUse()).contains(first);
        assertThat(term.count(Cause.LOAN_USED)).isEqualTo(1);

        term.advance(DAY);
        term.by(1, new RecordUse(1));

        assertThat(loan().lastUse()).contains(library.now());
    }

    @Test
    void seatIsUnusedTwoWeeksAfterTheLoansStartOrItsLastUse() {
        term.advance(DAY.multipliedBy(13));
        assertThat(loan().isUnused(library.now())).isFalse();
        term.advance(DAY);
        assertThat(loan().isUnused(library.now())).isTrue();

        term.by(1, new RecordUse(1));

        assertThat(loan().isUnused(library.now().plus(DAY.multipliedBy(13)))).isFalse();
        assertThat(loan().isUnused(library.now().plus(DAY.multipliedBy(14)))).isTrue();
        assertThat(loan().isUnused(loan().end())).isFalse();
    }

    @Test
    void onlyTheHolderUsesASeatAndOnlyDuringTheLoan() {
        library.does(new Lend(1, HOLDER, term.days(0, 60), 0, false));
        library.does(new Lend(SEAT_PLACE + 1, HOLDER, term.days(1, 60), 0, false));

        assertThat(resultOf(term.by(2, new ReportOccupied(1)))).isEqualTo("NOT_ALLOWED");
        assertThat(resultOf(term.by(1, new ReportOccupied(2)))).isEqualTo("NO_LENT_SEAT");
        assertThat(resultOf(term.by(1, new RecordUse(3)))).isEqualTo("NO_LENT_SEAT");
        assertThat(resultOf(term.by(1, new RecordUse(4)))).isEqualTo("LOAN_UNKNOWN");
        term.advance(DAY.multipliedBy(61));
        assertThat(resultOf(term.by(1, new ReportOccupied(1)))).isEqualTo("LOAN_OVER");
        assertThat(term.count(Cause.LOAN_USED) + term.count(Cause.SEAT_REPORTED))
                .isZero();
    }

    @Test
    void strangerIsReportedForAnHourWithinTheLimitOnReports() {
        term.by(1, new ReportOccupied(1));
        assertThat(report().map(SeatReport::kind)).contains(SeatProblem.Kind.OCCUPIED);
        assertThat(loan().lastUse()).contains(library.now());
        term.advance(Duration.ofHours(1));
        assertThat(report()).isEmpty();

        term.by(1, new ReportOccupied(1));
        assertThat(resultOf(term.by(1, new ReportOccupied(1)))).isEqualTo("done");
        assertThat(resultOf(term.by(1, new ReportOccupied(1)))).isEqualTo("TOO_MANY_REPORTS");
    }

    @Test
    void importThatCorrectsTheLoanKeepsItsLastUse() {
        term.by(1, new RecordUse(1));
        var row = new ImportLoans.Row(1, HOLDER, term.days(0, 90), 0, Optional.empty());

        library.does(new ImportLoans(
                List.of(new ImportLoans.Item(term.book().place(SEAT_PLACE).orElseThrow(), List.of(row), List.of()))));

        assertThat(loan().term().days()).isEqualTo(row.days());
        assertThat(loan().lastUse()).isPresent();
    }

    @Test
    void lastUseGoesWithTheHoldersNameAndWithAnErasure() {
        term.by(1, new RecordUse(1));
        assertThat(loan().withoutUser().lastUse()).isEmpty();

        library.does(new LibraryCommand.EraseUser(HOLDER));

        assertThat(loan().lastUse()).isEmpty();
        assertThat(loan().isOver(library.now())).isTrue();
    }

    private Loan loan() {
        return term.book().loan(1).orElseThrow();
    }

    private Optional<SeatReport> report() {
        return library.state.seat(new SeatId(1)).orElseThrow().details().report();
    }
}
