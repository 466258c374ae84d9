package dlsms.sample;

import java.time.Instant;

/**
 * One person's plan to use one seat.
 *
 * @param booked when they reserve it; the start if they just sit down
 * @param decided when they check in or cancel, or when the seat is released because they don't come
 */
record Visit(String studentId, Place place, Instant start, Instant end, Fate fate, Instant booked, Instant decided) {

    /** A seat of the sample library. @param seat its number in this cluster, or 0 if it is gone */
    record Place(Room room, FloorPlan.Desk desk, int seat) {}

    /** What becomes of a visit. The names are those of the statuses in a table of past reservations. */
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

    /** Most groups don't fill their room. */
    int people() {
        int room = place.desk().people();
        return room == 1 ? 0 : Math.max(2, room - Math.floorMod(studentId.hashCode(), 3));
    }
}
