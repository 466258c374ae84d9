package dlsms.engine.hash;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 hashes. Text is encoded as UTF-8. */
public final class Sha256 {

    private Sha256() {}

    /** Returns a new digest, for callers that hash a stream or many values. */
    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public static byte[] of(String text) {
        return digest().digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns 64 hexadecimal digits in lower case, as {@code sha256sum} prints them. */
    public static String hex(String text) {
        return HexFormat.of().formatHex(of(text));
    }
}
