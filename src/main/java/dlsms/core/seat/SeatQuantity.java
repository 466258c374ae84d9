package dlsms.core.seat;

import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.VersionedField;
import java.util.Locale;

/**
 * The integer fields of a seat. A new constant needs a field of the same name in {@code command.proto} and {@code
 * seats.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum SeatQuantity implements VersionedField {
    /** The number of people who fit at the seat, such as in a group room. */
    PEOPLE(1, 1_000, Behaviour.SEAT_DETAILS);

    private final int usual;
    private final int max;
    private final Behaviour behaviour;

    SeatQuantity(int usual, int max, Behaviour behaviour) {
        this.usual = usual;
        this.max = max;
        this.behaviour = behaviour;
    }

    /** Returns the default value. */
    public int usual() {
        return usual;
    }

    /** Returns the largest allowed value. The smallest is 1. */
    public int max() {
        return max;
    }

    @Override
    public Behaviour behaviour() {
        return behaviour;
    }

    @Override
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }
}
