package dlsms.feature.reservations;

import dlsms.core.model.Guest;
import dlsms.core.model.Refusal;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.RateLimiter;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;

/**
 * Limits how often a host can invite the same person. The limit does not apply to invitations by staff, or if the guest
 * has confirmed another meeting with this host. Each node counts separately. Thread-safe.
 *
 * <p>A series counts as one invitation, and its preview shows the refusal.
 */
final class InvitationLimit {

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
        Inputs.check(Inputs.checkMayQueryUser(call, host));
        return gateway.read(call.withLocalRead(0), state -> {
            List<HostAndGuest> invitations = limitedPairs(state, host, guests);
            invitations.stream()
                    .max(Comparator.comparingLong(limiter::waitMillis))
                    .ifPresent(invitation -> checkPair(state, invitation));
            return invitations;
        });
    }

    private void checkPair(LibraryState state, HostAndGuest invitation) {
        long waitMillis = limiter.waitMillis(invitation);
        if (waitMillis > 0) {
            Guest guest = invitation.guest();
            String identifier = guest.enteredIdentifier(state.accounts().getOrPlaceholder(guest.user()))
                    .orElse("");
            // Rounded up, because people are shown whole minutes.
            Instant possibleFrom =
                    gateway.now().plusMillis(waitMillis).plusSeconds(60).truncatedTo(ChronoUnit.MINUTES);
            throw new FailureException(
                    Refusal.INVITED_TOO_OFTEN.rejected("guest", identifier).retryableFrom(possibleFrom));
        }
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
