package dlsms.integration.auth;

import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;

/** How much an installation asks of people who sign in with a local password. */
public enum Strictness {
    /** An installation with {@code --sample-data}, in which any password will do. */
    TRIAL,
    DEFAULT,
    /** An installation with {@code --strict}, to which the limits of {@link StrictMode} apply too. */
    STRICT;

    /** Returns what a sign-in must prove before its session may use these rights. */
    public Assurance requiredFor(Rights rights) {
        if (rights.isNone()) {
            return Assurance.PASSWORD;
        }
        return switch (this) {
            case TRIAL -> Assurance.PASSWORD;
            case DEFAULT ->
                rights.mayListAllAccounts() || rights.has(Permission.OPERATE)
                        ? Assurance.SECOND_FACTOR
                        : Assurance.STRONG_PASSWORD;
            case STRICT -> Assurance.SECOND_FACTOR;
        };
    }

    /** Returns whether a new password for an account with these rights must be strong. */
    public boolean requiresStrongNewPassword(Rights rights) {
        return this == STRICT || requiredFor(rights).includes(Assurance.STRONG_PASSWORD);
    }
}
