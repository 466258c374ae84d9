package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.TextField;
import dlsms.core.seat.value.TextRule;

/**
 * The texts that the library keeps about a seat, besides its label. A new constant needs fields of its name in
 * {@code command.proto} and {@code seats.proto} and a column in PostgreSQL; tests name what is missing.
 */
public enum SeatText implements TextField {
    /** What people should know before they sit down, such as where the socket is. */
    NOTE(TextRule.NOTE);

    private final TextRule rule;

    SeatText(TextRule rule) {
        this.rule = rule;
    }

    @Override
    public TextRule rule() {
        return rule;
    }

    @Override
    public Level since() {
        return Level.TWO;
    }
}
