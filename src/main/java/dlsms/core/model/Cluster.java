package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The identity that the cluster generated at its first start.
 *
 * @param tokenSecret the key that signs tokens if no secret is configured; never shown
 * @param firstId the id that the installation had before any restore or recovery
 * @param predecessors the earlier clusters in the chain of restores that led to this cluster, oldest first
 * @param inheritedEntries for each earlier cluster, by its id, the last of its log entries that a restore or recovery
 *     has kept, counted without skipped indexes
 */
public record Cluster(
        String id,
        byte[] tokenSecret,
        String firstId,
        List<Predecessor> predecessors,
        Map<String, Long> inheritedEntries) {

    /** Creates the identity of a cluster that was never restored. */
    public Cluster(String id, byte[] tokenSecret) {
        this(id, tokenSecret, id, List.of(), new TreeMap<>());
    }

    /**
     * An earlier cluster whose backup was restored to create this cluster, directly or through further restores.
     *
     * <p>Keys signed with the earlier cluster's secret are accepted only for user ids up to {@code lastUser}, the
     * highest id in the backup. Higher ids were assigned after the backup, so they may belong to different people in
     * the two clusters.
     */
    public record Predecessor(byte[] secret, int lastUser, Instant restored) {

        public boolean includes(UserId user) {
            return user.value() <= lastUser;
        }
    }

    /** Returns the secrets with which a user's keys may have been signed, starting with the current one. */
    public List<byte[]> secretsFor(UserId user) {
        return Stream.concat(
                        Stream.of(tokenSecret),
                        predecessors.stream()
                                .filter(each -> each.includes(user))
                                .map(Predecessor::secret))
                .toList();
    }

    /** Returns {@link #inheritedEntries} together with this cluster, whose entries have no end. */
    public Map<String, Long> lineage() {
        var lineage = new TreeMap<>(inheritedEntries);
        lineage.put(id, Long.MAX_VALUE);
        return lineage;
    }

    /** Returns the oldest secret, which changes only if a restore renews all secrets. */
    public byte[] firstSecret() {
        return predecessors.isEmpty() ? tokenSecret : predecessors.getFirst().secret();
    }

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
