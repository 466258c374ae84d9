package dlsms.core.lot;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-256 of texts in UTF-8. Not thread-safe. */
public final class Sha256 {

    private final MessageDigest digest;

    public Sha256() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    public byte[] of(String text) {
        return digest.digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns 64 hexadecimal digits in lower case, as {@code sha256sum} prints them. */
    public String hex(String text) {
        return HexFormat.of().formatHex(of(text));
    }
}
