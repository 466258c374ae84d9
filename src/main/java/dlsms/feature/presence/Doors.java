package dlsms.feature.presence;

import dlsms.core.model.Actor;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Refusal;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.TextRule;
import dlsms.core.rules.presence.DoorAccess;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a card may open a room's door lock, and checks in the room's reservation if it is due. Thread-safe.
 */
final class Doors {

    private static final Logger LOG = LoggerFactory.getLogger(Doors.class);

    private final Gateway gateway;
    private final DeviceKeys keys;

    Doors(Gateway gateway) {
        this.gateway = gateway;
        this.keys = new DeviceKeys(gateway::secretsFor);
    }

    private record AccessCheck(DeviceKeys.RoomDevice lock, Optional<User> holder, DoorAccess access) {}

    CompletableFuture<Result<DoorAccess.Reason>> open(Call call, String key, String card) {
        // A check-in is refused if the reservation has changed since the read. In that case, read again and retry once.
        return checkAccess(call, key, card)
                .thenCompose(read -> read.then(accessCheck -> checkIn(call, accessCheck)
                        .thenCompose(result -> isRefused(result)
                                ? retry(call, key, card)
                                : CompletableFuture.completedFuture(result))));
    }

    private CompletableFuture<Result<DoorAccess.Reason>> retry(Call call, String key, String card) {
        return checkAccess(call, key, card).thenCompose(read -> read.then(accessCheck -> checkIn(call, accessCheck)));
    }

    private static boolean isRefused(Result<?> result) {
        return result instanceof Result.Failed<?> failed && failed.failure() instanceof Failure.Rejected;
    }

    private CompletableFuture<Result<AccessCheck>> checkAccess(Call call, String key, String card) {
        return Inputs.check(Inputs.required(TextRule.CARD, card))
                .then(valid -> gateway.read(call, state -> checkAccess(state, key, card)))
                .thenApply(result -> result.flatMap(accessCheck -> Result.of(accessCheck, Refusal.DEVICE_KEY_INVALID)));
    }

    private Optional<AccessCheck> checkAccess(LibraryState state, String key, String card) {
        Instant now = gateway.now();
        return keys.readRoom(key, DeviceKeys.Kind.DOOR, state::user, now).flatMap(lock -> {
            Optional<User> holder = state.userByField(ProfileField.CARD, card);
            return state.schedule(lock.room())
                    .map(room -> new AccessCheck(lock, holder, DoorAccess.of(state, room, holder, now)));
        });
    }

    /**
     * Checks in the room's reservation if necessary. The command runs as the card's holder, so it is refused if the
     * holder was removed from the guest list after the access check.
     */
    private CompletableFuture<Result<DoorAccess.Reason>> checkIn(Call call, AccessCheck accessCheck) {
        DoorAccess access = accessCheck.access();
        if (access.toCheckIn().isEmpty()) {
            return CompletableFuture.completedFuture(Result.ok(access.reason()));
        }
        User holder = accessCheck.holder().orElseThrow();
        var command = new LibraryCommand.CheckIn(access.toCheckIn().orElseThrow(), Optional.of(Proof.GATE));
        return gateway.propose(call.withActor(new Actor(holder.id(), Role.STUDENT, holder.name())), command, answer -> {
            LOG.info(
                    "event=door-checked-in user={} seat={}",
                    accessCheck.lock().account().id(),
                    accessCheck.lock().room().value());
            return access.reason();
        });
    }
}
