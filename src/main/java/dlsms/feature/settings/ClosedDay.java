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
import java.util.Optional;

/**
 * A day on which a place is closed, or has shorter special hours, and which a change of special days would replace.
 *
 * @param open empty if the place is closed all day
 * @param isRegular whether the place is closed on that weekday, rather than for a special day
 * @param isKept whether the day stays as it is
 */
public record ClosedDay(LocalDate date, List<OpenSpan> open, String reason, boolean isRegular, boolean isKept) {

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
        List<ClosedDay> closedDays = new ArrayList<>();
        boolean hasOtherDays = false;
        for (LocalDate date : period.dates()) {
            boolean isRemoved = period.usualAgain().contains(date);
            boolean isStored = own.specialDay(date).isPresent();
            Optional<SpecialDay> special = calendar.specialDay(date);
            List<OpenSpan> open = calendar.openSpans(date);
            List<OpenSpan> requested = isRemoved
                    ? reverted.openSpans(date)
                    : period.special().get(date).open();
            boolean opensLonger = !OpenSpan.covers(open, requested);
            if (open.isEmpty() ? opensLonger || isStored : opensLonger && special.isPresent()) {
                String reason = special.map(SpecialDay::reason).orElse("");
                closedDays.add(new ClosedDay(date, open, reason, special.isEmpty(), true));
            } else if (!isRemoved || isStored) {
                hasOtherDays = true;
            }
        }
        return hasOtherDays || !isOneClosure(period, closedDays)
                ? closedDays
                : closedDays.stream()
                        .map(day -> day.withKept(!day.hasSameCause(closedDays.getFirst())))
                        .toList();
    }

    /** Returns whether the days begin and end with the same closure, and nothing between them is open for longer. */
    private static boolean isOneClosure(SpecialDays period, List<ClosedDay> days) {
        if (days.isEmpty()) {
            return false;
        }
        ClosedDay first = days.getFirst();
        return first.date.equals(period.dates().first())
                && first.hasSameCause(days.getLast())
                && days.stream().allMatch(day -> OpenSpan.covers(first.open, day.open));
    }

    private boolean hasSameCause(ClosedDay other) {
        return isRegular == other.isRegular && reason.equals(other.reason) && open.equals(other.open);
    }

    ClosedDay withKept(boolean kept) {
        return new ClosedDay(date, open, reason, isRegular, kept);
    }
}
