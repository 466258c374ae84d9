package dlsms.core.model.value;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** An immutable set of users, stored as a bitset indexed by account number. */
public final class UserSet {

    public static final UserSet EMPTY = new UserSet(new BitSet());

    private final BitSet bits;

    private UserSet(BitSet bits) {
        this.bits = bits;
    }

    /** Decodes the result of {@link #toByteArray}. */
    public static UserSet of(byte[] bytes) {
        return new UserSet(BitSet.valueOf(bytes));
    }

    public byte[] toByteArray() {
        return bits.toByteArray();
    }

    public UserSet with(List<UserId> users) {
        var newBits = (BitSet) bits.clone();
        users.forEach(user -> newBits.set(user.value()));
        return new UserSet(newBits);
    }

    public boolean contains(UserId user) {
        return bits.get(user.value());
    }

    public IntStream userIds() {
        return bits.stream();
    }

    public int size() {
        return bits.cardinality();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UserSet set && bits.equals(set.bits);
    }

    @Override
    public int hashCode() {
        return bits.hashCode();
    }

    @Override
    public String toString() {
        return size() + " users";
    }
}
