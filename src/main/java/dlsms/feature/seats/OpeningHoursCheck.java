package dlsms.feature.seats;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a seat's location is open now or during a window, caching the result per location. Not thread-safe.
 */
final class OpeningHoursCheck {

    /** How far ahead to search for the next opening or closing. Results expire after that time. */
    private static final Duration LOOK_AHEAD = Duration.ofDays(1);

    private final Calendars calendars;
    private final Instant now;
    private final Optional<Slot> window;
    private final Map<Scope, Boolean> cache = new HashMap<>();
    private Instant nextChange = Instant.MAX;

    /** @param window the period to check; empty for now */
    OpeningHoursCheck(Calendars calendars, Instant now, Optional<Slot> window) {
        this.calendars = calendars;
        this.now = now;
        this.window = window;
    }

    boolean isOpen(Seat seat) {
        return calendars.all().isEmpty() || cache.computeIfAbsent(Scope.of(seat), place -> isOpen(calendars.at(place)));
    }

    private boolean isOpen(Calendar calendar) {
        if (window.isPresent()) {
            Slot period = window.get();
            return calendar.isOpen(period.start(), period.end());
        }
        Instant searchEnd = now.plus(LOOK_AHEAD);
        Instant closesAt = calendar.openUntil(now, searchEnd);
        boolean isOpen = closesAt.isAfter(now);
        Instant changesAt = isOpen ? closesAt : calendar.nextOpening(now).orElse(searchEnd);
        nextChange = changesAt.isBefore(nextChange) ? changesAt : nextChange;
        return isOpen;
    }

    /** Returns the earliest time at which any of the queried places opens or closes. */
    Instant nextChange() {
        return nextChange;
    }
}
