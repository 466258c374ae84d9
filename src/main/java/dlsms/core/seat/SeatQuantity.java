package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.VersionedField;
import java.util.Locale;

/**
 * The whole numbers that describe a seat. A new constant needs fields of its name in {@code command.proto} and
 * {@code seats.proto} and a column in PostgreSQL; tests name what is missing.
 */
public enum SeatQuantity implements VersionedField {
    /** The number of people for whom the seat, such as a room for groups, has space. */
    PEOPLE(1, 1_000, Level.ONE);

    private final int usual;
    private final int max;
    private final Level since;

    SeatQuantity(int usual, int max, Level since) {
        this.usual = usual;
        this.max = max;
        this.since = since;
    }

    /** Returns the value of a seat for which nobody has set one. */
    public int usual() {
        return usual;
    }

    /** Returns the greatest value that can be set. The least one is 1. */
    public int max() {
        return max;
    }

    @Override
    public Level since() {
        return since;
    }

    @Override
    public String field() {
        return name().toLowerCase(Locale.ROOT);
    }
}
