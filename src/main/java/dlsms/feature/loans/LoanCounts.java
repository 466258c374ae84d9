package dlsms.feature.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.state.LoanBook;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A branch's point-in-time counts for one kind of loan place. */
public record LoanCounts(LoanPlace.Kind kind, int placeCount, int lentCount, int outOfOrderCount, int overdueKeyCount) {

    /** Returns the counts for each kind of loan place that the branch has. */
    public static List<LoanCounts> of(LoanBook book, String branch, Instant now) {
        Map<LoanPlace.Kind, LoanCounts> byKind = new EnumMap<>(LoanPlace.Kind.class);
        book.places().stream()
                .filter(place -> place.branch().equals(branch))
                .forEach(place -> byKind.merge(
                        place.kind(), of(place, book.loansAt(place.number()).toList(), now), LoanCounts::plus));
        return List.copyOf(byKind.values());
    }

    private static LoanCounts of(LoanPlace place, List<Loan> loans, Instant now) {
        boolean isLent = loans.stream()
                .anyMatch(loan -> !loan.isOver(now) && loan.term().slot().contains(now));
        long overdueCount = loans.stream().filter(loan -> loan.isOverdue(now)).count();
        return new LoanCounts(place.kind(), 1, isLent ? 1 : 0, place.outOfOrder() ? 1 : 0, (int) overdueCount);
    }

    private LoanCounts plus(LoanCounts other) {
        return new LoanCounts(
                kind,
                placeCount + other.placeCount,
                lentCount + other.lentCount,
                outOfOrderCount + other.outOfOrderCount,
                overdueKeyCount + other.overdueKeyCount);
    }
}
