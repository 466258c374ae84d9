package dlsms.integration.auth;

import dlsms.core.seat.value.TypedText;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;

/**
 * One-time codes with which people set their first password, or a new one if they forgot it. A code has sixty random
 * bits, so a fast hash is sufficient.
 */
public final class OneTimeCodes {

    /** Without characters that are easily confused. */
    private static final String LETTERS = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

    private static final int LETTERS_MAX = 12;
    private static final int GROUP = 4;

    private final byte[] secret;

    /** @param secret the cluster's secret */
    public OneTimeCodes(byte[] secret) {
        this.secret = secret.clone();
    }

    /**
     * Creates a code; the same one for a repeated request.
     *
     * @param request the request's id or a random text
     */
    public String code(String request, String studentId) {
        byte[] drawn = mac("one-time code\n" + request, studentId);
        var code = new StringBuilder();
        for (int i = 0; i < LETTERS_MAX; i++) {
            code.append(i > 0 && i % GROUP == 0 ? "-" : "").append(LETTERS.charAt(drawn[i] & (LETTERS.length() - 1)));
        }
        return code.toString();
    }

    /** Returns the hash to store. Blanks, dashes and letter case don't matter. */
    public String hash(String code, String studentId) {
        String letters = code.toUpperCase(Locale.ROOT).replaceAll("[^0-9A-Z]", "");
        return Base64.getEncoder().withoutPadding().encodeToString(mac("code hash\n" + letters, studentId));
    }

    /** Whether the code matches the hash. Takes the same time for a wrong code. */
    public boolean matches(String code, String studentId, String hash) {
        return MessageDigest.isEqual(
                hash(code, studentId).getBytes(StandardCharsets.US_ASCII), hash.getBytes(StandardCharsets.US_ASCII));
    }

    private byte[] mac(String purpose, String studentId) {
        return Hmac.of(secret, purpose + "\n" + TypedText.key(studentId));
    }
}
