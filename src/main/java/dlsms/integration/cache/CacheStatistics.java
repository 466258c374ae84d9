package dlsms.integration.cache;

/**
 * Cache statistics, for operators.
 *
 * @param localHits answers found in this process
 * @param redisHits answers found in Redis
 * @param joined answers that were already being computed for another caller
 * @param misses answers that had to be computed
 * @param localBytes the in-process cache's approximate memory use
 * @param redis the Redis statistics
 */
public record CacheStatistics(long localHits, long redisHits, long joined, long misses, long localBytes, Redis redis) {

    /**
     * Redis statistics.
     *
     * @param connected whether there is a connection
     * @param readsBreaker the circuit breaker state for lookups: 0 closed, 1 half open, 2 open
     * @param storesBreaker the circuit breaker state for writes, with the same values
     * @param lookupsSkipped lookups skipped because Redis is unavailable, the breaker is open or the branch has just
     *     changed
     * @param errors failed commands, including timeouts
     * @param invalidValues invalid values under our keys
     * @param stores stored answers
     * @param storesDropped writes skipped because of the size or concurrency limit, or because Redis was unavailable
     * @param keysDeleted deleted obsolete keys
     * @param invalidationsReceived invalidation messages received for this cluster
     */
    public record Redis(
            boolean connected,
            int readsBreaker,
            int storesBreaker,
            long lookupsSkipped,
            long errors,
            long invalidValues,
            long stores,
            long storesDropped,
            long keysDeleted,
            long invalidationsReceived) {

        /** The statistics of a node without Redis. */
        static final Redis NONE = new Redis(false, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }
}
