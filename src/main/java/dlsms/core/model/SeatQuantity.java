package dlsms.core.model;

import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.VersionedField;
import java.util.Locale;

/**
 * The integer fields of a seat. A new constant needs a field of the same name in {@code command.proto} and {@code
 * seats.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum SeatQuantity implements VersionedField {
    /** The number of people who fit at the seat, such as in a group room. */
    PEOPLE(1, 1_000, Behaviour.SEAT_DETAILS);

    private final int defaultValue;
    private final int max;
    private final Behaviour behaviour;

    SeatQuantity(int defaultValue, int max, Behaviour behaviour) {
        this.defaultValue = defaultValue;
        this.max = max;
        this.behaviour = behaviour;
    }

    public int defaultValue() {
        return defaultValue;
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
    public String fieldName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
