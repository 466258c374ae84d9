package dlsms.chaos;

/** A client's request about one seat. */
sealed interface SeatOperation {
    record Reserve(Span span) implements SeatOperation {}

    record Cancel(int id) implements SeatOperation {}

    record CheckIn(int id) implements SeatOperation {}

    /** @param end the new end, which is after the start */
    record ChangeEnd(int id, long end) implements SeatOperation {}

    /** Reads one reservation, whatever its status. */
    record Get(int id) implements SeatOperation {}

    /** Asks whether the seat is free during the span. */
    record CheckAvailability(Span span) implements SeatOperation {}

    /** Lists the active reservations of the seat. */
    record ListActive() implements SeatOperation {}

    default boolean isWrite() {
        return switch (this) {
            case Reserve reserve -> true;
            case Cancel cancel -> true;
            case CheckIn checkIn -> true;
            case ChangeEnd change -> true;
            case Get look -> false;
            case CheckAvailability free -> false;
            case ListActive listing -> false;
        };
    }
}
