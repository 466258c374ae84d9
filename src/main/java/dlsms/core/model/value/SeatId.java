package dlsms.core.model.value;

/** The number of a seat, assigned by the state machine from 1. Any int is allowed, but may match no record. */
public record SeatId(int value) implements Comparable<SeatId> {

    @Override
    public int compareTo(SeatId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
