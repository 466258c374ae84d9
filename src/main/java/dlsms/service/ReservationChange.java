package dlsms.service;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a change by staff does to a reservation that loses its seat.
 *
 * @param after the reservation at the new seat, or else the shortened one; empty if it is cancelled
 */
public record ReservationChange(Reservation before, Optional<Reservation> after) {

    private static final List<Cause> CAUSES = List.of(Cause.MOVED, Cause.SHORTENED, Cause.CANCELLED);

    /** Relies on the event of a new reservation directly following the event of the one that it replaces. */
    public static List<ReservationChange> allIn(List<LibraryEvent> events) {
        List<ReservationChange> changes = new ArrayList<>();
        for (LibraryEvent event : events) {
            if (event instanceof LibraryEvent.Changed changed
                    && changed.record() instanceof Reservation after
                    && CAUSES.contains(changed.cause())) {
                Reservation before = changed.before().isPresent()
                        ? (Reservation) changed.before().get()
                        : changes.removeLast().before();
                changes.add(
                        new ReservationChange(before, after.status().isOpen() ? Optional.of(after) : Optional.empty()));
            }
        }
        return changes;
    }

    public boolean isMove() {
        return after.filter(next -> !next.seat().equals(before.seat())).isPresent();
    }
}
