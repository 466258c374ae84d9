package dlsms.feature.presence;

import dlsms.core.model.Actor;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.TextRule;
import dlsms.core.rules.presence.DoorAccess;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.DeviceActivity;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a card may open a room's door lock, and checks in the room's reservation if it is due. Thread-safe.
 */
final class Doors {

    private static final Logger LOG = LoggerFactory.getLogger(Doors.class);

    private final Gateway gateway;
    private final DeviceActivity deviceActivity;
    private final DeviceKeys keys;

    Doors(Gateway gateway) {
        this.gateway = gateway;
        this.deviceActivity = new DeviceActivity(gateway);
        this.keys = new DeviceKeys(gateway::secretsFor);
    }

    private record AccessCheck(DeviceKeys.RoomDevice lock, Optional<User> holder, DoorAccess access) {}

    DoorAccess.Reason open(Call call, String key, String card) {
        Inputs.check(Inputs.required(TextRule.CARD, card));
        AccessCheck accessCheck = checkAccess(call, key, card);
        try {
            return checkIn(call, accessCheck);
        } catch (FailureException e) {
            if (!(e.failure() instanceof Failure.Rejected)) {
                throw e;
            }
            // The reservation has changed since the read, so read again and retry once.
            return checkIn(call, checkAccess(call, key, card));
        }
    }

    private AccessCheck checkAccess(Call call, String key, String card) {
        return gateway.read(call, state -> checkAccess(state, key, card))
                .orElseThrow(() -> new FailureException(Refusal.DEVICE_KEY_INVALID));
    }

    private Optional<AccessCheck> checkAccess(LibraryState state, String key, String card) {
        Instant now = gateway.now();
        return keys.readRoom(key, DeviceKeys.Kind.DOOR, state::user, now).flatMap(lock -> {
            Optional<User> holder = state.userByField(ProfileField.CARD, card);
            return state.schedule(lock.room()).map(room -> {
                deviceActivity.report(lock.account().id(), lock.kind().name(), Scope.of(room.seat()));
                return new AccessCheck(lock, holder, DoorAccess.of(state, room, holder, now));
            });
        });
    }

    /**
     * Checks in the room's reservation if necessary. The command runs as the card's holder, so it is refused if the
     * holder was removed from the guest list after the access check.
     */
    private DoorAccess.Reason checkIn(Call call, AccessCheck accessCheck) {
        DoorAccess access = accessCheck.access();
        if (access.toCheckIn().isPresent()) {
            User holder = accessCheck.holder().orElseThrow();
            var command = new LibraryCommand.CheckIn(access.toCheckIn().get(), Optional.of(Proof.GATE));
            gateway.propose(call.withActor(new Actor(holder.id(), Role.STUDENT, holder.name())), command);
            LOG.info(
                    "event=door-checked-in user={} seat={}",
                    accessCheck.lock().account().id(),
                    accessCheck.lock().room().value());
        }
        return access.reason();
    }
}
