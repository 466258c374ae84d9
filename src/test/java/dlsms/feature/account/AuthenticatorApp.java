package dlsms.feature.account;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.security.InvalidKeyException;
import java.time.Instant;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/** Computes the codes that an authenticator app shows. */
public final class AuthenticatorApp {

    private AuthenticatorApp() {}

    /** @param secret in Base32, with or without the spaces that the pages show */
    public static String code(String secret, Instant now) {
        try {
            var key = new SecretKeySpec(Base32.decode(secret.replace(" ", "")), "HmacSHA1");
            return new TimeBasedOneTimePasswordGenerator().generateOneTimePasswordString(key, now);
        } catch (InvalidKeyException e) {
            throw new AssertionError(e);
        }
    }
}
