package dlsms.integration.auth;

import com.eatthepath.otp.HmacOneTimePasswordGenerator;
import dlsms.core.model.User;
import dlsms.core.model.value.TypedText;
import dlsms.core.model.value.UserId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Creates the secrets of authenticator apps and checks their codes (RFC 6238 with SHA-1, six digits and 30 seconds). A
 * secret is derived from the cluster's secret and a random seed, so it never appears in the log or the events.
 * Thread-safe.
 */
public final class Authenticators {

    private static final int STEP_SECONDS = 30;
    private static final int SECRET_BYTES = 20;
    private static final int SEED_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Function<UserId, List<byte[]>> secrets;

    /**
     * @param secrets returns the cluster secrets that are valid for a user: first the current secret, then any secrets
     *     from before a backup was restored
     */
    public Authenticators(Function<UserId, List<byte[]>> secrets) {
        this.secrets = secrets;
    }

    /**
     * The data for setting up an authenticator app.
     *
     * @param secret in Base32, for typing
     * @param uri the {@code otpauth} URI, for scanning
     */
    public record Setup(String seed, String secret, String uri) {

        @Override
        public String toString() {
            return "Setup()";
        }
    }

    /** @param libraryName the name under which the app lists the account */
    public Setup create(User user, String libraryName) {
        byte[] random = new byte[SEED_BYTES];
        RANDOM.nextBytes(random);
        String seed =
                seedPrefix(secrets.apply(user.id()).getFirst()) + HexFormat.of().formatHex(random);
        String secret = Base32.toBase32String(deriveSecret(user.id(), seed).orElseThrow());
        String issuer = encodeLabel(libraryName);
        return new Setup(
                seed,
                secret,
                "otpauth://totp/" + issuer + ":" + encodeLabel(user.studentId()) + "?secret=" + secret + "&issuer="
                        + issuer);
    }

    // Replaces colons with spaces. Authenticator apps treat the first colon as the separator between issuer and
    // account, even if it is percent-encoded.
    private static String encodeLabel(String text) {
        return URLEncoder.encode(text.replace(':', ' '), StandardCharsets.UTF_8).replace("+", "%20");
    }

    /**
     * Returns the number of the 30-second time step for which the entered code is valid, or 0 if the code is wrong. The
     * app's clock may be one step ahead or behind.
     */
    public long matchingStep(UserId user, String seed, String enteredCode, Instant now) {
        byte[] digits = TypedText.clean(enteredCode).replace(" ", "").getBytes(StandardCharsets.UTF_8);
        long currentStep = now.getEpochSecond() / STEP_SECONDS;
        return deriveSecret(user, seed).stream()
                .flatMapToLong(secret -> LongStream.rangeClosed(currentStep - 1, currentStep + 1)
                        .filter(step -> MessageDigest.isEqual(generateCode(secret, step), digits)))
                .max()
                .orElse(0);
    }

    private static byte[] generateCode(byte[] secret, long step) {
        var generator = new HmacOneTimePasswordGenerator();
        try {
            return generator
                    .generateOneTimePasswordString(
                            new SecretKeySpec(secret, generator.getAlgorithm()), step, Locale.ROOT)
                    .getBytes(StandardCharsets.US_ASCII);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("HMAC takes a key of any length", e);
        }
    }

    /**
     * Derives the authenticator app's secret from the seed. Returns empty if the seed was created with a cluster secret
     * that is no longer available.
     */
    private Optional<byte[]> deriveSecret(UserId user, String seed) {
        return secrets.apply(user).stream()
                .filter(secret -> seed.startsWith(seedPrefix(secret)))
                .findFirst()
                .map(secret -> Arrays.copyOf(Hmac.of(secret, "second factor\n" + user + "\n" + seed), SECRET_BYTES));
    }

    private static String seedPrefix(byte[] secret) {
        return TokenKeys.Key.fingerprintOf(secret) + "-";
    }
}
