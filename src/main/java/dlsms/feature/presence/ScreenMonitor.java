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

    // When this node first saw that each area needs a screen. The two-minute screen timeout never starts before then.
    private final Map<Scope, Instant> neededSince = new HashMap<>();
    private CompletableFuture<Result<Areas>> pendingRead = new CompletableFuture<>();
    private Instant lastReadAt = Instant.EPOCH;

    public ScreenMonitor(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param withCode the areas in which some users need a code to check in today */
    private record Areas(Set<Scope> withCode, Set<Scope> suspended) {}

    /** Acts on the result of the previous read of the state, and starts the next read when due. Never blocks. */
    public void checkScreens() {
        PresenceTracker presence = gateway.machine().presence();
        Instant now = gateway.now();
        if (!gateway.node().isLeader() || !presence.isNeeded() && presence.suspendedAreas() == 0) {
            pendingRead = new CompletableFuture<>();
            return;
        }
        if (pendingRead.getNow(null) instanceof Result.Ok<Areas>(Areas areas, var ignored)) {
            pendingRead = new CompletableFuture<>();
            updateSuspensions(areas, now);
        }
        if (Duration.between(lastReadAt, now).abs().compareTo(CHECK_INTERVAL) >= 0) {
            lastReadAt = now;
            pendingRead = gateway.read(Call.bySystem("", TIMEOUT), state -> areas(state, now));
        }
    }

    private static Areas areas(LibraryState state, Instant now) {
        var all = new TreeSet<Scope>();
        state.seats().stream().filter(seat -> !seat.details().retired()).forEach(seat -> all.add(Scope.of(seat)));
        var groups = new TreeSet<>(List.of(""));
        state.rules().all().forEach(rules -> groups.add(rules.scope().group()));
        all.removeIf(area -> groups.stream()
                .noneMatch(group ->
                        PresenceRequirement.of(state.rules().at(area.of(group), now)) == PresenceRequirement.CODE));
        return new Areas(all, Set.copyOf(state.places().areasWithScreensOffline()));
    }

    private void updateSuspensions(Areas areas, Instant now) {
        neededSince.keySet().retainAll(areas.withCode());
        for (Scope area : areas.withCode()) {
            Instant since = neededSince.computeIfAbsent(area, any -> now);
            Instant seen = gateway.machine()
                    .presence()
                    .lastSeen(area)
                    .filter(since::isBefore)
                    .orElse(since);
            if (!areas.suspended().contains(area) && now.isAfter(seen.plus(SCREEN_TIMEOUT))) {
                LOG.warn("event=presence-suspended branch=\"{}\" area=\"{}\"", area.branch(), area.area());
                propose(new PresenceCommand.SuspendPresence(area));
            }
        }
        areas.suspended().stream()
                .filter(area -> !areas.withCode().contains(area))
                .forEach(area -> propose(new PresenceCommand.SeeScreen(area)));
    }

    /** Proposes a command without waiting. If it fails, a later check proposes it again. */
    private void propose(LibraryCommand command) {
        gateway.propose(Call.bySystem("", TIMEOUT), command, CommandAnswer::outcome);
    }
}
