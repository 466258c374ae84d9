package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The dates of an imported account that are yet to come.
 *
 * @param validUntil when the block for {@link BlockCause#VALID_UNTIL} begins
 * @param blockedUntil when the block for {@link BlockCause#BLOCKED_UNTIL} ends
 */
public record ImportedDates(Optional<Instant> validUntil, Optional<Instant> blockedUntil) {

    public static final ImportedDates NONE = new ImportedDates(Optional.empty(), Optional.empty());

    /** Returns the earlier of the two dates. */
    public Optional<Instant> next() {
        return Stream.concat(validUntil.stream(), blockedUntil.stream()).min(Instant::compareTo);
    }

    void hashInto(StableHash hash) {
        validUntil.ifPresent(time -> hash.add("valid until").add(Micros.of(time)));
        blockedUntil.ifPresent(time -> hash.add("imported block until").add(Micros.of(time)));
    }
}
