package dlsms.integration.cache;

import dlsms.engine.hash.Sha256;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The key of a cached answer. The same key always yields the same answer, as long as the answer's validity period
 * lasts.
 *
 * @param cluster the cluster's id, because log indexes of different clusters are unrelated
 * @param scope the part of the data on which the answer depends, such as one branch; see {@link #branchScope}
 * @param version the index of the last log entry that changed this data
 * @param query the query in its canonical form
 */
public record CacheKey(String cluster, String scope, long version, String query) {

    /** The cache scope of answers that depend on the seats and reservations of all branches. */
    public static final String ALL_SCOPE = "*";

    /** The scope for the seat catalogue, excluding reservations. */
    public static final String CATALOGUE_SCOPE = "@";

    private static final String PREFIX = "dlsms:";
    private static final int HASH_BYTES = 16;

    /**
     * Returns a branch's scope. The encoding ensures that it can't equal {@link #ALL_SCOPE} or
     * {@link #CATALOGUE_SCOPE}.
     */
    public static String branchScope(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("*", "%2A");
    }

    /** Returns the common prefix of a scope's Redis keys. */
    static String prefix(String cluster, String scope) {
        return PREFIX + cluster + ":" + scope + ":";
    }

    /** Returns the Redis key of the sorted set that lists a scope's keys. */
    static String indexKey(String cluster, String scope) {
        return prefix(cluster, scope) + "keys";
    }

    /** Returns the Redis key. */
    String redisKey() {
        return prefix(cluster, scope) + version + ":" + hash(query);
    }

    private static String hash(String query) {
        byte[] hash = Sha256.of(query);
        return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    }
}
