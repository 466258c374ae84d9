package dlsms.feature.reservations;

import dlsms.core.model.Guest;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.RateLimiter;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.util.List;

/**
 * Limits how often a host can invite the same person. The limit does not apply to invitations by staff, or if the guest
 * has confirmed another meeting with this host. Each node counts separately. Thread-safe.
 */
final class InvitationLimit {

    private static final String LIMIT_NAME = "invitationsMax";
    private static final int BURST_INVITATIONS_MAX = 10;
    private static final Duration REFILL_INTERVAL = Duration.ofHours(1);
    private static final int TRACKED_PAIRS_MAX = 100_000;

    /**
     * The key under which invitations are counted. Invitations by student ID and by email address are counted
     * separately. With a shared count, a refusal would reveal that an ID and an address belong to the same person.
     */
    record HostAndGuest(UserId host, Guest guest) {}

    private final Gateway gateway;
    private final RateLimiter<HostAndGuest> limiter =
            new RateLimiter<>(System::nanoTime, BURST_INVITATIONS_MAX, REFILL_INTERVAL, TRACKED_PAIRS_MAX);

    InvitationLimit(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Fails if the host has invited any of the guests too often.
     *
     * @return the invitations to {@link #count} once the write has succeeded
     */
    List<HostAndGuest> check(Call call, UserId host, List<Guest> guests) {
        if (guests.isEmpty() || !call.actor().rights().isNone()) {
            return List.of();
        }
        List<HostAndGuest> invitations =
                gateway.read(call.withLocalRead(0), state -> limitedPairs(state, host, guests));
        long waitMillis =
                invitations.stream().mapToLong(limiter::waitMillis).max().orElse(0);
        if (waitMillis > 0) {
            throw new FailureException(new Failure.Busy(LIMIT_NAME, waitMillis));
        }
        return invitations;
    }

    /** Counts the invitations of the call's last write, unless an earlier attempt has made them. */
    void count(Call call, List<HostAndGuest> invitations) {
        if (!call.basis().isReplayed()) {
            invitations.forEach(limiter::consume);
        }
    }

    private static List<HostAndGuest> limitedPairs(LibraryState state, UserId host, List<Guest> guests) {
        return guests.stream()
                .filter(guest -> state.parties()
                        .confirmedBy(guest.user())
                        .noneMatch(room -> room.user().equals(host)
                                && room.party().guests().contains(guest.withAnswer(true))))
                .map(guest -> new HostAndGuest(host, guest))
                .toList();
    }
}
