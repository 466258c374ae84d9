package dlsms.feature.presence;

import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.statemachine.PresenceTracker;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waives the check-in code in areas whose screens are off, so that nobody loses a seat because of a broken screen. Acts
 * only on the leader. Only one thread may call {@link #checkScreens}.
 */
public final class ScreenMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(ScreenMonitor.class);
    private static final Duration SCREEN_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;

    // For each area, the time at which this node first noticed that the area needs a screen. SCREEN_TIMEOUT counts from
    // this time or from the screen's last heartbeat, whichever is later. Only the running check may access it.
    private final Map<Scope, Instant> screenNeededSince = new HashMap<>();
    private volatile boolean isChecking;
    private Instant lastReadAt = Instant.EPOCH;

    public ScreenMonitor(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param requiringCode the areas in which some users need a code to check in today */
    private record Areas(Set<Scope> requiringCode, Set<Scope> withCodeWaived) {}

    /** Starts a check if one is due and the previous one has ended. Never blocks. */
    public void checkScreens() {
        PresenceTracker presence = gateway.machine().presenceTracker();
        Instant now = gateway.now();
        if (!gateway.node().isLeader() || !presence.isProofRuleSet() && presence.offlineAreaCount() == 0) {
            return;
        }
        if (!isChecking && Duration.between(lastReadAt, now).abs().compareTo(CHECK_INTERVAL) >= 0) {
            lastReadAt = now;
            isChecking = true;
            Blocking.start(() -> check(now));
        }
    }

    private void check(Instant now) {
        try {
            Areas areas = gateway.read(Call.bySystem("", TIMEOUT), state -> readAreas(state, now));
            if (gateway.node().isLeader()) {
                updateWaivers(areas, gateway.now());
            }
        } catch (FailureException _) {
            // The next check reads again.
        } finally {
            isChecking = false;
        }
    }

    private static Areas readAreas(LibraryState state, Instant now) {
        var codeAreas = new TreeSet<Scope>();
        state.seats().stream().filter(seat -> !seat.details().retired()).forEach(seat -> codeAreas.add(Scope.of(seat)));
        var groups = new TreeSet<>(List.of(""));
        state.rules().all().forEach(rules -> groups.add(rules.scope().group()));
        codeAreas.removeIf(area -> groups.stream()
                .noneMatch(group ->
                        PresenceRequirement.of(state.rules().at(area.of(group), now)) == PresenceRequirement.CODE));
        return new Areas(codeAreas, Set.copyOf(state.places().areasWithScreensOffline()));
    }

    private void updateWaivers(Areas areas, Instant now) {
        screenNeededSince.keySet().retainAll(areas.requiringCode());
        for (Scope area : areas.requiringCode()) {
            Instant since = screenNeededSince.computeIfAbsent(area, any -> now);
            Instant lastSeenAt = gateway.machine()
                    .presenceTracker()
                    .screenLastSeen(area)
                    .filter(since::isBefore)
                    .orElse(since);
            if (!areas.withCodeWaived().contains(area) && now.isAfter(lastSeenAt.plus(SCREEN_TIMEOUT))) {
                LOG.warn("event=presence-suspended branch=\"{}\" area=\"{}\"", area.branch(), area.area());
                propose(new PresenceCommand.SuspendPresence(area));
            }
        }
        areas.withCodeWaived().stream()
                .filter(area -> !areas.requiringCode().contains(area))
                .forEach(area -> propose(new PresenceCommand.SeeScreen(area)));
    }

    /** Proposes a command without waiting. */
    private void propose(LibraryCommand command) {
        Blocking.start(() -> {
            try {
                gateway.propose(Call.bySystem("", TIMEOUT), command);
            } catch (FailureException _) {
                // A later check proposes it again.
            }
        });
    }
}
