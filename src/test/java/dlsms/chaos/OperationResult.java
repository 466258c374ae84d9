package dlsms.chaos;

import java.util.List;

/** The answer that a client received. */
sealed interface OperationResult {
    record Reserved(int id) implements OperationResult {}

    /** Refused because of a conflict; names the earliest conflicting span. */
    record Taken(Span by) implements OperationResult {}

    /** The cancellation or check-in succeeded. */
    record Done() implements OperationResult {}

    /** Refused because the reservation's status does not allow the request. */
    record WrongStatus(Booking.Status status) implements OperationResult {}

    /** Refused because the reservation, which is CONFIRMED, has not started yet. */
    record TooEarly() implements OperationResult {}

    /** There is no such reservation. */
    record NotFound() implements OperationResult {}

    record Found(Booking booking) implements OperationResult {}

    record Available(boolean free) implements OperationResult {}

    /** The seat's active reservations, sorted by start. */
    record ActiveBookings(List<Booking> bookings) implements OperationResult {
        public ActiveBookings {
            bookings = List.copyOf(bookings);
        }
    }

    /** The outcome is unknown: the request may take effect at any time after its start, or never. */
    record Unknown() implements OperationResult {}

    default boolean isKnown() {
        return !(this instanceof Unknown);
    }
}
