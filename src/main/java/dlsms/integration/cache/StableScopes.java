package dlsms.integration.cache;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Distinguishes scopes that have been stable for a while from those that change constantly. If an answer will be
 * outdated almost immediately, computing it on each node is cheaper than sharing it through Redis. Thread-safe.
 */
final class StableScopes {

    /** The maximum number of tracked scopes. At this limit the map is cleared. */
    static final int SCOPES_MAX = 10_000;

    private final long stableAfterNanos;
    private final LongSupplier nanoClock;
    private final ConcurrentHashMap<String, LastChange> lastChangeByScope = new ConcurrentHashMap<>();

    /** @param settleTime how long a scope must stay unchanged to count as stable */
    StableScopes(Duration settleTime, LongSupplier nanos) {
        this.stableAfterNanos = settleTime.toNanos();
        this.nanoClock = nanos;
    }

    private record LastChange(long version, long nanos) {}

    /**
     * Returns whether the key's scope has stayed at this version long enough to be stable, as far as this process
     * knows.
     */
    boolean isStable(CacheKey key) {
        long now = nanoClock.getAsLong();
        if (lastChangeByScope.size() >= SCOPES_MAX) {
            lastChangeByScope.clear();
        }
        LastChange lastChange = lastChangeByScope.compute(key.scope(), (scope, previous) -> {
            if (previous == null) {
                // Treat a scope that this process sees for the first time as stable, because its last change may have
                // been days ago.
                return new LastChange(key.version(), now - stableAfterNanos);
            }
            return previous.version() < key.version() ? new LastChange(key.version(), now) : previous;
        });
        return lastChange.version() == key.version() && now - lastChange.nanos() >= stableAfterNanos;
    }
}
