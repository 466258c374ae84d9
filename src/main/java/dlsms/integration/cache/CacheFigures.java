package dlsms.integration.cache;

/**
 * Statistics of the cache, for operators.
 *
 * @param localHits answers found in this process
 * @param redisHits answers found in Redis
 * @param joined answers that were already being computed for another caller
 * @param misses answers that had to be computed
 * @param localBytes approximate memory of the answers in this process
 * @param redis statistics of Redis
 */
public record CacheFigures(long localHits, long redisHits, long joined, long misses, long localBytes, Redis redis) {

    /**
     * Statistics of Redis.
     *
     * @param connected whether there is a connection
     * @param readsBreaker the circuit breaker for lookups: 0 closed, 1 half open, 2 open
     * @param storesBreaker the circuit breaker for writes, with the same values
     * @param notAsked lookups skipped because Redis is unavailable, the breaker is open or the branch has just changed
     * @param errors failed commands, including timeouts
     * @param badValues invalid values under our keys
     * @param stores stored answers
     * @param storesDropped answers that were not stored because they were too large or too many, or Redis was
     *     unavailable
     * @param unlinked deleted keys of older versions
     * @param invalidationsHeard received invalidation messages for this cluster
     */
    public record Redis(
            boolean connected,
            int readsBreaker,
            int storesBreaker,
            long notAsked,
            long errors,
            long badValues,
            long stores,
            long storesDropped,
            long unlinked,
            long invalidationsHeard) {

        /** The statistics of a node without Redis. */
        static final Redis NONE = new Redis(false, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    }
}
