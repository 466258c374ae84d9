package dlsms.integration.auth;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Limits how often something may happen for each key: a number of times at once, then once in each interval. It
 * remembers a limited number of keys and drops the least recently used one. Thread-safe.
 */
public final class RateLimiter<K> {

    private final LongSupplier nanoClock;
    private final long eachNanos;
    private final long aheadNanosMax;
    private final Map<K, Long> spentUntil;

    /** @param nanoClock a clock like {@link System#nanoTime} @param keysMax number of keys that are remembered */
    public RateLimiter(LongSupplier nanoClock, int atOnce, Duration each, int keysMax) {
        this.nanoClock = nanoClock;
        this.eachNanos = each.toNanos();
        this.aheadNanosMax = (atOnce - 1) * eachNanos;
        this.spentUntil = new RecentKeys<>(keysMax);
    }

    /** Returns how long the key must wait; 0 if it needn't. */
    public synchronized long waitMillis(K key) {
        Long until = spentUntil.get(key);
        long nanos = until == null ? 0 : until - nanoClock.getAsLong() - aheadNanosMax;
        return nanos <= 0 ? 0 : nanos / 1_000_000 + 1;
    }

    /** Counts one more. */
    public synchronized void spend(K key) {
        long now = nanoClock.getAsLong();
        Long until = spentUntil.get(key);
        long from = until == null || until - now < 0 ? now : until;
        spentUntil.put(key, Math.min(from + eachNanos, now + aheadNanosMax + eachNanos));
    }

    synchronized int keys() {
        return spentUntil.size();
    }

    /** A map of limited size that drops the least recently used key. Not thread-safe. */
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
