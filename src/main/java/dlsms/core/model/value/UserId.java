package dlsms.core.model.value;

/** The number of a user, assigned by the state machine from 1. Any int is allowed, but may match no record. */
public record UserId(int value) implements Comparable<UserId> {

    @Override
    public int compareTo(UserId other) {
        return Integer.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Integer.toString(value);
    }
}
