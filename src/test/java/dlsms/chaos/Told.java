package dlsms.chaos;

import java.util.List;

/** The answer that a client received. */
sealed interface Told {
    record Reserved(int id) implements Told {}

    /** Refused because of a conflict; names the earliest conflicting span. */
    record Taken(Span by) implements Told {}

    /** The cancellation or check-in succeeded. */
    record Done() implements Told {}

    /** Refused because the reservation's status does not allow the request. */
    record Wrong(Booking.Status status) implements Told {}

    /** Refused because the reservation, which is CONFIRMED, has not started yet. */
    record TooEarly() implements Told {}

    /** There is no such reservation. */
    record Absent() implements Told {}

    record Seen(Booking booking) implements Told {}

    record Available(boolean free) implements Told {}

    /** The seat's active reservations, sorted by start. */
    record Held(List<Booking> bookings) implements Told {
        public Held {
            bookings = List.copyOf(bookings);
        }
    }

    /** The outcome is unknown: the request may take effect at any time after its start, or never. */
    record Unknown() implements Told {}

    default boolean isKnown() {
        return !(this instanceof Unknown);
    }
}
