package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The sort key of a reservation in a user's own list. Upcoming reservations come first, ordered by start time. Past
 * reservations follow, newest first.
 *
 * <p>Page tokens hold this key because a reservation id would not mark a stable position: a reservation that is
 * cancelled moves to the past part of the list.
 */
public record AgendaSortKey(boolean isPast, Instant start, int id) implements Comparable<AgendaSortKey> {

    private static final String SEPARATOR = " ";

    /** Returns the reservation's sort key as of {@code now}. */
    public static AgendaSortKey of(Reservation reservation, Instant now) {
        boolean isUpcoming =
                reservation.status().isOpen() && reservation.slot().end().isAfter(now);
        return new AgendaSortKey(
                !isUpcoming, reservation.slot().start(), reservation.id().value());
    }

    /** Parses the result of {@link #toString}, or returns empty if the string is malformed. */
    public static Optional<AgendaSortKey> parse(String text) {
        String[] parts = text.split(SEPARATOR);
        try {
            return parts.length == 3
                    ? Optional.of(new AgendaSortKey(
                            Boolean.parseBoolean(parts[0]), Instant.parse(parts[1]), Integer.parseInt(parts[2])))
                    : Optional.empty();
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(AgendaSortKey other) {
        if (isPast != other.isPast) {
            return isPast ? 1 : -1;
        }
        int byStart = start.equals(other.start) ? Integer.compare(id, other.id) : start.compareTo(other.start);
        return isPast ? -byStart : byStart;
    }

    /** Returns the string form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return isPast + SEPARATOR + start + SEPARATOR + id;
    }
}
