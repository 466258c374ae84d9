package dlsms.integration.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/** Packs a list of strings into one signed, URL-safe token, and unpacks such tokens. Thread-safe. */
final class SignedTexts {

    private static final int SIGNATURE_BYTES = 16;
    private static final int CHARS_MAX = 2_000;
    private static final Base64.Encoder BASE_64 = Base64.getUrlEncoder().withoutPadding();

    private final Supplier<byte[]> secret;
    private final String purpose;

    /** @param purpose included in the signature, so that one kind of token can't be used as another */
    SignedTexts(Supplier<byte[]> secret, String purpose) {
        this.secret = secret;
        this.purpose = purpose;
    }

    /**
     * @param parts the strings to pack, which must not contain line breaks
     * @param bound extra data that is signed but not included in the token
     */
    String write(List<String> parts, String bound) {
        String packed = BASE_64.encodeToString(String.join("\n", parts).getBytes(StandardCharsets.UTF_8));
        byte[] signature = Hmac.of(secret.get(), purpose + "\n" + packed + "\n" + bound);
        return packed + "." + BASE_64.encodeToString(Arrays.copyOf(signature, SIGNATURE_BYTES));
    }

    /** Returns the parts of a token without checking its signature, or an empty list if the token is malformed. */
    static List<String> read(String word) {
        int dot = word.indexOf('.');
        try {
            return dot < 0 || word.length() > CHARS_MAX
                    ? List.of()
                    : List.of(new String(Base64.getUrlDecoder().decode(word.substring(0, dot)), StandardCharsets.UTF_8)
                            .split("\n", -1));
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    boolean isSigned(String word, String bound) {
        return MessageDigest.isEqual(
                write(read(word), bound).getBytes(StandardCharsets.UTF_8), word.getBytes(StandardCharsets.UTF_8));
    }
}
