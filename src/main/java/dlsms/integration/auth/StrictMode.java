package dlsms.integration.auth;

import java.time.Duration;

/** The limits of a strict installation ({@code --strict}). */
public final class StrictMode {

    /** The idle timeout of staff sessions. */
    public static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);

    /** How long after a sign-in staff may download a backup, create a credential or change a role. */
    public static final Duration SIGN_IN_AGE_MAX = Duration.ofMinutes(5);

    /** The lifetime of a code that staff create for one user. */
    public static final int CODE_LIFETIME_DAYS = 1;

    /** The lifetime of codes created by an import. It is longer because distributing them takes time. */
    public static final int IMPORT_CODE_LIFETIME_DAYS = 7;

    private StrictMode() {}
}
