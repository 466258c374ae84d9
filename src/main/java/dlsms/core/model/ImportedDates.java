package dlsms.core.model;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The dates of an imported account that are yet to come. They have an offset, so that their local times are still known
 * after the time zone changes.
 *
 * @param validUntil when the block for {@link BlockCause#VALID_UNTIL} begins
 * @param blockedUntil when the block for {@link BlockCause#BLOCKED_UNTIL} ends
 */
public record ImportedDates(Optional<OffsetDateTime> validUntil, Optional<OffsetDateTime> blockedUntil) {

    public static final ImportedDates NONE = new ImportedDates(Optional.empty(), Optional.empty());

    public Optional<Instant> validUntilTime() {
        return validUntil.map(OffsetDateTime::toInstant);
    }

    public Optional<Instant> blockedUntilTime() {
        return blockedUntil.map(OffsetDateTime::toInstant);
    }

    /** Returns the same local times in the given time zone. */
    public ImportedDates inZone(ZoneOffsets zone) {
        return new ImportedDates(
                validUntil.map(time -> zone.withOffset(time.toLocalDateTime())),
                blockedUntil.map(time -> zone.withOffset(time.toLocalDateTime())));
    }

    /** Returns when the account must next be updated. Dates that are not in the given time zone are due at once. */
    public Optional<Instant> nextDeadline(ZoneOffsets zone) {
        return equals(inZone(zone))
                ? Stream.concat(validUntilTime().stream(), blockedUntilTime().stream())
                        .min(Instant::compareTo)
                : Optional.of(Instant.EPOCH);
    }

    void hashInto(StableHash hash) {
        validUntil.ifPresent(time -> hashInto(hash.add("valid until"), time));
        blockedUntil.ifPresent(time -> hashInto(hash.add("imported block until"), time));
    }

    private static void hashInto(StableHash hash, OffsetDateTime time) {
        hash.add(Micros.of(time.toInstant()));
        if (!time.getOffset().equals(ZoneOffset.UTC)) {
            hash.add("offset").add(time.getOffset().getTotalSeconds());
        }
    }
}
