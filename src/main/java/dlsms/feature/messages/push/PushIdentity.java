package dlsms.feature.messages.push;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.math.BigInteger;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Identifies this library to push services with VAPID (RFC 8292). Browsers accept only messages signed with the key
 * that they subscribed with, so the key pair is derived from the cluster's secret and is the same on all nodes.
 */
final class PushIdentity {

    /** The lifetime of a token. RFC 8292, section 2, allows at most 24 hours. */
    private static final Duration TOKEN_LIFETIME = Duration.ofHours(12);

    /** How long a token is reused. Apple asks senders not to renew it more than once an hour. */
    private static final Duration TOKEN_REUSE_PERIOD = Duration.ofHours(6);

    /**
     * The maximum number of cached tokens. Each origin needs a token, and wildcards in the allowlist permit any number
     * of origins.
     */
    private static final int CACHED_TOKENS_MAX = 1_000;

    /** The curve order's 256 bits plus 64, which makes all keys equally likely (FIPS 186-5, appendix A.2.1). */
    private static final int KEY_BYTES = 40;

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final PrivateKey key;
    private final PublicKey publicKey;

    // The tokens by origin and contact. Guarded by this.
    private final SequencedMap<String, Token> tokens = new LinkedHashMap<>();

    private record Token(String header, Instant createdAt) {}

    private PushIdentity(PrivateKey key, PublicKey publicKey) {
        this.key = key;
        this.publicKey = publicKey;
    }

    static PushIdentity of(byte[] secret) {
        try {
            byte[] random = PushCipher.deriveKey(secret, new byte[0], "web push key".getBytes(US_ASCII), KEY_BYTES);
            BigInteger maxScalar = CurveKeys.CURVE.getOrder().subtract(BigInteger.ONE);
            PrivateKey key = CurveKeys.privateKey(
                    new BigInteger(1, random).mod(maxScalar).add(BigInteger.ONE));
            return new PushIdentity(key, derivePublicKey(key));
        } catch (GeneralSecurityException | JOSEException e) {
            throw new IllegalStateException("every JDK knows the algorithms", e);
        }
    }

    /**
     * Derives the public key from the private key, for which the JDK has no method. ECDH with the curve's generator
     * yields the public key's x coordinate. The y coordinate is one of two square roots, and a test signature shows
     * which.
     */
    private static PublicKey derivePublicKey(PrivateKey key) throws GeneralSecurityException, JOSEException {
        var curve = CurveKeys.CURVE.getCurve();
        BigInteger prime = ((ECFieldFp) curve.getField()).getP();
        var x = new BigInteger(1, CurveKeys.sharedSecret(key, CurveKeys.publicKey(CurveKeys.CURVE.getGenerator())));
        BigInteger square = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB());
        // Take the modular square root. This formula works because the prime is 3 modulo 4.
        BigInteger y = square.modPow(prime.add(BigInteger.ONE).shiftRight(2), prime);
        PublicKey candidate = CurveKeys.publicKey(new ECPoint(x, y));
        return sign(key, new JWTClaimsSet.Builder().build()).verify(new ECDSAVerifier((ECPublicKey) candidate))
                ? candidate
                : CurveKeys.publicKey(new ECPoint(x, prime.subtract(y)));
    }

    private static SignedJWT sign(PrivateKey key, JWTClaimsSet claims) throws JOSEException {
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256)
                        .type(JOSEObjectType.JWT)
                        .build(),
                claims);
        token.sign(new ECDSASigner(key, Curve.P_256));
        return token;
    }

    /** Returns the public key in base64url, the form that browsers expect. */
    String publicKey() {
        return BASE64.encodeToString(CurveKeys.encode(publicKey));
    }

    /**
     * Returns the {@code Authorization} header for a push message.
     *
     * @param contact a URL at which the push service can reach the operator
     */
    synchronized String authorization(URI endpoint, Optional<URI> contact, Instant now)
            throws GeneralSecurityException {
        String audience = PushServices.origin(endpoint) + " " + contact;
        Token token = tokens.get(audience);
        if (token == null || Duration.between(token.createdAt(), now).abs().compareTo(TOKEN_REUSE_PERIOD) >= 0) {
            token = new Token(newAuthorization(endpoint, contact, now), now);
            tokens.putLast(audience, token);
            if (tokens.size() > CACHED_TOKENS_MAX) {
                tokens.pollFirstEntry();
            }
        }
        return token.header();
    }

    private String newAuthorization(URI endpoint, Optional<URI> contact, Instant now) throws GeneralSecurityException {
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .audience(PushServices.origin(endpoint))
                .expirationTime(Date.from(now.plus(TOKEN_LIFETIME)))
                .subject(contact.map(URI::toString).orElse(null))
                .build();
        try {
            return "vapid t=" + sign(key, claims).serialize() + ", k=" + publicKey();
        } catch (JOSEException e) {
            throw new GeneralSecurityException(e);
        }
    }
}
