package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * Records that confirmed guests were removed from a party while the room was in use.
 *
 * <p>A host who leaves is not penalized if a guest is still present. However, a gate's report may arrive late, when
 * that guest is no longer on the guest list. This record keeps the times that show whether the guest was present when
 * the host left.
 *
 * @param time when a guest was last removed
 * @param guestPresentUntil the latest time at which one of the removed guests is known to have been present. Presence
 *     after the guest's removal doesn't count
 * @param hostLeft the time at which the host left and thereby began the current break
 */
public record GuestRemoval(Instant time, Optional<Instant> guestPresentUntil, Optional<Instant> hostLeft) {

    /**
     * Returns whether the host is exempt from a penalty for leaving, because a guest who has since been removed was
     * still present when the host left.
     */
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
