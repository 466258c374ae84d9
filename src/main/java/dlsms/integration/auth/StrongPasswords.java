package dlsms.integration.auth;

import com.nulabinc.zxcvbn.Zxcvbn;
import dlsms.core.model.value.TypedText;
import java.util.List;

/** Decides whether a password is strong. {@link Strictness} says who needs one. */
public final class StrongPasswords {

    public static final int CHARS_MIN = 12;

    /** The minimum score of the zxcvbn library. A score of 3 means that more than 100 million guesses are needed. */
    private static final int SCORE_MIN = 3;

    private StrongPasswords() {}

    /** Loads the lists of common passwords and words on first use. */
    private static final class Estimator {
        static final Zxcvbn ZXCVBN = new Zxcvbn();
    }

    /** Returns whether a password is long enough and hard to guess. The first call takes about half a second. */
    public static boolean isStrong(String password, String studentId) {
        String clean = TypedText.clean(password);
        return clean.codePointCount(0, clean.length()) >= CHARS_MIN
                && Estimator.ZXCVBN.measure(clean, List.of(studentId)).getScore() >= SCORE_MIN;
    }
}
