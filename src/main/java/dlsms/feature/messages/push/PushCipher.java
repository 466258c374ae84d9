package dlsms.feature.messages.push;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dlsms.core.model.PushSubscription;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts messages so that only the browser can read them, not its push service (RFC 8291).
 *
 * <p>We don't use zerodep-web-push-java, because it can't be tested against the example of RFC 8291.
 */
final class PushCipher {

    /** The maximum size that every push service must accept, including header and tag (RFC 8030, section 7.2). */
    static final int MESSAGE_BYTES_MAX = 4_096;

    private static final int SALT_BYTES = 16;
    private static final int SECRET_BYTES = 16;
    private static final int INPUT_KEY_BYTES = 32;
    private static final int KEY_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /** The delimiter after the plaintext of the last record. Messages here have one record (RFC 8188, section 2). */
    private static final byte LAST_RECORD_DELIMITER = 2;

    private static final SecureRandom RANDOM = new SecureRandom();

    private PushCipher() {}

    /** @throws GeneralSecurityException if the browser's keys are invalid */
    static byte[] encrypt(byte[] input, PushSubscription.Keys browserKeys) throws GeneralSecurityException {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return encrypt(input, browserKeys, CurveKeys.generate(), salt);
    }

    /** @param ephemeralKeys an ephemeral key pair, used for this message only */
    static byte[] encrypt(byte[] input, PushSubscription.Keys browserKeys, KeyPair ephemeralKeys, byte[] salt)
            throws GeneralSecurityException {
        byte[] browserKey = decode(browserKeys.publicKey());
        byte[] secret = decode(browserKeys.authSecret());
        if (secret.length != SECRET_BYTES) {
            throw new GeneralSecurityException("a browser's secret has " + SECRET_BYTES + " bytes");
        }
        byte[] serverKey = CurveKeys.encode(ephemeralKeys.getPublic());
        byte[] sharedSecret = CurveKeys.sharedSecret(ephemeralKeys.getPrivate(), CurveKeys.decodePublic(browserKey));
        byte[] info = concat("WebPush: info\0".getBytes(US_ASCII), browserKey, serverKey);
        byte[] inputKey = deriveKey(sharedSecret, secret, info, INPUT_KEY_BYTES);
        byte[] key = deriveKey(inputKey, salt, "Content-Encoding: aes128gcm\0".getBytes(US_ASCII), KEY_BYTES);
        byte[] nonce = deriveKey(inputKey, salt, "Content-Encoding: nonce\0".getBytes(US_ASCII), NONCE_BYTES);
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
        byte[] encrypted = cipher.doFinal(concat(input, new byte[] {LAST_RECORD_DELIMITER}));
        byte[] recordSize =
                ByteBuffer.allocate(Integer.BYTES).putInt(MESSAGE_BYTES_MAX).array();
        return concat(salt, recordSize, new byte[] {(byte) serverKey.length}, serverKey, encrypted);
    }

    /** Derives a key with HKDF (RFC 5869) and SHA-256. */
    static byte[] deriveKey(byte[] from, byte[] salt, byte[] info, int bytes) throws GeneralSecurityException {
        return KDF.getInstance("HKDF-SHA256")
                .deriveData(
                        HKDFParameterSpec.ofExtract().addIKM(from).addSalt(salt).thenExpand(info, bytes));
    }

    private static byte[] decode(String input) throws GeneralSecurityException {
        try {
            return Base64.getUrlDecoder().decode(input);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("not base64url", e);
        }
    }

    private static byte[] concat(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        var all = ByteBuffer.allocate(length);
        for (byte[] part : parts) {
            all.put(part);
        }
        return all.array();
    }
}
