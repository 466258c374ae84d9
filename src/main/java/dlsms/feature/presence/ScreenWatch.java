package dlsms.feature.presence;

import dlsms.core.seat.Presence;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.statemachine.PresenceWatch;
import dlsms.core.statemachine.SeatAnswer;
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
 * Suspends the need for a code in areas whose screens are off, so that nobody loses a seat to a dark screen. It acts
 * only on the leader. Confined to the thread that calls {@link #look}.
 */
public final class ScreenWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ScreenWatch.class);
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;

    // A screen gets its two minutes from the moment at which this node finds that it is needed.
    private final Map<Scope, Instant> neededSince = new HashMap<>();
    private CompletableFuture<Result<Areas>> asked = new CompletableFuture<>();
    private Instant askedAt = Instant.EPOCH;

    public ScreenWatch(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param withCode the areas in which somebody needs a code today */
    private record Areas(Set<Scope> withCode, Set<Scope> suspended) {}

    /** Acts on the answer to its last question, and asks again. It never waits. */
    public void look() {
        PresenceWatch presence = gateway.machine().presence();
        Instant now = gateway.now();
        if (!gateway.node().leads() || !presence.isNeeded() && presence.suspendedAreas() == 0) {
            asked = new CompletableFuture<>();
            return;
        }
        if (asked.getNow(null) instanceof Result.Ok<Areas>(Areas areas, var ignored)) {
            asked = new CompletableFuture<>();
            act(areas, now);
        }
        if (Duration.between(askedAt, now).abs().compareTo(BETWEEN_LOOKS) >= 0) {
            askedAt = now;
            asked = gateway.read(Call.bySystem("", TIMEOUT), state -> areas(state, now));
        }
    }

    private static Areas areas(SeatState state, Instant now) {
        var all = new TreeSet<Scope>();
        state.seats().stream().filter(seat -> !seat.details().retired()).forEach(seat -> all.add(Scope.of(seat)));
        var groups = new TreeSet<>(List.of(""));
        state.rules().all().forEach(rules -> groups.add(rules.scope().group()));
        all.removeIf(area -> groups.stream()
                .noneMatch(group -> Presence.of(state.rules().at(area.of(group), now)) == Presence.CODE));
        return new Areas(all, Set.copyOf(state.places().suspended()));
    }

    private void act(Areas areas, Instant now) {
        neededSince.keySet().retainAll(areas.withCode());
        for (Scope area : areas.withCode()) {
            Instant since = neededSince.computeIfAbsent(area, any -> now);
            Instant seen = gateway.machine()
                    .presence()
                    .screenSeen(area)
                    .filter(since::isBefore)
                    .orElse(since);
            if (!areas.suspended().contains(area) && now.isAfter(seen.plus(SILENCE_MAX))) {
                LOG.warn("event=presence-suspended branch=\"{}\" area=\"{}\"", area.branch(), area.area());
                propose(new PresenceCommand.SuspendPresence(area));
            }
        }
        areas.suspended().stream()
                .filter(area -> !areas.withCode().contains(area))
                .forEach(area -> propose(new PresenceCommand.SeeScreen(area)));
    }

    /** If it fails, a later look proposes it again. */
    private void propose(SeatCommand command) {
        gateway.propose(Call.bySystem("", TIMEOUT), command, SeatAnswer::outcome);
    }
}
