package dlsms.feature.seats;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Which places are open for a window, or now. Asked for each seat, worked out once for each place. One thread. */
final class Openings {

    /** What comes later is looked at again. */
    private static final Duration LOOK_AHEAD = Duration.ofDays(1);

    private final Calendars calendars;
    private final Instant now;
    private final Optional<Slot> window;
    private final Map<Scope, Boolean> known = new HashMap<>();
    private Instant until = Instant.MAX;

    /** @param window absent: now */
    Openings(Calendars calendars, Instant now, Optional<Slot> window) {
        this.calendars = calendars;
        this.now = now;
        this.window = window;
    }

    boolean isOpen(Seat seat) {
        return calendars.all().isEmpty() || known.computeIfAbsent(Scope.of(seat), place -> isOpen(calendars.at(place)));
    }

    private boolean isOpen(Calendar calendar) {
        if (window.isPresent()) {
            Slot wanted = window.get();
            return calendar.isOpen(wanted.start(), wanted.end());
        }
        Instant later = now.plus(LOOK_AHEAD);
        Instant closes = calendar.openUntil(now, later);
        boolean open = closes.isAfter(now);
        Instant changes = open ? closes : calendar.nextOpening(now).orElse(later);
        until = changes.isBefore(until) ? changes : until;
        return open;
    }

    /** The first moment at which a place that was asked about opens or closes. */
    Instant until() {
        return until;
    }
}
