package dlsms.sample;

import java.time.Instant;

/**
 * A simulated user's plan to use one seat.
 *
 * @param booked when the user reserves the seat; equal to {@code start} for a walk-in
 * @param decided when the user checks in or cancels, or when the seat is released after a no-show
 */
record Visit(String studentId, Place place, Instant start, Instant end, Fate fate, Instant booked, Instant decided) {

    /**
     * A seat of the sample library.
     *
     * @param seat the seat's id in this cluster, or 0 if the seat no longer exists
     */
    record Place(Room room, FloorPlan.Desk desk, int seat) {}

    /** The outcome of a visit. The names match the statuses in a spreadsheet of past reservations. */
    enum Fate {
        COMPLETED,
        NO_SHOW,
        CANCELLED
    }

    boolean comes() {
        return fate == Fate.COMPLETED;
    }

    boolean sitsDown() {
        return comes() && booked.equals(start);
    }

    /** Returns the group size, which is often below the room's capacity, or 0 for a single seat. */
    int people() {
        int room = place.desk().people();
        return room == 1 ? 0 : Math.max(2, room - Math.floorMod(studentId.hashCode(), 3));
    }
}
