package dlsms.feature.settings;

import dlsms.core.hours.Hours;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.command.SpecialDays;
import dlsms.core.model.state.Calendars;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A day on which a place is closed, and which a change of special days would replace.
 *
 * @param isRegular whether the place is closed on that weekday, rather than for a special day
 * @param isKept whether the day stays as it is
 */
public record ClosedDay(LocalDate date, String reason, boolean isRegular, boolean isKept) {

    /**
     * Returns the closed days of a period, which it keeps. If it would change no other days, the closure with which it
     * begins is the subject of the change, and is not kept.
     *
     * @param period its place must be resolved
     */
    public static List<ClosedDay> of(Calendars calendars, SpecialDays period) {
        Hours own = calendars.ownHours(period.scope());
        var calendar = calendars.at(period.scope());
        List<ClosedDay> closedDays = new ArrayList<>();
        boolean hasOtherDays = false;
        for (LocalDate date : period.dates()) {
            Optional<SpecialDay> stored = own.specialDay(date);
            boolean isRemoved = period.usualAgain().contains(date);
            boolean opens = !isRemoved && !period.special().get(date).isClosed();
            if (calendar.openSpans(date).isEmpty() && (opens || stored.isPresent())) {
                Optional<SpecialDay> special = calendar.specialDay(date);
                closedDays.add(
                        new ClosedDay(date, special.map(SpecialDay::reason).orElse(""), special.isEmpty(), true));
            } else if (!isRemoved || stored.isPresent()) {
                hasOtherDays = true;
            }
        }
        if (hasOtherDays
                || closedDays.isEmpty()
                || !closedDays.getFirst().date().equals(period.dates().first())) {
            return closedDays;
        }
        return closedDays.stream()
                .map(day -> day.withKept(!day.hasSameCause(closedDays.getFirst())))
                .toList();
    }

    private boolean hasSameCause(ClosedDay other) {
        return isRegular == other.isRegular && reason.equals(other.reason);
    }

    ClosedDay withKept(boolean kept) {
        return new ClosedDay(date, reason, isRegular, kept);
    }
}
