package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * Records that confirmed guests were removed from a party while the room was in use. Stored from level 4 on.
 *
 * <p>The host is not penalized for leaving while a guest is still present. A gate may report a passage late, after the
 * guest has been removed, so this record keeps the times that are needed to apply that rule.
 *
 * @param time when a guest was last removed
 * @param guestPresentUntil the latest time at which a removed guest is known to have been present while still in the
 *     party
 * @param hostLeft the time at which the host left and thereby began the current break
 */
public record GuestRemoval(Instant time, Optional<Instant> guestPresentUntil, Optional<Instant> hostLeft) {

    /** Returns whether the host left while a removed guest was still present. */
    public boolean waivesHostPenalty() {
        return hostLeft.flatMap(exit -> guestPresentUntil.filter(exit::isBefore))
                .isPresent();
    }

    /** Returns a copy in which a guest was there at least until {@code until}. */
    public GuestRemoval withGuestPresent(Instant until) {
        return new GuestRemoval(
                time, Optional.of(guestPresentUntil.filter(until::isBefore).orElse(until)), hostLeft);
    }

    public GuestRemoval withHostLeft(Optional<Instant> exit) {
        return new GuestRemoval(time, guestPresentUntil, exit);
    }

    void hashInto(StableHash hash) {
        hash.add("guest removal")
                .add(Micros.of(time))
                .add(guestPresentUntil.map(Micros::of).orElse(0L))
                .add(hostLeft.map(Micros::of).orElse(0L));
    }
}
