package dlsms.integration.cache;

/**
 * Cache statistics, for operators.
 *
 * @param localHits answers found in this process
 * @param redisHits answers found in Redis
 * @param coalescedLookups answers that were already being computed for another caller
 * @param misses answers that had to be computed
 * @param localBytes the in-process cache's approximate memory use
 * @param redis the Redis statistics
 */
public record CacheStatistics(
        long localHits, long redisHits, long coalescedLookups, long misses, long localBytes, Redis redis) {

    /**
     * Redis statistics.
     *
     * @param isConnected whether there is a connection
     * @param readBreakerState the circuit breaker state for lookups: 0 closed, 1 half open, 2 open
     * @param writeBreakerState the circuit breaker state for writes, with the same values
     * @param lookupsSkipped lookups skipped because Redis is unavailable, the breaker is open or the branch has just
     *     changed
     * @param errors failed commands, including timeouts
     * @param invalidValues invalid values under our keys
     * @param writes stored answers
     * @param writesDropped writes skipped because of the size or concurrency limit, or because Redis was unavailable
     * @param keysDeleted deleted obsolete keys
     * @param invalidationsReceived invalidation messages received for this cluster
     */
    public record Redis(
            boolean isConnected,
            int readBreakerState,
            int writeBreakerState,
            long lookupsSkipped,
            long errors,
            long invalidValues,
            long writes,
            long writesDropped,
            long keysDeleted,
            long invalidationsReceived) {

        /** The statistics of a node without Redis. */
        static final Redis NONE = new Redis(false, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }
}
