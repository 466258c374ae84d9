package dlsms.feature.messages.push;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dlsms.core.model.PushSubscription;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts push messages as a browser does. Derives the keys with HMACs, following RFC 8291, section 3.4. */
final class FakePushBrowser {

    private static final int HEADER_BYTES = 16 + 4 + 1 + 65;

    private final KeyPair pair;
    private final byte[] secret = new byte[16];
    final PushSubscription.Keys keys;

    FakePushBrowser() throws GeneralSecurityException {
        pair = CurveKeys.generate();
        new SecureRandom().nextBytes(secret);
        keys = new PushSubscription.Keys(encoded(CurveKeys.encode(pair.getPublic())), encoded(secret));
    }

    private static String encoded(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    String read(byte[] message) throws GeneralSecurityException {
        var header = ByteBuffer.wrap(message);
        byte[] salt = new byte[16];
        header.get(salt);
        if (header.getInt() < message.length - HEADER_BYTES || header.get() != 65) {
            throw new GeneralSecurityException("not one record with a key of 65 bytes");
        }
        byte[] theirs = new byte[65];
        header.get(theirs);
        byte[] shared = CurveKeys.sharedSecret(pair.getPrivate(), CurveKeys.decodePublic(theirs));
        byte[] about = joined("WebPush: info\0".getBytes(US_ASCII), CurveKeys.encode(pair.getPublic()), theirs);
        byte[] inputKey = hmac(hmac(secret, shared), joined(about, new byte[] {1}));
        byte[] key = hmac(salt, inputKey);
        byte[] contentKey = hmac(key, "Content-Encoding: aes128gcm\0\1".getBytes(US_ASCII));
        byte[] nonce = hmac(key, "Content-Encoding: nonce\0\1".getBytes(US_ASCII));
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(contentKey, 0, 16, "AES"),
                new GCMParameterSpec(128, nonce, 0, 12));
        byte[] text = cipher.doFinal(message, HEADER_BYTES, message.length - HEADER_BYTES);
        if (text[text.length - 1] != 2) {
            throw new GeneralSecurityException("not the last record");
        }
        return new String(Arrays.copyOf(text, text.length - 1), UTF_8);
    }

    private static byte[] hmac(byte[] key, byte[] text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text);
    }

    private static byte[] joined(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
