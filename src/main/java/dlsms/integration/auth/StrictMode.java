package dlsms.integration.auth;

import com.nulabinc.zxcvbn.Zxcvbn;
import dlsms.core.model.value.TypedText;
import java.time.Duration;
import java.util.List;

/** The limits of a strict installation ({@code --strict}). */
public final class StrictMode {

    public static final int PASSWORD_CHARS_MIN = 12;

    /** The idle timeout of staff sessions. */
    public static final Duration IDLE_TIMEOUT = Duration.ofMinutes(30);

    /** How long after a sign-in staff may download a backup, create a credential or change a role. */
    public static final Duration SIGN_IN_AGE_MAX = Duration.ofMinutes(5);

    /** The lifetime of a code that staff create for one user. */
    public static final int CODE_LIFETIME_DAYS = 1;

    /** The lifetime of codes created by an import. It is longer because distributing them takes time. */
    public static final int IMPORT_CODE_LIFETIME_DAYS = 7;

    /**
     * The minimum strength of a password, as scored by the zxcvbn library. A score of 3 means that more than 100
     * million guesses are needed.
     */
    private static final int PASSWORD_SCORE_MIN = 3;

    private StrictMode() {}

    /** Loads the lists of common passwords and words on first use. */
    private static final class Estimator {
        static final Zxcvbn ZXCVBN = new Zxcvbn();
    }

    /** Returns whether a password is long enough and hard to guess. The first call takes about half a second. */
    public static boolean isStrong(String password, String studentId) {
        String clean = TypedText.clean(password);
        return clean.codePointCount(0, clean.length()) >= PASSWORD_CHARS_MIN
                && Estimator.ZXCVBN.measure(clean, List.of(studentId)).getScore() >= PASSWORD_SCORE_MIN;
    }
}
