package dlsms.core.seat.value;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The half-open interval [start, end) of a reservation. That end lies after start is a rule, not a property: see
 * {@code SeatRules}.
 */
public record Slot(Instant start, Instant end) {

    /** By the start, then by the end. */
    public static final Comparator<Slot> ORDER =
            Comparator.comparing(Slot::start).thenComparing(Slot::end);

    /** Whether they share a moment; neighbours don't. */
    public boolean overlaps(Slot other) {
        return start.isBefore(other.end) && other.start.isBefore(end);
    }

    /** The rest of this slot without the other one: up to two parts. */
    public Stream<Slot> without(Slot other) {
        return overlaps(other)
                ? Stream.of(new Slot(start, other.start), new Slot(other.end, end))
                        .filter(part -> part.start.isBefore(part.end))
                : Stream.of(this);
    }

    /** What both have. To be asked only where they share a moment. */
    public Slot within(Slot other) {
        return new Slot(start.isAfter(other.start) ? start : other.start, end.isBefore(other.end) ? end : other.end);
    }

    /** From the start of the first to the end of the last. */
    public Slot around(Slot other) {
        return new Slot(start.isBefore(other.start) ? start : other.start, end.isAfter(other.end) ? end : other.end);
    }

    /** From the start on, up to but not including the end. */
    public boolean contains(Instant moment) {
        return !moment.isBefore(start) && moment.isBefore(end);
    }

    /** Negative where the end lies before the start. */
    public Duration length() {
        return Duration.between(start, end);
    }

    /** The length in microseconds. */
    public long micros() {
        return Micros.of(end) - Micros.of(start);
    }

    /** The same slot without the seconds of its start and its end. */
    public Slot inMinutes() {
        return new Slot(start.truncatedTo(ChronoUnit.MINUTES), end.truncatedTo(ChronoUnit.MINUTES));
    }
}
