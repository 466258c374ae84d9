package dlsms.core.model;

import dlsms.core.model.value.TextField;
import dlsms.core.model.value.TextRule;

/**
 * The text fields of a seat, other than its label. A new constant needs a field of the same name in {@code
 * command.proto} and {@code seats.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum SeatText implements TextField {
    /** A note for users of the seat, such as where the socket is. */
    NOTE(TextRule.NOTE);

    private final TextRule rule;

    SeatText(TextRule rule) {
        this.rule = rule;
    }

    @Override
    public TextRule rule() {
        return rule;
    }
}
