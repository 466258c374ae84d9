package dlsms.sample;

import java.time.Instant;

/**
 * A simulated user's plan to use one seat.
 *
 * @param bookedAt when the user reserves the seat; equal to {@code start} for a walk-in
 * @param outcomeAt when the user checks in or cancels, or when the seat is released after a no-show
 */
record Visit(
        String studentId,
        SampleSeat place,
        Instant start,
        Instant end,
        Outcome outcome,
        Instant bookedAt,
        Instant outcomeAt) {

    /**
     * A seat of the sample library.
     *
     * @param seat the seat's id in this cluster, or 0 if the seat no longer exists
     */
    record SampleSeat(Room room, FloorPlan.Desk desk, int seat) {}

    /** The outcome of a visit. The names match the statuses in a spreadsheet of past reservations. */
    enum Outcome {
        COMPLETED,
        NO_SHOW,
        CANCELLED
    }

    boolean showsUp() {
        return outcome == Outcome.COMPLETED;
    }

    boolean isWalkIn() {
        return showsUp() && bookedAt.equals(start);
    }

    /** Returns the group size, which is often below the room's capacity, or 0 for a single seat. */
    int groupSize() {
        int capacity = place.desk().capacity();
        return capacity == 1 ? 0 : Math.max(2, capacity - Math.floorMod(studentId.hashCode(), 3));
    }
}
