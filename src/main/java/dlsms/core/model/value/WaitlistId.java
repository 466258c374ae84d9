package dlsms.core.model.value;

/**
 * The number of a waitlist entry, assigned by the state machine from 1. Any int is allowed, but may match no record.
 */
public record WaitlistId(int value) implements Comparable<WaitlistId> {

    @Override
    public int compareTo(WaitlistId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
