package dlsms.feature.reservations;

import dlsms.core.model.Guest;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.RateLimiter;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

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
    private record HostAndGuest(UserId host, Guest guest) {}

    private final Gateway gateway;
    private final RateLimiter<HostAndGuest> limiter =
            new RateLimiter<>(System::nanoTime, BURST_INVITATIONS_MAX, REFILL_INTERVAL, TRACKED_PAIRS_MAX);

    InvitationLimit(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Runs a write that invites the guests, unless the host has invited any of them too often. Only successful writes
     * count towards the limit.
     */
    <T> CompletableFuture<Result<T>> runLimited(
            Call call, UserId host, List<Guest> guests, Supplier<CompletableFuture<Result<T>>> write) {
        if (guests.isEmpty() || !call.actor().rights().isNone()) {
            return write.get();
        }
        return gateway.read(call.withLocalRead(0), state -> limitedPairs(state, host, guests))
                .thenCompose(read -> read.then(pairs -> {
                    long waitMillis =
                            pairs.stream().mapToLong(limiter::waitMillis).max().orElse(0);
                    if (waitMillis > 0) {
                        return CompletableFuture.completedFuture(
                                Result.failed(new Failure.Busy(LIMIT_NAME, waitMillis)));
                    }
                    return write.get().thenApply(result -> {
                        if (result instanceof Result.Ok<T> && !result.basis().replayed()) {
                            pairs.forEach(limiter::consume);
                        }
                        return result;
                    });
                }));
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
