package dlsms.core.model;

import java.time.LocalDate;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One user's use of seats in a week, a month or a term. Only finished reservations are included.
 *
 * @param firstDay the first day of the period, in the time zone of the seats
 * @param unattributed the usage that was recorded before level 2, when usage was stored without an area. It counts
 *     towards every area's quota until the week ends
 * @param areas the usage recorded from level 2 on, by area
 */
public record PeriodUsage(QuotaPeriod period, LocalDate firstDay, Amount unattributed, SortedMap<Scope, Amount> areas) {

    public PeriodUsage {
        areas = Collections.unmodifiableSortedMap(new TreeMap<>(areas));
    }

    /** The total duration and count of a set of reservations. */
    public record Amount(int minutes, int reservations) {

        public static final Amount NONE = new Amount(0, 0);

        public Amount plus(Amount other) {
            return new Amount(minutes + other.minutes, reservations + other.reservations);
        }
    }

    public static PeriodUsage unattributed(LocalDate monday, Amount amount) {
        return new PeriodUsage(QuotaPeriod.WEEK, monday, amount, new TreeMap<>());
    }

    public static PeriodUsage inArea(Scope area, QuotaPeriod period, LocalDate first, Amount amount) {
        var areas = new TreeMap<Scope, Amount>();
        areas.put(area, amount);
        return new PeriodUsage(period, first, Amount.NONE, areas);
    }

    public PeriodUsage plus(PeriodUsage other) {
        var all = new TreeMap<>(areas);
        other.areas.forEach((area, amount) -> all.merge(area, amount, Amount::plus));
        return new PeriodUsage(period, firstDay, unattributed.plus(other.unattributed), all);
    }
}
