package dlsms.service;

import dlsms.core.model.Scope;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes to the log that a device has used its key, so that every node knows when it was last seen. Thread-safe. */
public final class DeviceActivity {

    /** The kind of a display of free seats, which has an API key. */
    public static final String DISPLAY = "DISPLAY";

    /** The minimum time between two entries for a device. */
    public static final Duration REPORT_INTERVAL = Duration.ofMinutes(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final Gateway gateway;
    private final Set<UserId> devicesBeingReported = ConcurrentHashMap.newKeySet();

    public DeviceActivity(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Reports the use of a valid key, if a report is due. Never blocks. */
    public void report(UserId device, String kind, Scope place) {
        boolean isRecentlySeen = gateway.machine()
                .presenceTracker()
                .lastKeyUse(device)
                .filter(use -> new Slot(use.time(), use.time().plus(REPORT_INTERVAL)).contains(gateway.now()))
                .isPresent();
        if (!isRecentlySeen
                && gateway.machine().level().has(Behaviour.DEVICE_ACTIVITY)
                && devicesBeingReported.add(device)) {
            Blocking.start(() -> propose(new CredentialCommand.NoteKeyUse(device, kind, place)));
        }
    }

    private void propose(CredentialCommand.NoteKeyUse command) {
        try {
            gateway.propose(Call.bySystem("", TIMEOUT), command);
        } catch (FailureException _) {
            // The device's next call retries.
        } finally {
            devicesBeingReported.remove(command.user());
        }
    }
}
