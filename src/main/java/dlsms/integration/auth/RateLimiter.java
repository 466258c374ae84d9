package dlsms.integration.auth;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * A per-key rate limiter that allows an initial burst and then one event per interval. Tracks a bounded number of keys
 * and evicts the least recently used. Thread-safe.
 */
public final class RateLimiter<K> {

    private final LongSupplier nanoClock;
    private final long eachNanos;
    private final long aheadNanosMax;
    private final Map<K, Long> spentUntil;

    /**
     * @param nanoClock a clock like {@link System#nanoTime}
     * @param keysMax the maximum number of keys to track
     */
    public RateLimiter(LongSupplier nanoClock, int atOnce, Duration each, int keysMax) {
        this.nanoClock = nanoClock;
        this.eachNanos = each.toNanos();
        this.aheadNanosMax = (atOnce - 1) * eachNanos;
        this.spentUntil = new RecentKeys<>(keysMax);
    }

    /** Returns how long to wait until the next event for this key is allowed, or 0 if it is allowed now. */
    public synchronized long waitMillis(K key) {
        Long until = spentUntil.get(key);
        long nanos = until == null ? 0 : until - nanoClock.getAsLong() - aheadNanosMax;
        return nanos <= 0 ? 0 : nanos / 1_000_000 + 1;
    }

    /** Counts one event against the key's limit. */
    public synchronized void spend(K key) {
        long now = nanoClock.getAsLong();
        Long until = spentUntil.get(key);
        long from = until == null || until - now < 0 ? now : until;
        spentUntil.put(key, Math.min(from + eachNanos, now + aheadNanosMax + eachNanos));
    }

    /** Reverses {@link #spend}. */
    synchronized void refund(K key) {
        spentUntil.computeIfPresent(key, (same, until) -> until - eachNanos);
    }

    synchronized void forget(K key) {
        spentUntil.remove(key);
    }

    synchronized int keys() {
        return spentUntil.size();
    }

    /** A bounded LRU map. Not thread-safe. */
    static final class RecentKeys<K, V> extends LinkedHashMap<K, V> {

        private static final long serialVersionUID = 1;

        private final int keysMax;

        RecentKeys(int keysMax) {
            super(16, 0.75f, true);
            this.keysMax = keysMax;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > keysMax;
        }
    }
}
