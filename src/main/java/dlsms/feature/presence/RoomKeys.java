package dlsms.feature.presence;

import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TextRule;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the keys of door locks and room calendars. Thread-safe. */
final class RoomKeys {

    private static final Logger LOG = LoggerFactory.getLogger(RoomKeys.class);

    private final Gateway gateway;
    private final DeviceKeys keys;

    RoomKeys(Gateway gateway) {
        this.gateway = gateway;
        this.keys = new DeviceKeys(gateway::secretsFor);
    }

    /** Finds the room for which a device key is being created. */
    Seat findRoom(Call call, Scope place, int seat) {
        Inputs.check(
                Inputs.required(TextRule.BRANCH, place.branch()),
                Inputs.require(place.area().isEmpty(), "area", "area must be empty: this key belongs to a room"),
                Inputs.require(seat > 0, "seat_id", "seat_id must be the number of the room"));
        return gateway.readBranch(
                call,
                place.branch(),
                (state, branch) -> state.seat(new SeatId(seat))
                        .filter(room ->
                                room.branch().equals(branch) && !room.details().retired())
                        .orElseThrow(() -> new FailureException(Refusal.SEAT_UNKNOWN)));
    }

    String create(Call call, DeviceKeys.RoomDevice device) {
        LOG.info(
                "event=room-key-created kind={} seat={} user={} by={}",
                device.kind(),
                device.room().value(),
                device.account().id(),
                call.actor().user());
        return keys.issue(device);
    }
}
