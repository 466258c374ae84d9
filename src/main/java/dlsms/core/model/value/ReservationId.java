package dlsms.core.model.value;

/** The number of a reservation, assigned by the state machine from 1. Any int is allowed, but may match no record. */
public record ReservationId(int value) implements Comparable<ReservationId> {

    @Override
    public int compareTo(ReservationId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
