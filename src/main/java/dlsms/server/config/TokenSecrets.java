package dlsms.server.config;

import dlsms.core.model.Cluster;
import dlsms.server.exit.FatalCondition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configured token secrets. The first secret signs tokens, and all are accepted for verification.
 *
 * @param configuredSecrets the secrets; an empty array stands for the cluster-generated secret
 * @param ignoredLineCount number of lines in the file that are not valid secrets
 */
public record TokenSecrets(List<byte[]> configuredSecrets, int ignoredLineCount) {

    private static final Logger LOG = LoggerFactory.getLogger(TokenSecrets.class);

    /** The default when no secret is configured: only the cluster-generated secret. */
    static final TokenSecrets DEFAULT = new TokenSecrets(List.of(new byte[0]), 0);

    /** The line in the secret file that stands for the cluster's own secret. */
    static final String CLUSTER_KEYWORD = "cluster";

    static final int SECRET_BYTES_MIN = 32;

    static final int SECRETS_MAX = 4;

    /**
     * Reads one secret per line. Ignores lines that are too short to be a secret, such as the last line of a long
     * secret that openssl has wrapped.
     *
     * @throws FatalCondition if the first line is not a valid secret
     */
    static TokenSecrets parse(List<String> lines) {
        List<byte[]> secrets = new ArrayList<>();
        int ignoredCount = 0;
        for (String line : lines.isEmpty() ? List.of("") : lines) {
            byte[] secret = line.strip().getBytes(StandardCharsets.UTF_8);
            if (line.strip().equals(CLUSTER_KEYWORD)) {
                secrets.add(new byte[0]);
            } else if (secrets.isEmpty()) {
                secrets.add(requireMinLength(secret));
            } else if (secret.length >= SECRET_BYTES_MIN && secrets.size() < SECRETS_MAX) {
                secrets.add(secret);
            } else if (secret.length > 0) {
                ignoredCount += 1;
            }
        }
        return new TokenSecrets(List.copyOf(secrets), ignoredCount);
    }

    /**
     * Uses the whole string as a single secret.
     *
     * @throws FatalCondition if it is too short
     */
    static TokenSecrets of(String text) {
        return new TokenSecrets(List.of(requireMinLength(text.getBytes(StandardCharsets.UTF_8))), 0);
    }

    private static byte[] requireMinLength(byte[] secret) {
        if (secret.length < SECRET_BYTES_MIN) {
            throw FatalCondition.usage(
                    "the token secret has " + secret.length + " bytes, at least " + SECRET_BYTES_MIN + " are needed");
        }
        return secret;
    }

    /** Returns a supplier of the node's secrets, including the one that the cluster generates at its first start. */
    public Supplier<List<byte[]>> resolve(Supplier<Optional<Cluster>> cluster) {
        if (ignoredLineCount > 0) {
            LOG.warn(
                    "event=token-secrets-ignored lines={} a further secret is a line of at least {} bytes, and"
                            + " there are at most {}",
                    ignoredLineCount,
                    SECRET_BYTES_MIN,
                    SECRETS_MAX);
        }
        return () -> resolve(cluster.get().map(Cluster::tokenSecret));
    }

    /**
     * Returns the secrets with the cluster-generated secret filled in. Returns an empty list if that secret is the
     * signing secret but doesn't exist yet.
     */
    List<byte[]> resolve(Optional<byte[]> clusterSecret) {
        if (configuredSecrets.getFirst().length == 0 && clusterSecret.isEmpty()) {
            return List.of();
        }
        // A plain loop, because this runs on every call and a stream took 2% of the I/O thread's time.
        var secrets = new ArrayList<byte[]>(configuredSecrets.size());
        for (byte[] secret : configuredSecrets) {
            if (secret.length > 0) {
                secrets.add(secret);
            } else if (clusterSecret.isPresent()) {
                secrets.add(clusterSecret.get());
            }
        }
        return secrets;
    }

    @Override
    public String toString() {
        return "TokenSecrets(" + configuredSecrets.size() + ")";
    }
}
