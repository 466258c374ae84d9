package dlsms.core.model.value;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The half-open time interval [start, end). This class doesn't check that the end is after the start;
 * {@code LibraryRules} does.
 */
public record Slot(Instant start, Instant end) {

    public static final Comparator<Slot> ORDER = (one, other) -> {
        int order = one.start.compareTo(other.start); // composed comparators are several times slower
        return order == 0 ? one.end.compareTo(other.end) : order;
    };

    /** Returns whether the slots overlap. Adjacent slots don't. */
    public boolean overlaps(Slot other) {
        return start.isBefore(other.end) && other.start.isBefore(end);
    }

    /** Returns the parts of this slot that lie outside the other slot: zero, one or two. */
    public Stream<Slot> without(Slot other) {
        return other.removeFrom(List.of(this)).stream();
    }

    /** Returns the parts of this slot that lie outside all the others, in order. */
    public List<Slot> withoutAll(List<Slot> others) {
        List<Slot> parts = List.of(this);
        for (Slot other : others) {
            parts = other.removeFrom(parts);
        }
        return List.copyOf(parts);
    }

    private List<Slot> removeFrom(List<Slot> slots) {
        List<Slot> parts = new ArrayList<>();
        for (Slot slot : slots) {
            if (!slot.overlaps(this)) {
                parts.add(slot);
                continue;
            }
            if (slot.start.isBefore(start)) {
                parts.add(new Slot(slot.start, start));
            }
            if (end.isBefore(slot.end)) {
                parts.add(new Slot(end, slot.end));
            }
        }
        return parts;
    }

    /** Returns the intersection of the two slots, which must overlap. */
    public Slot intersection(Slot other) {
        return new Slot(start.isAfter(other.start) ? start : other.start, end.isBefore(other.end) ? end : other.end);
    }

    /** Returns the parts of the others that lie within this slot. */
    public List<Slot> intersections(List<Slot> others) {
        return others.stream().filter(this::overlaps).map(this::intersection).toList();
    }

    /** Returns the part that is not before {@code moment}, which is empty if the slot has ended by then. */
    public Slot from(Instant moment) {
        return moment.isAfter(start) ? new Slot(moment.isBefore(end) ? moment : end, end) : this;
    }

    /** Returns the smallest slot that covers both slots. */
    public Slot union(Slot other) {
        return new Slot(start.isBefore(other.start) ? start : other.start, end.isAfter(other.end) ? end : other.end);
    }

    /** Returns whether the slot contains the moment. The start is inclusive, the end exclusive. */
    public boolean contains(Instant moment) {
        return !moment.isBefore(start) && moment.isBefore(end);
    }

    /** Returns the length, which is negative if the end is before the start. */
    public Duration length() {
        return Duration.between(start, end);
    }

    /** The length in microseconds. */
    public long lengthMicros() {
        return Micros.of(end) - Micros.of(start);
    }

    /** Returns the slot with its start and end truncated to whole minutes. */
    public Slot truncatedToMinutes() {
        return new Slot(start.truncatedTo(ChronoUnit.MINUTES), end.truncatedTo(ChronoUnit.MINUTES));
    }
}
