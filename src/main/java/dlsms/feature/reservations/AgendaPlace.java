package dlsms.feature.reservations;

import dlsms.core.seat.Reservation;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Where a reservation stands in the list of somebody's own: what comes next by start, then what is over, the newest
 * first. A page ends at such a place and not at a reservation, for who cancels one moves it among those that are over.
 */
public record AgendaPlace(boolean over, Instant start, int id) implements Comparable<AgendaPlace> {

    private static final String SEPARATOR = " ";

    /** As the list is at {@code now}. */
    public static AgendaPlace of(Reservation reservation, Instant now) {
        boolean coming =
                reservation.status().isOpen() && reservation.slot().end().isAfter(now);
        return new AgendaPlace(
                !coming, reservation.slot().start(), reservation.id().value());
    }

    /** Empty: it is no such place. */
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

    /** For {@link #parse}. */
    @Override
    public String toString() {
        return over + SEPARATOR + start + SEPARATOR + id;
    }
}
