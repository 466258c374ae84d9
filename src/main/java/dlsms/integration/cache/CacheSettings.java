package dlsms.integration.cache;

import java.time.Duration;

/**
 * Limits of the cache.
 *
 * @param timeout how long a caller waits for Redis before the answer is computed
 * @param settle if a branch changed more recently than this, Redis isn't used, because the branch may change again at
 *     once
 * @param ttl the lifetime of answers in Redis
 * @param localBytesMax the approximate memory for answers in this process. An answer larger than an eighth of it isn't
 *     stored; a list of 20,000 seats is smaller
 * @param answerBytesMax the largest answer that is written to Redis or read from it
 * @param storesMax the maximum number of concurrent writes to Redis; further ones are skipped
 */
public record CacheSettings(
        Duration timeout, Duration settle, Duration ttl, long localBytesMax, int answerBytesMax, int storesMax) {

    public static final CacheSettings DEFAULT = new CacheSettings(
            Duration.ofMillis(25), Duration.ofMillis(50), Duration.ofSeconds(60), 16L << 20, 1 << 20, 128);
}
