package dlsms.core.rules.eligibility;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Actor;
import dlsms.core.model.QuotaPeriod;
import dlsms.core.model.Seat;
import dlsms.core.model.TimeQuota;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingAttempt;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Tells users how much of their quotas of time is left, counted as for a reservation. */
public final class TimeQuotas {

    private TimeQuotas() {}

    /** Returns the quotas that a reservation of the seat from now on would count towards, shortest period first. */
    public static List<TimeQuota> allAt(LibraryState state, User user, Seat seat, Instant now) {
        var request = new SeatRequest(BookingPath.RESERVE, user.id(), new Slot(now, now.plusSeconds(1)));
        BookingAttempt attempt = BookingAttempt.of(new RuleContext(state, Actor.of(user), now), seat, request);
        Calendar calendar = attempt.calendar();
        return Stream.concat(
                        Stream.of(QuotaWindow.ofDay(calendar, calendar.day(now))),
                        QuotaPeriod.ALL.stream().map(kind -> QuotaWindow.of(kind, calendar, attempt.rules(), now)))
                .filter(window -> attempt.rules().has(window.minutesRule()))
                .map(window -> of(attempt, window))
                .toList();
    }

    private static TimeQuota of(BookingAttempt attempt, QuotaWindow window) {
        int minutesMax = attempt.rules().get(window.minutesRule());
        long microsLeft = Micros.ofMinutes(minutesMax) - QuotaUsage.microsWithoutRequest(attempt, window);
        return new TimeQuota(window.minutesRule(), minutesMax, (int) (Math.max(0, microsLeft) / Micros.ofMinutes(1)));
    }
}
