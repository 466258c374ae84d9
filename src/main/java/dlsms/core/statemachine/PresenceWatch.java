package dlsms.core.statemachine;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Publishes presence data to other threads. Screens' last-seen times are not part of the state: each node reads them
 * from the log and loses them on restart. Written by the main loop's thread, and readable by any thread.
 */
public final class PresenceWatch {

    private final Map<Scope, Instant> screensSeen = new ConcurrentHashMap<>();
    private volatile boolean isNeeded;
    private volatile long suspendedAreas;

    PresenceWatch() {}

    void applied(SeatCommand command, Instant stamp, SeatState state) {
        if (command instanceof PresenceCommand.SeeScreen(Scope place)) {
            screensSeen.put(place, stamp);
            load(state);
        } else if (command instanceof PresenceCommand.SuspendPresence
                || command instanceof SeatCommand.SetBookingRules) {
            load(state);
        }
    }

    void load(SeatState state) {
        isNeeded = state.rules().isSet(BookingRule.PRESENCE);
        suspendedAreas = state.places().suspended().size();
    }

    /** Returns whether the presence rule is set in any scope. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /** Returns the number of areas that need no code because their screens are offline. */
    public long suspendedAreas() {
        return suspendedAreas;
    }

    /** Returns when a screen for the area, or for its whole branch, last fetched a code. */
    public Optional<Instant> screenSeen(Scope place) {
        return Stream.of(place, new Scope(place.branch(), ""))
                .map(screensSeen::get)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder());
    }
}
