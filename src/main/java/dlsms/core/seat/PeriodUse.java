package dlsms.core.seat;

import java.time.LocalDate;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The use of seats by one user in a week, a month or a term, without reservations that are not over.
 *
 * @param first the day on which the period begins where the seats stand
 * @param somewhere what was counted below level 2: nobody knows where, so it counts everywhere until the week is over
 * @param areas what was counted since then, by area
 */
public record PeriodUse(LimitPeriod period, LocalDate first, Amount somewhere, SortedMap<Scope, Amount> areas) {

    public PeriodUse {
        areas = Collections.unmodifiableSortedMap(new TreeMap<>(areas));
    }

    /** Of several reservations together. */
    public record Amount(int minutes, int reservations) {

        public static final Amount NONE = new Amount(0, 0);

        public Amount plus(Amount other) {
            return new Amount(minutes + other.minutes, reservations + other.reservations);
        }

        /** The same, where the reservation goes on at another seat, and counts when it is over there. */
        public Amount goingOn() {
            return new Amount(minutes, 0);
        }
    }

    public static PeriodUse somewhere(LocalDate monday, Amount amount) {
        return new PeriodUse(LimitPeriod.WEEK, monday, amount, new TreeMap<>());
    }

    public static PeriodUse at(Scope area, LimitPeriod period, LocalDate first, Amount amount) {
        var areas = new TreeMap<Scope, Amount>();
        areas.put(area, amount);
        return new PeriodUse(period, first, Amount.NONE, areas);
    }

    public PeriodUse plus(PeriodUse other) {
        var all = new TreeMap<>(areas);
        other.areas.forEach((area, amount) -> all.merge(area, amount, Amount::plus));
        return new PeriodUse(period, first, somewhere.plus(other.somewhere), all);
    }
}
