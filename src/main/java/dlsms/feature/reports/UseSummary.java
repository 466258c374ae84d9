package dlsms.feature.reports;

import dlsms.core.model.value.Figure;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Optional;

/**
 * The key figures of a branch for a range of days, as needed for an annual report.
 *
 * @param openMinutes the elapsed open minutes of all seats together
 * @param lentMinutes the elapsed minutes within opening hours in which seats were lent and thus not open
 * @param peakSeats the highest number of seats in use simultaneously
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

    static UseSummary of(BranchReport report, LocalDate first, LocalDate last) {
        Collection<SeatMinutes> days =
                report.days().subMap(first, last.plusDays(1)).values();
        var period = report.slot(first, last);
        return new UseSummary(
                first,
                last,
                (int) days.stream()
                        .filter(day -> day.pastOpen() + day.pastLent() > 0)
                        .count(),
                days.stream().mapToLong(SeatMinutes::pastOpen).sum(),
                days.stream().mapToLong(SeatMinutes::pastLent).sum(),
                days.stream().mapToLong(SeatMinutes::used).sum(),
                report.inUse()
                        .peak(period)
                        .map(ConcurrentSeatCounter.Peak::seatCount)
                        .orElse(0),
                report.count(Figure.RESERVATIONS, first, last),
                report.count(Figure.USED, first, last),
                report.count(Figure.NO_SHOWS, first, last),
                report.count(Figure.CANCELLED, first, last));
    }

    /**
     * Returns the seats in use as a percentage of the seats provided, to one decimal, or empty if no seat was open. ISO
     * 11620 measures this rate by sampling, whereas this method averages it over all open minutes. Only days before
     * the upgrade to release 2.0 can have more used than open minutes.
     */
    public Optional<Double> occupancyPercent() {
        return openMinutes == 0
                ? Optional.empty()
                : Optional.of(Math.round(1_000.0 * Math.min(usedMinutes, openMinutes) / openMinutes) / 10.0);
    }
}
