package dlsms.integration.cache;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Distinguishes scopes that have been stable for a while from those that change constantly. Storing an answer in Redis
 * that will be outdated immediately costs more than computing it. Thread-safe.
 */
final class StableScopes {

    /** The maximum number of tracked scopes. At this limit the map is cleared. */
    static final int SCOPES_MAX = 10_000;

    private final long afterNanos;
    private final LongSupplier nanos;
    private final ConcurrentHashMap<String, Since> scopes = new ConcurrentHashMap<>();

    /** @param after how long a scope must stay unchanged to count as stable */
    StableScopes(Duration after, LongSupplier nanos) {
        this.afterNanos = after.toNanos();
        this.nanos = nanos;
    }

    private record Since(long version, long nanos) {}

    /**
     * Returns whether the key's scope has stayed at this version long enough to be stable, as far as this process
     * knows.
     */
    boolean is(CacheKey key) {
        long now = nanos.getAsLong();
        if (scopes.size() >= SCOPES_MAX) {
            scopes.clear();
        }
        Since since = scopes.compute(key.scope(), (scope, known) -> {
            if (known == null) {
                // A scope that is new to this process may have been stable for days.
                return new Since(key.version(), now - afterNanos);
            }
            return known.version() < key.version() ? new Since(key.version(), now) : known;
        });
        return since.version() == key.version() && now - since.nanos() >= afterNanos;
    }
}
