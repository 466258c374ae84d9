package dlsms.feature.imports.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.loans.LoanTable.PlaceChange;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which holders are notified when an import adds or extends their loans. Most holders already know their loans
 * from the old system, so a holder is notified only if they would otherwise expect to have fewer days.
 */
final class LoanGains {

    private final StoredLoans.StateCopy snapshot;
    private final Map<Integer, Loan> loansByNumber;
    private final Set<UserId> notifiedOfEnd;
    private final Map<UserId, Set<Integer>> lostPlacesByHolder = new HashMap<>();

    private LoanGains(StoredLoans.StateCopy snapshot, Set<UserId> notifiedOfEnd) {
        this.snapshot = snapshot;
        this.loansByNumber = snapshot.loans().stream().collect(Collectors.toMap(Loan::number, Function.identity()));
        this.notifiedOfEnd = notifiedOfEnd;
    }

    /**
     * Sets {@link ImportLoans.Row#notifiesHolder} on the rows that need a notice.
     *
     * @param notifiedOfEnd the users who were last told that one of their loans ends, or has ended
     */
    static void markRows(
            StoredLoans.StateCopy snapshot,
            List<PlaceChange> changes,
            boolean removeMissing,
            Set<UserId> notifiedOfEnd) {
        var gains = new LoanGains(snapshot, notifiedOfEnd);
        changes.forEach(change -> gains.findLosses(change, removeMissing));
        for (PlaceChange change : changes) {
            change.loans().replaceAll(row -> gains.needsNotice(change.after(), row) ? row.withNotice() : row);
        }
    }

    private void findLosses(PlaceChange change, boolean removeMissing) {
        if (removeMissing) {
            change.missing().forEach(number -> addLoss(loansByNumber.get(number)));
        }
        for (ImportLoans.Row row : change.loans()) {
            Loan.Term term = row.toTerm(snapshot.calendar(change.after()));
            storedLoan(row)
                    .filter(loan -> term.lacksDaysOf(loan.term(), snapshot.now()))
                    .ifPresent(this::addLoss);
        }
    }

    private void addLoss(Loan loan) {
        if (!loan.isOver(snapshot.now())) {
            lostPlacesByHolder
                    .computeIfAbsent(loan.user(), _ -> new HashSet<>())
                    .add(loan.place());
        }
    }

    private boolean needsNotice(LoanPlace place, ImportLoans.Row row) {
        Optional<Loan> stored = storedLoan(row);
        LocalDate last = row.days().last();
        if (last.isBefore(today(place))) {
            return false;
        }
        boolean endsLater =
                stored.stream().allMatch(loan -> last.isAfter(loan.term().days().last()));
        // Extending a loan and deleting another at the same place can be a merge of the two, which needs no notice.
        boolean isReplacement = lostPlacesByHolder.getOrDefault(row.user(), Set.of()).stream()
                .anyMatch(lost -> stored.isEmpty() || lost != place.number());
        boolean wasOver = stored.filter(loan -> loan.isOver(snapshot.now())).isPresent();
        boolean startsEarlier = stored.map(loan -> loan.term().days().first())
                .filter(first ->
                        first.isAfter(today(place)) && row.days().first().isBefore(first))
                .isPresent();
        return startsEarlier || endsLater && (isReplacement || wasOver || notifiedOfEnd.contains(row.user()));
    }

    private Optional<Loan> storedLoan(ImportLoans.Row row) {
        return Optional.ofNullable(loansByNumber.get(row.loan()));
    }

    private LocalDate today(LoanPlace place) {
        return snapshot.localDate(place, snapshot.now());
    }
}
