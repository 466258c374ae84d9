package dlsms.core.seat;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.VersionedField;
import java.util.List;
import java.util.Locale;

/**
 * The yes-or-no fields of an account. A new constant needs fields of its name in {@code command.proto} and
 * {@code accounts.proto} and a column in PostgreSQL; tests name what is missing.
 */
public enum AccountFlag implements VersionedField {
    /** Staff have said that the user may not reserve. */
    BLOCKED(Level.ONE);

    /** The flags that came after level 1. Older releases don't hash them, and exports put their columns last. */
    public static final List<AccountFlag> ADDED = VersionedField.added(values());

    private final Level since;

    AccountFlag(Level since) {
        this.since = since;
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
