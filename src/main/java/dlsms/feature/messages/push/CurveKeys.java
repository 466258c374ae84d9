package dlsms.feature.messages.push;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import javax.crypto.KeyAgreement;

/** Keys on the curve P-256. Public keys are encoded as uncompressed points: the byte 4, then both coordinates. */
final class CurveKeys {

    static final ECParameterSpec CURVE = curve();

    private static final String CURVE_NAME = "secp256r1";
    private static final int COORDINATE_BYTES = 32;
    private static final int PUBLIC_KEY_BYTES = 1 + 2 * COORDINATE_BYTES;
    private static final byte UNCOMPRESSED_POINT_PREFIX = 4;

    private CurveKeys() {}

    private static ECParameterSpec curve() {
        try {
            var parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(new ECGenParameterSpec(CURVE_NAME));
            return parameters.getParameterSpec(ECParameterSpec.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK knows " + CURVE_NAME, e);
        }
    }

    static KeyPair generate() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(CURVE);
        return generator.generateKeyPair();
    }

    static byte[] encode(PublicKey key) {
        ECPoint point = ((ECPublicKey) key).getW();
        return ByteBuffer.allocate(PUBLIC_KEY_BYTES)
                .put(UNCOMPRESSED_POINT_PREFIX)
                .put(toFixedLength(point.getAffineX()))
                .put(toFixedLength(point.getAffineY()))
                .array();
    }

    private static byte[] toFixedLength(BigInteger number) {
        byte[] digits = number.toByteArray(); // may have a sign byte, or fewer than 32 bytes
        byte[] bytes = new byte[COORDINATE_BYTES];
        int length = Math.min(digits.length, COORDINATE_BYTES);
        System.arraycopy(digits, digits.length - length, bytes, COORDINATE_BYTES - length, length);
        return bytes;
    }

    /** @throws GeneralSecurityException if the bytes are not a public key */
    static PublicKey decodePublic(byte[] bytes) throws GeneralSecurityException {
        if (bytes.length != PUBLIC_KEY_BYTES || bytes[0] != UNCOMPRESSED_POINT_PREFIX) {
            throw new GeneralSecurityException("a public key has " + PUBLIC_KEY_BYTES + " bytes and begins with 4");
        }
        return publicKey(new ECPoint(
                new BigInteger(1, bytes, 1, COORDINATE_BYTES),
                new BigInteger(1, bytes, 1 + COORDINATE_BYTES, COORDINATE_BYTES)));
    }

    static PublicKey publicKey(ECPoint point) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePublic(new ECPublicKeySpec(point, CURVE));
    }

    static PrivateKey privateKey(BigInteger number) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePrivate(new ECPrivateKeySpec(number, CURVE));
    }

    /** Returns the ECDH shared secret, which is the x coordinate of the product of the two keys. */
    static byte[] sharedSecret(PrivateKey privateKey, PublicKey peerKey) throws GeneralSecurityException {
        var agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(privateKey);
        agreement.doPhase(peerKey, true); // rejects a point that is not on the curve
        return agreement.generateSecret();
    }
}
