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
    private final long intervalNanos;
    private final long burstNanos;
    private final Map<K, Long> refilledAtNanos;

    /**
     * @param nanoClock a clock like {@link System#nanoTime}
     * @param keysMax the maximum number of keys to track
     */
    public RateLimiter(LongSupplier nanoClock, int burstMax, Duration refillInterval, int keysMax) {
        this.nanoClock = nanoClock;
        this.intervalNanos = refillInterval.toNanos();
        this.burstNanos = (burstMax - 1) * intervalNanos;
        this.refilledAtNanos = new LruMap<>(keysMax);
    }

    /** Returns how long to wait until the next event for this key is allowed, or 0 if it is allowed now. */
    public synchronized long waitMillis(K key) {
        Long until = refilledAtNanos.get(key);
        long nanos = until == null ? 0 : until - nanoClock.getAsLong() - burstNanos;
        return nanos <= 0 ? 0 : nanos / 1_000_000 + 1;
    }

    /** Counts one event against the key's limit. */
    public synchronized void consume(K key) {
        long now = nanoClock.getAsLong();
        Long until = refilledAtNanos.get(key);
        long from = until == null || until - now < 0 ? now : until;
        refilledAtNanos.put(key, Math.min(from + intervalNanos, now + burstNanos + intervalNanos));
    }

    /** Reverses {@link #consume}. */
    synchronized void refund(K key) {
        refilledAtNanos.computeIfPresent(key, (same, until) -> until - intervalNanos);
    }

    synchronized void reset(K key) {
        refilledAtNanos.remove(key);
    }

    synchronized int keyCount() {
        return refilledAtNanos.size();
    }

    /** A bounded LRU map. Not thread-safe. */
    static final class LruMap<K, V> extends LinkedHashMap<K, V> {

        private static final long serialVersionUID = 1;

        private final int keysMax;

        LruMap(int keysMax) {
            super(16, 0.75f, true);
            this.keysMax = keysMax;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > keysMax;
        }
    }
}
