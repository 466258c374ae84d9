package dlsms.core.seat;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.util.List;
import java.util.Optional;

/**
 * A seat and its equipment.
 *
 * @param maintenance true if the seat is closed until further notice
 * @param label the label on the desk; may be empty
 * @param details further properties, which are the defaults for most seats
 */
public record Seat(
        SeatId id,
        String branch,
        String area,
        boolean power,
        boolean monitor,
        boolean maintenance,
        String label,
        SeatDetails details)
        implements StateRecord {

    @Override
    public int number() {
        return id.value();
    }

    /** Returns the seat's display name: its label, or its number if it has no label. */
    public String shown() {
        return label.isEmpty() ? id.toString() : label;
    }

    /** Returns whether the seat is closed or lent during any part of the slot. */
    public boolean isClosed(Slot slot) {
        return maintenance
                || details.closing()
                        .filter(closing -> closing.slot().overlaps(slot))
                        .isPresent()
                || lentIn(slot).isPresent();
    }

    /** Returns the first loan or allocation period that overlaps the slot. */
    public Optional<Slot> lentIn(Slot slot) {
        return details.lent().isEmpty()
                ? Optional.empty()
                : details.lent().stream().filter(slot::overlaps).findFirst();
    }

    public Seat lent(List<Slot> times) {
        var next = new SeatDetails(
                details.features(),
                details.quantities(),
                details.closing(),
                details.position(),
                details.retired(),
                details.texts(),
                times);
        return new Seat(id, branch, area, power, monitor, maintenance, label, next);
    }

    /** Returns whether the seat is closed or lent during the whole slot. */
    public boolean isClosedThroughout(Slot slot) {
        return maintenance
                || details.blocked()
                        .anyMatch(closed -> !closed.start().isAfter(slot.start())
                                && !closed.end().isBefore(slot.end()));
    }

    /** Returns whether this seat has all features of the other seat and at least its capacity. */
    public boolean offersAsMuchAs(Seat other) {
        return (power || !other.power)
                && (monitor || !other.monitor)
                && details.features().containsAll(other.details.features())
                && details.people() >= other.details.people();
    }
}
