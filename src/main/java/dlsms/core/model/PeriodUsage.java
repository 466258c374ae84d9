package dlsms.core.model;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One user's use of seats in a week, a month or a term. Only finished reservations are included.
 *
 * @param firstDay the first day of the period, in the time zone of the seats
 * @param unattributed stored usage without an area. It counts towards every area's quota until the week ends
 * @param buckets the usage with an area
 */
public record PeriodUsage(
        QuotaPeriod period, LocalDate firstDay, Amount unattributed, SortedMap<Bucket, Amount> buckets) {

    public PeriodUsage {
        buckets = Collections.unmodifiableSortedMap(new TreeMap<>(buckets));
    }

    /**
     * Where and on which weekday reservations began.
     *
     * @param weekday empty for stored usage without a weekday, which counts on every weekday
     */
    public record Bucket(Scope area, Optional<DayOfWeek> weekday) implements Comparable<Bucket> {

        private static final Comparator<Bucket> ORDER =
                Comparator.comparing(Bucket::area).thenComparingInt(Bucket::weekdayNumber);

        public static Bucket withoutWeekday(Scope area) {
            return new Bucket(area, Optional.empty());
        }

        /** Returns 1 for Monday to 7 for Sunday, or 0 if the weekday is unknown. */
        public int weekdayNumber() {
            return weekday.map(DayOfWeek::getValue).orElse(0);
        }

        @Override
        public int compareTo(Bucket other) {
            return ORDER.compare(this, other);
        }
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

    public static PeriodUsage of(Bucket bucket, QuotaPeriod period, LocalDate first, Amount amount) {
        var buckets = new TreeMap<Bucket, Amount>();
        buckets.put(bucket, amount);
        return new PeriodUsage(period, first, Amount.NONE, buckets);
    }

    public PeriodUsage plus(PeriodUsage other) {
        var all = new TreeMap<>(buckets);
        other.buckets.forEach((bucket, amount) -> all.merge(bucket, amount, Amount::plus));
        return new PeriodUsage(period, firstDay, unattributed.plus(other.unattributed), all);
    }
}
