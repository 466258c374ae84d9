package dlsms.feature.reservations;

import dlsms.core.seat.Reservation;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The sort key of a reservation in a user's own list: upcoming reservations by start, then past ones, newest first.
 * Page tokens hold this key rather than a reservation id, because cancelling moves a reservation to the past ones.
 */
public record AgendaPlace(boolean over, Instant start, int id) implements Comparable<AgendaPlace> {

    private static final String SEPARATOR = " ";

    /** Returns the reservation's sort key as of {@code now}. */
    public static AgendaPlace of(Reservation reservation, Instant now) {
        boolean coming =
                reservation.status().isOpen() && reservation.slot().end().isAfter(now);
        return new AgendaPlace(
                !coming, reservation.slot().start(), reservation.id().value());
    }

    /** Parses the result of {@link #toString}, or returns empty if the string is malformed. */
    public static Optional<AgendaPlace> parse(String text) {
        String[] parts = text.split(SEPARATOR);
        try {
            return parts.length == 3
                    ? Optional.of(new AgendaPlace(
                            Boolean.parseBoolean(parts[0]), Instant.parse(parts[1]), Integer.parseInt(parts[2])))
                    : Optional.empty();
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(AgendaPlace other) {
        if (over != other.over) {
            return over ? 1 : -1;
        }
        int byStart = start.equals(other.start) ? Integer.compare(id, other.id) : start.compareTo(other.start);
        return over ? -byStart : byStart;
    }

    /** Returns the string form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return over + SEPARATOR + start + SEPARATOR + id;
    }
}
