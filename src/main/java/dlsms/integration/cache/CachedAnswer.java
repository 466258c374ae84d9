package dlsms.integration.cache;

import java.time.Instant;

/**
 * An answer with its state version and validity period.
 *
 * @param version the version of the state from which the answer was computed
 * @param from the start of the validity period, inclusive
 * @param until the end of the validity period, exclusive
 */
public record CachedAnswer<T>(T value, long version, Instant from, Instant until) {

    /** Returns whether the answer is valid for a caller whose time is {@code now}. */
    public boolean holdsAt(Instant now) {
        return !now.isBefore(from) && now.isBefore(until);
    }
}
