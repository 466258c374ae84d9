package dlsms.core.model;

import dlsms.core.model.value.NamedField;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The boolean fields of an account. A new constant needs a field of the same name in {@code command.proto} and {@code
 * accounts.proto}, and a column in PostgreSQL; tests report any that are missing.
 */
public enum AccountFlag implements NamedField {
    /** Staff have blocked the user from reserving. */
    BLOCKED;

    /** The flags without a fixed position in the state hash and in exports; see {@link ProfileField#APPENDED}. */
    public static final List<AccountFlag> APPENDED =
            Stream.of(values()).filter(flag -> flag != BLOCKED).toList();

    @Override
    public String fieldName() {
        return name().toLowerCase(Locale.ROOT);
    }
}
