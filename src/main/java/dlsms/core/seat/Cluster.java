package dlsms.core.seat;

import java.util.Arrays;

/**
 * The identity that the cluster generated at its first start.
 *
 * @param tokenSecret the key that signs tokens if no secret is configured; never shown
 */
public record Cluster(String id, byte[] tokenSecret) {

    @Override
    public boolean equals(Object other) {
        return other instanceof Cluster cluster
                && id.equals(cluster.id)
                && Arrays.equals(tokenSecret, cluster.tokenSecret);
    }

    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public String toString() {
        return "Cluster(" + id + ")";
    }
}
