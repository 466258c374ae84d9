package dlsms.chaos;

/** A client's request about one seat. */
sealed interface Ask {
    record Reserve(Span span) implements Ask {}

    record Cancel(int id) implements Ask {}

    record CheckIn(int id) implements Ask {}

    /** @param end the new end, which is after the start */
    record ChangeEnd(int id, long end) implements Ask {}

    /** Reads one reservation, whatever its status. */
    record Look(int id) implements Ask {}

    /** Asks whether the seat is free during the span. */
    record Free(Span span) implements Ask {}

    /** Lists the active reservations of the seat. */
    record Listing() implements Ask {}

    default boolean writes() {
        return switch (this) {
            case Reserve reserve -> true;
            case Cancel cancel -> true;
            case CheckIn checkIn -> true;
            case ChangeEnd change -> true;
            case Look look -> false;
            case Free free -> false;
            case Listing listing -> false;
        };
    }
}
