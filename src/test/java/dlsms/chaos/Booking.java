package dlsms.chaos;

/**
 * A reservation as clients see it.
 *
 * @param id the id that the cluster assigned; 0 if no answer has revealed it yet
 */
record Booking(int id, Span span, Status status) {
    static final int UNKNOWN_ID = 0;

    /** The status of a reservation. Only the first two values occupy the seat. */
    enum Status {
        CONFIRMED,
        CHECKED_IN,
        CANCELLED,
        NO_SHOW;

        boolean occupiesSeat() {
            return switch (this) {
                case CONFIRMED, CHECKED_IN -> true;
                case CANCELLED, NO_SHOW -> false;
            };
        }
    }

    Booking withStatus(Status other) {
        return new Booking(id, span, other);
    }

    Booking withEnd(long end) {
        return new Booking(id, new Span(span.start(), end), status);
    }

    Booking withId(int number) {
        return new Booking(number, span, status);
    }
}
