package dlsms.core.seat;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.util.List;
import java.util.Optional;

/**
 * A seat and what it offers.
 *
 * @param maintenance never available while it is set
 * @param label as it stands on the desk; empty: none
 * @param details the same for most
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

    /** Returns the label, or else the number: people know the seat by it. */
    public String shown() {
        return label.isEmpty() ? id.toString() : label;
    }

    /** Whether nobody can have it in a part of that time. */
    public boolean isClosed(Slot slot) {
        return maintenance
                || details.closing()
                        .filter(closing -> closing.slot().overlaps(slot))
                        .isPresent()
                || lentIn(slot).isPresent();
    }

    /** Returns the first time of a long loan or an allocation that overlaps the slot. */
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

    /** Whether nobody can have it in all of that time. */
    public boolean isClosedThroughout(Slot slot) {
        return maintenance
                || details.blocked()
                        .anyMatch(closed -> !closed.start().isAfter(slot.start())
                                && !closed.end().isBefore(slot.end()));
    }

    /** Whether it has all that the other one has. */
    public boolean offersAsMuchAs(Seat other) {
        return (power || !other.power)
                && (monitor || !other.monitor)
                && details.features().containsAll(other.details.features())
                && details.people() >= other.details.people();
    }
}
