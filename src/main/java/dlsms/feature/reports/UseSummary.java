package dlsms.feature.reports;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.value.Figure;
import dlsms.core.seat.value.Slot;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Optional;

/**
 * The figures of a yearly report for some days, over all areas of a branch.
 *
 * @param openMinutes of all seats together, until now
 * @param lentMinutes are the minutes of the opening hours until now that are not open because seats were lent
 * @param peakSeats the greatest number of seats that were in use at the same time
 */
public record UseSummary(
        LocalDate first,
        LocalDate last,
        int openDays,
        long openMinutes,
        long lentMinutes,
        long usedMinutes,
        int peakSeats,
        int reservations,
        int used,
        int noShows,
        int cancelled) {

    static UseSummary of(BranchReport report, Calendar calendar, LocalDate first, LocalDate last) {
        Collection<SeatMinutes> days =
                report.days().subMap(first, last.plusDays(1)).values();
        var when = new Slot(calendar.begin(first), calendar.begin(last.plusDays(1)));
        return new UseSummary(
                first,
                last,
                (int) days.stream()
                        .filter(day -> day.pastOpen() + day.pastLent() > 0)
                        .count(),
                days.stream().mapToLong(SeatMinutes::pastOpen).sum(),
                days.stream().mapToLong(SeatMinutes::pastLent).sum(),
                days.stream().mapToLong(SeatMinutes::used).sum(),
                report.inUse().peak(when).map(SeatCounts.Peak::seats).orElse(0),
                report.count(Figure.RESERVATIONS, first, last),
                report.count(Figure.USED, first, last),
                report.count(Figure.NO_SHOWS, first, last),
                report.count(Figure.CANCELLED, first, last));
    }

    /**
     * Returns the seats in use as a percentage of the seats provided, to one decimal. ISO 11620 takes samples of this
     * rate; here it is the mean over all open minutes. It is absent if no seat was open.
     */
    public Optional<Double> occupancyPercent() {
        return openMinutes == 0
                ? Optional.empty()
                : Optional.of(Math.round(1_000.0 * usedMinutes / openMinutes) / 10.0);
    }
}
