package dlsms.integration.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.SignedJWT;
import dlsms.core.model.Cluster;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The current token secrets, with a cache of the tokens verified with them. When the secrets change, a new instance
 * starts with an empty cache. Thread-safe.
 *
 * @param keys at least one key; the first is used for signing, and all are used for verifying
 * @param cluster empty if this node doesn't know its cluster yet
 */
record TokenKeys(List<Key> keys, Optional<Cluster> cluster, ConcurrentMap<String, TokenStatus.Valid> verifiedTokens) {

    private static final int FINGERPRINT_BYTES = 8;

    /**
     * The string that is signed to compute a fingerprint. It is not a valid token, so its signature is safe to publish.
     */
    private static final String FINGERPRINT_INPUT = "fingerprint of a dlsms token secret";

    /**
     * A token secret with its signer and verifier.
     *
     * @param fingerprint a fingerprint that identifies the secret without revealing it
     */
    record Key(byte[] secret, JWSSigner signer, JWSVerifier verifier, String fingerprint) {

        static Key of(byte[] secret) {
            try {
                return new Key(secret.clone(), new MACSigner(secret), new MACVerifier(secret), fingerprintOf(secret));
            } catch (JOSEException e) {
                throw new IllegalArgumentException(
                        "a token secret has at least " + Tokens.SECRET_BYTES_MIN + " bytes, not " + secret.length, e);
            }
        }

        static String fingerprintOf(byte[] secret) {
            return HexFormat.of().formatHex(Hmac.of(secret, FINGERPRINT_INPUT), 0, FINGERPRINT_BYTES);
        }

        @Override
        public String toString() {
            return "Key(" + fingerprint + ")";
        }
    }

    static TokenKeys of(List<byte[]> secrets, Optional<Cluster> cluster) {
        return new TokenKeys(secrets.stream().map(Key::of).toList(), cluster, new ConcurrentHashMap<>());
    }

    boolean hasSecrets(List<byte[]> others) {
        if (others.size() != keys.size()) {
            return false;
        }
        for (int i = 0; i < keys.size(); i++) {
            if (!Arrays.equals(keys.get(i).secret(), others.get(i))) {
                return false;
            }
        }
        return true;
    }

    JWSSigner signer() {
        return keys.getFirst().signer();
    }

    /** Returns whether the token was signed with one of the secrets. */
    boolean verifySignature(SignedJWT token) throws JOSEException {
        for (Key key : keys) {
            if (token.verify(key.verifier())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String toString() {
        return "TokenKeys" + keys;
    }
}
