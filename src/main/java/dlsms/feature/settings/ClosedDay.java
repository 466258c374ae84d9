package dlsms.feature.settings;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A day on which a place is closed, or has shorter special hours, and which a change of special days would replace.
 *
 * @param open empty if the place is closed all day
 * @param isRegular whether the place is closed on that weekday, rather than for a special day
 * @param isKept whether the day stays as it is
 */
public record ClosedDay(LocalDate date, List<OpenSpan> open, String reason, boolean isRegular, boolean isKept) {

    /** Why a day has its hours: a special day, or else the week, in which it is open or closed. */
    private record Cause(Optional<SpecialDay> special, boolean isClosed) {

        static Cause of(Calendar calendar, LocalDate date) {
            return new Cause(calendar.specialDay(date), calendar.openSpans(date).isEmpty());
        }
    }

    /**
     * Returns the closed days of a period. It keeps them, except those that it is evidently meant to change.
     *
     * @param period its place must be resolved
     */
    public static List<ClosedDay> of(Calendars calendars, SpecialDays period) {
        Hours own = calendars.ownHours(period.scope());
        Calendar calendar = calendars.at(period.scope());
        Calendar reverted = calendars
                .withoutSpecialDays(period.scope(), period.usualAgain())
                .at(period.scope());
        List<LocalDate> dates = period.dates().stream()
                .filter(date -> !period.usualAgain().contains(date)
                        || own.specialDay(date).isPresent())
                .toList();
        Map<Cause, Long> dayCounts =
                dates.stream().collect(Collectors.groupingBy(date -> Cause.of(calendar, date), Collectors.counting()));
        List<ClosedDay> closedDays = new ArrayList<>();
        for (LocalDate date : dates) {
            Cause cause = Cause.of(calendar, date);
            List<OpenSpan> open = calendar.openSpans(date);
            List<OpenSpan> requested = period.usualAgain().contains(date)
                    ? reverted.openSpans(date)
                    : period.special().get(date).open();
            boolean opensLonger = !OpenSpan.covers(open, requested);
            if (cause.isClosed
                    ? opensLonger || own.specialDay(date).isPresent()
                    : opensLonger && cause.special.isPresent()) {
                boolean isFirst = cause.equals(Cause.of(calendar, period.dates().first()));
                String reason = cause.special.map(SpecialDay::reason).orElse("");
                closedDays.add(new ClosedDay(
                        date, open, reason, cause.special.isEmpty(), !isSubject(cause, isFirst, dayCounts)));
            }
        }
        return closedDays;
    }

    /**
     * Returns whether the days with this cause are what staff are changing. Special hours are if they are the commonest
     * among the open days. A closure is only if the period begins with it and is closed throughout.
     */
    private static boolean isSubject(Cause cause, boolean isFirst, Map<Cause, Long> dayCounts) {
        long count = dayCounts.get(cause);
        boolean isCommonest = dayCounts.entrySet().stream()
                .filter(other -> other.getKey().isClosed == cause.isClosed)
                .allMatch(other -> other.getKey().equals(cause) || other.getValue() < count);
        return cause.isClosed
                ? isFirst && isCommonest && dayCounts.keySet().stream().allMatch(Cause::isClosed)
                : isCommonest;
    }

    ClosedDay withKept(boolean kept) {
        return new ClosedDay(date, open, reason, isRegular, kept);
    }
}
