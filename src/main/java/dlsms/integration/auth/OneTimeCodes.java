package dlsms.integration.auth;

import dlsms.core.model.value.TypedText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;

/**
 * Creates and checks the one-time codes with which users set their first password or reset a forgotten one. A code has
 * 60 random bits, so a fast hash is sufficient.
 */
public final class OneTimeCodes {

    /** The alphabet of the codes, which omits easily confused characters. */
    private static final String ALPHABET = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

    private static final int CODE_LENGTH = 12;
    private static final int GROUP_LENGTH = 4;

    private final byte[] secret;

    /** @param secret the cluster's secret */
    public OneTimeCodes(byte[] secret) {
        this.secret = secret.clone();
    }

    /**
     * Creates a code. A repeated request gets the same code.
     *
     * @param requestId the request id, or a random string
     */
    public String create(String requestId, String studentId) {
        byte[] bytes = mac("one-time code\n" + requestId, studentId);
        var code = new StringBuilder();
        for (int i = 0; i < CODE_LENGTH; i++) {
            code.append(i > 0 && i % GROUP_LENGTH == 0 ? "-" : "")
                    .append(ALPHABET.charAt(bytes[i] & (ALPHABET.length() - 1)));
        }
        return code.toString();
    }

    /** Returns the hash to store for a code. Ignores spaces, dashes and letter case. */
    public String hash(String code, String studentId) {
        String normalizedCode = code.toUpperCase(Locale.ROOT).replaceAll("[^0-9A-Z]", "");
        return Base64.getEncoder().withoutPadding().encodeToString(mac("code hash\n" + normalizedCode, studentId));
    }

    /** Returns whether the code matches the hash. Compares in constant time. */
    public boolean matches(String code, String studentId, String hash) {
        return MessageDigest.isEqual(
                hash(code, studentId).getBytes(StandardCharsets.US_ASCII), hash.getBytes(StandardCharsets.US_ASCII));
    }

    private byte[] mac(String purpose, String studentId) {
        return Hmac.of(secret, purpose + "\n" + TypedText.comparisonKey(studentId));
    }
}
