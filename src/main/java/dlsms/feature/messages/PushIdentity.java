package dlsms.feature.messages;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import java.math.BigInteger;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.ECFieldFp;
import java.security.spec.ECPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * Shows push services that a message comes from this library (RFC 8292). Browsers accept only messages with the key
 * with which they have subscribed, so the key pair follows from the cluster's secret and is the same on all nodes.
 */
final class PushIdentity {

    /** At most 24 hours (RFC 8292, section 2). */
    private static final Duration VALID = Duration.ofHours(12);

    /** The curve's order has 256 bits. With 64 more, all keys are equally probable (FIPS 186-5, appendix A.2.1). */
    private static final int KEY_BYTES = 40;

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final PrivateKey key;
    private final PublicKey publicKey;

    private PushIdentity(PrivateKey key, PublicKey publicKey) {
        this.key = key;
        this.publicKey = publicKey;
    }

    static PushIdentity of(byte[] secret) {
        try {
            byte[] random = PushCipher.derive(secret, new byte[0], "web push key".getBytes(US_ASCII), KEY_BYTES);
            BigInteger last = CurveKeys.CURVE.getOrder().subtract(BigInteger.ONE);
            PrivateKey key =
                    CurveKeys.privateKey(new BigInteger(1, random).mod(last).add(BigInteger.ONE));
            return new PushIdentity(key, publicOf(key));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK knows the algorithms", e);
        }
    }

    /**
     * The JDK has no method for this. But agreeing on a secret with the curve's generator multiplies it by the key,
     * which gives one coordinate of the public key. The other one is a root, and one of two signs.
     */
    private static PublicKey publicOf(PrivateKey key) throws GeneralSecurityException {
        var curve = CurveKeys.CURVE.getCurve();
        BigInteger prime = ((ECFieldFp) curve.getField()).getP();
        var x = new BigInteger(1, CurveKeys.agree(key, CurveKeys.publicKey(CurveKeys.CURVE.getGenerator())));
        BigInteger square = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
        BigInteger y = square.modPow(prime.add(BigInteger.ONE).shiftRight(2), prime); // the prime is 3 modulo 4
        PublicKey one = CurveKeys.publicKey(new ECPoint(x, y));
        byte[] text = new byte[1];
        return isSigned(one, text, sign(key, text)) ? one : CurveKeys.publicKey(new ECPoint(x, prime.subtract(y)));
    }

    private static byte[] sign(PrivateKey key, byte[] text) throws GeneralSecurityException {
        var signature = signature();
        signature.initSign(key);
        signature.update(text);
        return signature.sign();
    }

    static boolean isSigned(PublicKey key, byte[] text, byte[] signed) throws GeneralSecurityException {
        var signature = signature();
        signature.initVerify(key);
        signature.update(text);
        return signature.verify(signed);
    }

    /** ES256 (RFC 7518, section 3.4). */
    private static Signature signature() throws GeneralSecurityException {
        return Signature.getInstance("SHA256withECDSAinP1363Format");
    }

    /** The public key in base64url, as browsers need it. */
    String publicKey() {
        return BASE64.encodeToString(CurveKeys.encode(publicKey));
    }

    /**
     * Returns the header {@code Authorization} of a message.
     *
     * @param contact where the push service can reach the operator
     */
    String authorization(URI endpoint, Optional<URI> contact, Instant now) throws GeneralSecurityException {
        var claims = new JsonObject();
        claims.addProperty("aud", PushServices.origin(endpoint));
        claims.addProperty("exp", now.plus(VALID).getEpochSecond());
        contact.ifPresent(address -> claims.addProperty("sub", address.toString()));
        String token = encoded("{\"typ\":\"JWT\",\"alg\":\"ES256\"}") + "." + encoded(claims.toString());
        String signed = BASE64.encodeToString(sign(key, token.getBytes(US_ASCII)));
        return "vapid t=" + token + "." + signed + ", k=" + publicKey();
    }

    private static String encoded(String json) {
        return BASE64.encodeToString(json.getBytes(UTF_8));
    }
}
