package dlsms.feature.reports;

import dlsms.core.hours.LocalDays;
import dlsms.core.model.DayTotals;
import dlsms.core.model.ReservationFigures;
import dlsms.core.model.UnmetRequest;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.Slot;
import dlsms.feature.reports.BranchReport.Hour;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The requests that got no seat in one area.
 *
 * @param area empty for the requests that any of several areas could have served
 * @param peak the most requests for the same time
 * @param additionalSeats the fewest further seats that would have served nine in ten of the requests
 * @param requestsByHour counts a request in each hour that it covers, even in part
 */
public record UnmetDemand(
        String area, int requests, int peak, int additionalSeats, SortedMap<Hour, Integer> requestsByHour) {

    /** Adds up the totals of one area. */
    static UnmetDemand of(String area, List<DayTotals> totals, LocalDays days) {
        List<Slot> periods = new ArrayList<>();
        totals.forEach(each -> each.addTo((day, figure, key, amount) -> {
            if (figure == Figure.UNMET_REQUESTS) {
                periods.addAll(Collections.nCopies((int) amount, new UnmetRequest(day, key).period(days)));
            }
        }));
        SortedMap<Hour, Integer> requestsByHour = new TreeMap<>();
        periods.forEach(period -> ReservationFigures.forEachHour(
                days,
                period,
                (local, _) -> requestsByHour.merge(new Hour(local.getDayOfWeek(), local.getHour()), 1, Integer::sum)));
        List<Integer> servedBySeat = assignSeats(periods);
        int seatCount = 0;
        for (long served = 0; served * 10 < periods.size() * 9L; seatCount++) {
            served += servedBySeat.get(seatCount);
        }
        return new UnmetDemand(area, periods.size(), servedBySeat.size(), seatCount, requestsByHour);
    }

    /**
     * Gives each request, in the order of their starts, the first imaginary seat that is free, and returns how many
     * requests each seat serves. The first n seats serve the same requests as if there were no others, and a seat is
     * added only while all others are taken.
     */
    private static List<Integer> assignSeats(List<Slot> periods) {
        List<Instant> takenUntil = new ArrayList<>();
        List<Integer> servedBySeat = new ArrayList<>();
        for (Slot period : periods.stream().sorted(Slot.ORDER).toList()) {
            int seat = 0;
            while (seat < takenUntil.size() && takenUntil.get(seat).isAfter(period.start())) {
                seat += 1;
            }
            if (seat == takenUntil.size()) {
                takenUntil.add(period.end());
                servedBySeat.add(1);
            } else {
                takenUntil.set(seat, period.end());
                servedBySeat.set(seat, servedBySeat.get(seat) + 1);
            }
        }
        return servedBySeat;
    }
}
