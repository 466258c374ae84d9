package dlsms.integration.cache;

import java.time.Instant;

/**
 * An answer with its state version and validity period.
 *
 * @param version the version of the state from which the answer was computed
 * @param validFrom the start of the validity period, inclusive
 * @param validUntil the end of the validity period, exclusive
 */
public record CachedAnswer<T>(T value, long version, Instant validFrom, Instant validUntil) {

    /** Returns whether the answer is valid for a caller whose time is {@code now}. */
    public boolean isValidAt(Instant now) {
        return !now.isBefore(validFrom) && now.isBefore(validUntil);
    }
}
