package dlsms.core.model;

import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.VersionedField;
import java.util.List;
import java.util.Locale;

/**
 * The boolean fields of an account. A new constant needs a field of the same name in {@code command.proto} and {@code
 * accounts.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum AccountFlag implements VersionedField {
    /** Staff have blocked the user from reserving. */
    BLOCKED(Behaviour.ACCOUNT_MANAGEMENT);

    /** The flags added after level 1. Older releases don't hash them, and exports put their columns last. */
    public static final List<AccountFlag> ADDED_AFTER_LEVEL_ONE =
            VersionedField.addedAfter(Behaviour.ACCOUNT_MANAGEMENT, values());

    private final Behaviour behaviour;

    AccountFlag(Behaviour behaviour) {
        this.behaviour = behaviour;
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
