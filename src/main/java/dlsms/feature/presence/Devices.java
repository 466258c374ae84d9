package dlsms.feature.presence;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.statemachine.PresenceTracker.KeyUse;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.DeviceActivity;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Lists the displays, screens, gates, door locks and room calendars that have a valid key. Thread-safe. */
final class Devices {

    /** A screen that has not been seen for this long doesn't replace another one. */
    private static final Duration SILENCE_MAX = DeviceActivity.REPORT_INTERVAL.multipliedBy(2);

    private final Gateway gateway;

    Devices(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param lastUse empty if the device has not been seen since this node started */
    record Device(User account, String kind, Optional<KeyUse> lastUse) {

        String name() {
            return account.name().replaceFirst("^display:", "");
        }

        boolean showsCodeFor(Scope area) {
            return lastUse.filter(use -> use.kind().equals(DeviceKeys.Kind.SCREEN.name())
                            && use.place().encloses(area))
                    .isPresent();
        }
    }

    /** @param isLastScreen whether an area would have no working check-in screen without this device */
    record Entry(Device device, boolean isLastScreen) {}

    private record Snapshot(Collection<User> users, Timetable seats) {}

    /** Returns the devices of all branches, ordered by account number. */
    List<Entry> list(Call call) {
        Snapshot snapshot = gateway.read(call, state -> new Snapshot(state.users(), state.timetable()));
        Instant now = gateway.now();
        return Blocking.compute(() -> {
            List<Device> devices = snapshot.users().stream()
                    .filter(user -> user.studentId().startsWith(MachineAccountIds.PROGRAM_PREFIX))
                    .flatMap(account -> asDevice(account, now).stream())
                    .toList();
            List<Scope> areas = snapshot.seats().seats().stream()
                    .filter(each -> !each.seat().details().retired())
                    .map(each -> Scope.of(each.seat()))
                    .distinct()
                    .toList();
            return devices.stream()
                    .map(device -> new Entry(device, isLastScreen(device, devices, areas, now)))
                    .toList();
        });
    }

    private Optional<Device> asDevice(User account, Instant now) {
        Optional<KeyUse> lastUse = gateway.machine()
                .presenceTracker()
                .lastKeyUse(account.id())
                .filter(use -> account.details().signedOutTime().stream().allMatch(use.time()::isAfter));
        boolean isDisplay = account.studentId().startsWith(MachineAccountIds.DISPLAY_PREFIX);
        // The keys of early releases have no record, so only their use reveals them.
        Optional<String> kind = account.security().keys().isEmpty()
                ? lastUse.map(KeyUse::kind)
                : account.security().validKeysAt(now).reversed().stream()
                        .filter(key -> isDisplay || !key.isApiKey())
                        .findFirst()
                        .map(Devices::kindOf);
        return kind.map(each -> new Device(account, each, lastUse));
    }

    private static String kindOf(IssuedKey key) {
        return key.isApiKey() ? DeviceActivity.DISPLAY : key.kind();
    }

    private static boolean isLastScreen(Device device, List<Device> devices, List<Scope> areas, Instant now) {
        List<Device> workingOthers = devices.stream()
                .filter(other -> other != device)
                .filter(other -> other.lastUse()
                        .filter(use -> now.isBefore(use.time().plus(SILENCE_MAX)))
                        .isPresent())
                .toList();
        return areas.stream()
                .filter(device::showsCodeFor)
                .anyMatch(area -> workingOthers.stream().noneMatch(other -> other.showsCodeFor(area)));
    }
}
