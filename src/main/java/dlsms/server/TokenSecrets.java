package dlsms.server;

import dlsms.core.seat.Cluster;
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
 * @param given the secrets; an empty array stands for the cluster-generated secret
 * @param ignored number of lines in the file that are not valid secrets
 */
public record TokenSecrets(List<byte[]> given, int ignored) {

    private static final Logger LOG = LoggerFactory.getLogger(TokenSecrets.class);

    /** The default when no secret is configured: only the cluster-generated secret. */
    static final TokenSecrets OF_CLUSTER = new TokenSecrets(List.of(new byte[0]), 0);

    /** The line in the secret file that stands for the cluster's own secret. */
    static final String CLUSTER = "cluster";

    static final int BYTES_MIN = 32;

    /** The maximum number of secrets. */
    static final int SECRETS_MAX = 4;

    /**
     * Reads one secret per line. Ignores lines that are too short to be a secret, such as the last line of a long
     * secret that openssl has wrapped.
     *
     * @throws FatalCondition if the first line is not a valid secret
     */
    static TokenSecrets parse(List<String> lines) {
        List<byte[]> secrets = new ArrayList<>();
        int ignored = 0;
        for (String line : lines.isEmpty() ? List.of("") : lines) {
            byte[] secret = line.strip().getBytes(StandardCharsets.UTF_8);
            if (line.strip().equals(CLUSTER)) {
                secrets.add(new byte[0]);
            } else if (secrets.isEmpty()) {
                secrets.add(checked(secret));
            } else if (secret.length >= BYTES_MIN && secrets.size() < SECRETS_MAX) {
                secrets.add(secret);
            } else if (secret.length > 0) {
                ignored += 1;
            }
        }
        return new TokenSecrets(List.copyOf(secrets), ignored);
    }

    /**
     * Uses the whole string as a single secret.
     *
     * @throws FatalCondition if it is too short
     */
    static TokenSecrets one(String text) {
        return new TokenSecrets(List.of(checked(text.getBytes(StandardCharsets.UTF_8))), 0);
    }

    private static byte[] checked(byte[] secret) {
        if (secret.length < BYTES_MIN) {
            throw FatalCondition.usage(
                    "the token secret has " + secret.length + " bytes, at least " + BYTES_MIN + " are needed");
        }
        return secret;
    }

    /** Returns a supplier of the node's secrets, including the one that the cluster generates at its first start. */
    Supplier<List<byte[]>> with(Supplier<Optional<Cluster>> cluster) {
        if (ignored > 0) {
            LOG.warn(
                    "event=token-secrets-ignored lines={} a further secret is a line of at least {} bytes, and"
                            + " there are at most {}",
                    ignored,
                    BYTES_MIN,
                    SECRETS_MAX);
        }
        return () -> with(cluster.get().map(Cluster::tokenSecret));
    }

    /**
     * Returns the secrets with the cluster-generated secret filled in. Returns an empty list if that secret is the
     * signing secret but doesn't exist yet.
     */
    List<byte[]> with(Optional<byte[]> ofCluster) {
        if (given.getFirst().length == 0 && ofCluster.isEmpty()) {
            return List.of();
        }
        // A plain loop, because this runs on every call and a stream took 2% of the I/O thread's time.
        var secrets = new ArrayList<byte[]>(given.size());
        for (byte[] secret : given) {
            if (secret.length > 0) {
                secrets.add(secret);
            } else if (ofCluster.isPresent()) {
                secrets.add(ofCluster.get());
            }
        }
        return secrets;
    }

    @Override
    public String toString() {
        return "TokenSecrets(" + given.size() + ")";
    }
}
