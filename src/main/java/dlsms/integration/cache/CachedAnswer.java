package dlsms.integration.cache;

import java.time.Instant;

/**
 * An answer with the version of the state from which it was computed, and the time for which it is valid.
 *
 * @param version version of the state
 * @param from first moment at which it is valid
 * @param until first moment at which it is no longer valid
 */
public record CachedAnswer<T>(T value, long version, Instant from, Instant until) {

    /** Returns whether the answer is valid for a caller whose time is {@code now}. */
    public boolean holdsAt(Instant now) {
        return !now.isBefore(from) && now.isBefore(until);
    }
}
