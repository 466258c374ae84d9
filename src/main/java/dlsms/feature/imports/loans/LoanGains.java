package dlsms.feature.imports.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.loans.LoanTable.PlaceChange;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides who is notified of the days that an import gives them. Most holders know their loans from the old system.
 * Only those are notified who would otherwise believe that their loan is over, or ends earlier.
 */
final class LoanGains {

    private final StoredLoans.StateCopy snapshot;
    private final Map<Integer, Loan> loansByNumber;
    private final Set<UserId> notifiedOfEnd;
    private final Set<UserId> losingDays = new HashSet<>();

    private LoanGains(StoredLoans.StateCopy snapshot, Set<UserId> notifiedOfEnd) {
        this.snapshot = snapshot;
        this.loansByNumber = snapshot.loans().stream().collect(Collectors.toMap(Loan::number, Function.identity()));
        this.notifiedOfEnd = notifiedOfEnd;
    }

    /**
     * Marks the rows whose holders are notified.
     *
     * @param notifiedOfEnd the users whose latest notice about some place says that their loan ends, or has ended
     */
    static void markRows(
            StoredLoans.StateCopy snapshot,
            List<PlaceChange> changes,
            boolean removeMissing,
            Set<UserId> notifiedOfEnd) {
        var gains = new LoanGains(snapshot, notifiedOfEnd);
        changes.forEach(change -> gains.findLosses(change, removeMissing));
        for (PlaceChange change : changes) {
            LocalDate today = snapshot.localDate(change.after(), snapshot.now());
            change.loans().replaceAll(row -> gains.needsNotice(row, today) ? row.withNotice() : row);
        }
    }

    private void findLosses(PlaceChange change, boolean removeMissing) {
        if (removeMissing) {
            change.missing().forEach(number -> addLoss(loansByNumber.get(number)));
        }
        change.loans().stream()
                .filter(row -> row.loan() != 0 && row.days().last().isBefore(storedLastDay(row)))
                .forEach(row -> addLoss(loansByNumber.get(row.loan())));
    }

    private void addLoss(Loan loan) {
        if (!loan.isOver(snapshot.now())) {
            losingDays.add(loan.user());
        }
    }

    private boolean needsNotice(ImportLoans.Row row, LocalDate today) {
        if (row.days().last().isBefore(today)) {
            return false;
        }
        return row.loan() == 0
                ? notifiedOfEnd.contains(row.user()) || losingDays.contains(row.user())
                : notifiedOfEnd.contains(row.user()) && row.days().last().isAfter(storedLastDay(row));
    }

    private LocalDate storedLastDay(ImportLoans.Row row) {
        return loansByNumber.get(row.loan()).term().days().last();
    }
}
