package dlsms.integration.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/** Packs a list of strings into one signed, URL-safe token, and unpacks such tokens. Thread-safe. */
final class SignedTokenCodec {

    private static final int SIGNATURE_BYTES = 16;
    private static final int TOKEN_CHARS_MAX = 2_000;
    private static final Base64.Encoder BASE_64 = Base64.getUrlEncoder().withoutPadding();

    private final Supplier<byte[]> secret;
    private final String purpose;

    /** @param purpose included in the signature, so that one kind of token can't be used as another */
    SignedTokenCodec(Supplier<byte[]> secret, String purpose) {
        this.secret = secret;
        this.purpose = purpose;
    }

    /**
     * @param parts the strings to pack, which must not contain line breaks
     * @param associatedData extra data that is signed but not included in the token
     */
    String encode(List<String> parts, String associatedData) {
        String payload = BASE_64.encodeToString(String.join("\n", parts).getBytes(StandardCharsets.UTF_8));
        byte[] signature = Hmac.of(secret.get(), purpose + "\n" + payload + "\n" + associatedData);
        return payload + "." + BASE_64.encodeToString(Arrays.copyOf(signature, SIGNATURE_BYTES));
    }

    /** Returns the parts of a token without checking its signature, or an empty list if the token is malformed. */
    static List<String> decodeUnverified(String token) {
        int dot = token.indexOf('.');
        try {
            return dot < 0 || token.length() > TOKEN_CHARS_MAX
                    ? List.of()
                    : List.of(new String(Base64.getUrlDecoder().decode(token.substring(0, dot)), StandardCharsets.UTF_8)
                            .split("\n", -1));
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    boolean verify(String token, String associatedData) {
        return MessageDigest.isEqual(
                encode(decodeUnverified(token), associatedData).getBytes(StandardCharsets.UTF_8),
                token.getBytes(StandardCharsets.UTF_8));
    }
}
