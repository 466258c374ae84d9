package dlsms.integration.cache;

import java.time.Duration;

/**
 * The cache's limits.
 *
 * @param timeout how long a caller waits for Redis before computing the answer
 * @param settleTime how long Redis is bypassed after a branch changes, because further changes are likely
 * @param ttl the lifetime of answers in Redis
 * @param localBytesMax the in-process cache's approximate memory limit. Answers larger than an eighth of it aren't
 *     stored; a list of 20,000 seats still fits
 * @param answerBytesMax the maximum size of an answer written to or read from Redis
 * @param concurrentWritesMax the maximum number of concurrent Redis writes; further writes are skipped
 */
public record CacheSettings(
        Duration timeout,
        Duration settleTime,
        Duration ttl,
        long localBytesMax,
        int answerBytesMax,
        int concurrentWritesMax) {

    public static final CacheSettings DEFAULT = new CacheSettings(
            Duration.ofMillis(25), Duration.ofMillis(50), Duration.ofSeconds(60), 16L << 20, 1 << 20, 128);
}
