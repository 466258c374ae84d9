package dlsms.integration.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.SignedJWT;
import dlsms.core.model.Cluster;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.UserId;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decides which tokens a restored cluster accepts from other clusters. Two clusters that were restored from one backup
 * may later assign the same user id to different people. A token is therefore accepted only if its user id means the
 * same account in the issuing cluster and in this one.
 */
final class TokenOrigins {

    /**
     * The claim that identifies the restored cluster that issued a token. The signature is not enough, because several
     * clusters may share a configured secret.
     */
    static final String CLUSTER_CLAIM = "cluster";

    private TokenOrigins() {}

    /** Returns the value of {@link #CLUSTER_CLAIM}, or empty if the cluster was never restored. */
    static Optional<String> claimValue(Cluster cluster) {
        return cluster.predecessors().isEmpty()
                ? Optional.empty()
                : Optional.of(TokenKeys.Key.fingerprintOf(cluster.tokenSecret()));
    }

    /** Returns whether the token is authentic and belongs to an account of this cluster. */
    static boolean accepts(TokenKeys keys, SignedJWT token, TokenStatus.Valid content)
            throws JOSEException, ParseException {
        boolean hasValidSignature = keys.verifySignature(token);
        if (keys.cluster().isEmpty()) {
            return hasValidSignature;
        }
        Cluster cluster = keys.cluster().get();
        if (hasValidSignature) {
            return isForSameAccount(cluster, token, content);
        }
        // No current secret matches, but the token may be signed with a secret from before a restore. Accept those old
        // secrets only if the secret stored in the cluster is still in use. An operator who replaces the stored secret
        // with a configured one thereby revokes the old secrets too.
        return keys.keys().stream().anyMatch(key -> Arrays.equals(key.secret(), cluster.tokenSecret()))
                && isPreRestoreApiKey(cluster, token, content);
    }

    private static boolean isForSameAccount(Cluster cluster, SignedJWT token, TokenStatus.Valid content)
            throws ParseException {
        UserId user = content.actor().user();
        String clusterClaim = token.getJWTClaimsSet().getStringClaim(CLUSTER_CLAIM);
        return clusterClaim == null
                ? cluster.predecessors().stream()
                        .allMatch(each ->
                                each.includes(user) || content.signedInAt().isAfter(each.restored()))
                : cluster.secretsFor(user).stream()
                        .map(TokenKeys.Key::fingerprintOf)
                        .anyMatch(clusterClaim::equals);
    }

    // Returns whether the token is an API key from before a restore. Session tokens from that time are not accepted:
    // the user may have signed out after the backup was made, and can simply sign in again.
    private static boolean isPreRestoreApiKey(Cluster cluster, SignedJWT token, TokenStatus.Valid content)
            throws JOSEException {
        if (!MachineAccountIds.isProgram(content.studentId())) {
            return false;
        }
        for (byte[] secret : cluster.secretsFor(content.actor().user())) {
            if (token.verify(new MACVerifier(secret))) {
                return true;
            }
        }
        return false;
    }
}
