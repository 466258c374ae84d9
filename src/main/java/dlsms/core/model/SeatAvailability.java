package dlsms.core.model;

import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.List;

/**
 * The properties of a seat that say where and when it is available.
 *
 * @param isClosed whether the seat is retired, or closed until further notice
 */
public record SeatAvailability(String area, boolean isClosed, List<Slot> closures, List<Slot> lent) {

    public static SeatAvailability of(Seat seat) {
        List<Slot> closures = seat.details().closings().stream()
                .map(SeatDetails.Closure::slot)
                .toList();
        return new SeatAvailability(
                seat.area(), seat.maintenance(), closures, seat.details().lent());
    }

    /** Returns a copy without the times from {@code moment} on. */
    public SeatAvailability before(Instant moment) {
        var past = new Slot(Instant.MIN, moment);
        return new SeatAvailability(area, isClosed, past.intersections(closures), past.intersections(lent));
    }
}
