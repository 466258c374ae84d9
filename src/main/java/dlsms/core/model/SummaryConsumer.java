package dlsms.core.model;

/** Receives the reservations that a search finds. */
@FunctionalInterface
public interface SummaryConsumer {

    /**
     * Sees each reservation once, and returns whether to pass it to {@link #accept}. Counting and filtering here saves
     * building hundreds of thousands of summaries. It must be quick, because the search may hold a lock.
     */
    default boolean inspect(
            int id, int user, int series, Reservation.Status status, boolean isContinued, long start, long end) {
        return true;
    }

    void accept(ReservationSummary summary);
}
