package dlsms.core.model;

import dlsms.core.model.value.NamedField;
import java.util.Locale;

/**
 * The integer fields of a seat. A new constant needs a field of the same name in {@code command.proto} and {@code
 * seats.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum SeatQuantity implements NamedField {
    /** The number of people who fit at the seat, such as in a group room. */
    PEOPLE(1, 1_000);

    private final int defaultValue;
    private final int max;

    SeatQuantity(int defaultValue, int max) {
        this.defaultValue = defaultValue;
        this.max = max;
    }

    public int defaultValue() {
        return defaultValue;
    }

    /** Returns the largest allowed value. The smallest is 1. */
    public int max() {
        return max;
    }

    @Override
    public String fieldName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
