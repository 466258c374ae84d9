package dlsms.feature.presence;

import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.core.statemachine.PresenceTracker;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waives the check-in code in areas whose screens are off, so that nobody loses a seat because of a broken screen. Acts
 * only on the leader. Confined to the thread that calls {@link #checkScreens}.
 */
public final class ScreenMonitor {

    private static final Logger LOG = LoggerFactory.getLogger(ScreenMonitor.class);
    private static final Duration SCREEN_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;

    // For each area, the time at which this node first noticed that the area needs a screen. SCREEN_TIMEOUT counts from
    // this time or from the screen's last heartbeat, whichever is later.
    private final Map<Scope, Instant> screenNeededSince = new HashMap<>();
    private CompletableFuture<Result<Areas>> pendingRead = new CompletableFuture<>();
    private Instant lastReadAt = Instant.EPOCH;

    public ScreenMonitor(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param requiringCode the areas in which some users need a code to check in today */
    private record Areas(Set<Scope> requiringCode, Set<Scope> withCodeWaived) {}

    /** Acts on the result of the previous read of the state, and starts the next read when due. Never blocks. */
    public void checkScreens() {
        PresenceTracker presence = gateway.machine().presenceTracker();
        Instant now = gateway.now();
        if (!gateway.node().isLeader() || !presence.isProofRuleSet() && presence.offlineAreaCount() == 0) {
            pendingRead = new CompletableFuture<>();
            return;
        }
        if (pendingRead.getNow(null) instanceof Result.Ok<Areas>(Areas areas, var ignored)) {
            pendingRead = new CompletableFuture<>();
            updateWaivers(areas, now);
        }
        if (Duration.between(lastReadAt, now).abs().compareTo(CHECK_INTERVAL) >= 0) {
            lastReadAt = now;
            pendingRead = gateway.read(Call.bySystem("", TIMEOUT), state -> readAreas(state, now));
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

    /** Proposes a command without waiting. If it fails, a later check proposes it again. */
    private void propose(LibraryCommand command) {
        gateway.propose(Call.bySystem("", TIMEOUT), command, CommandAnswer::outcome);
    }
}
