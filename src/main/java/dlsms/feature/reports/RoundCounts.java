package dlsms.feature.reports;

import dlsms.core.model.DayTotals;
import dlsms.core.model.value.Figure;
import java.util.List;

/**
 * What staff saw on the rounds of one area. A seat counts once for each round.
 *
 * @param empty the checked-in seats where nobody sat
 * @param unreserved the free seats where somebody sat
 */
public record RoundCounts(String area, int rounds, int seats, int checkedIn, int empty, int unreserved) {

    /** Adds up the totals of one area. */
    static RoundCounts of(String area, List<DayTotals> totals) {
        return new RoundCounts(
                area,
                sum(totals, Figure.ROUNDS),
                sum(totals, Figure.ROUND_SEATS),
                sum(totals, Figure.ROUND_CHECKED_IN),
                sum(totals, Figure.ROUND_EMPTY),
                sum(totals, Figure.ROUND_UNRESERVED));
    }

    private static int sum(List<DayTotals> totals, Figure figure) {
        return totals.stream().mapToInt(day -> day.sum(figure)).sum();
    }

    /** Returns the seats where somebody sat, with or without a reservation. */
    int occupied() {
        return checkedIn - empty + unreserved;
    }
}
