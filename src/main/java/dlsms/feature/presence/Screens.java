package dlsms.feature.presence;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Presence;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.feature.reservations.Proofs;
import dlsms.feature.reservations.Reservations;
import dlsms.integration.auth.DeviceKeys;
import dlsms.integration.auth.PresenceCodes;
import dlsms.net.gate.CallerAddress;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the check-in codes that screens show, and checks in the users who scan them. Thread-safe. */
public final class Screens {

    private static final Logger LOG = LoggerFactory.getLogger(Screens.class);

    /** How often a place's screen activity is written to the log, so that the leader knows the screen is on. */
    private static final Duration NOTED_EVERY = Duration.ofSeconds(20);

    private final Gateway gateway;
    private final PresenceCodes codes;
    private final DeviceKeys keys;

    public Screens(Gateway gateway) {
        this.gateway = gateway;
        this.codes = new PresenceCodes(gateway::clusterSecret);
        this.keys = new DeviceKeys(gateway::secretsFor);
    }

    /**
     * The codes that a screen shows.
     *
     * @param left the time until the codes change
     */
    public record Code(DeviceKeys.Device screen, String digits, String scanCode, Duration left) {}

    /** Proof that a user has scanned the code on a screen. */
    public record Ticket(String text, Scope place, Instant until) {}

    /**
     * How presence is proven in an area today.
     *
     * @param hasCaller whether the caller's address is in one of the area's networks
     */
    public record Area(
            String id, Presence rule, boolean hasCaller, Optional<Instant> screenSeen, Optional<Instant> suspended) {}

    /** Returns the stored spelling of a branch or area for a device. Fails if the place is unknown or has no seats. */
    public CompletableFuture<Result<Scope>> place(Call call, Scope typed) {
        return Inputs.check(
                        Inputs.required(TextRule.BRANCH, typed.branch()),
                        Inputs.place(typed),
                        gateway.tooNew(Behaviour.PRESENCE_PROOFS))
                .then(fine -> gateway.read(
                        call,
                        state -> Result.of(state.places().find(typed), Refusal.BRANCH_UNKNOWN)
                                .flatMap(place -> Result.of(
                                        state.seats().stream().anyMatch(place::has)
                                                ? Optional.of(place)
                                                : Optional.<Scope>empty(),
                                        Refusal.AREA_UNKNOWN))))
                .thenApply(result -> result.flatMap(found -> found));
    }

    /** Returns the key of a screen or a gate. */
    public String key(DeviceKeys.Device device) {
        return keys.write(device);
    }

    public CompletableFuture<Result<Code>> code(Call call, String key) {
        return gateway.read(
                        call,
                        state -> keys.read(key, DeviceKeys.Kind.SCREEN, state::user, gateway.now())
                                .map(screen -> {
                                    recordSeen(screen, state);
                                    return screen;
                                }))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.DEVICE_KEY_INVALID))
                        .map(this::code));
    }

    private Code code(DeviceKeys.Device screen) {
        Instant now = gateway.now();
        return new Code(
                screen,
                codes.digits(screen.place(), now),
                codes.scanCode(screen.place(), now),
                PresenceCodes.left(now));
    }

    /** Records that the screen is on, without waiting for the write. If it fails, the screen's next call retries. */
    private void recordSeen(DeviceKeys.Device screen, SeatState state) {
        Scope place = screen.place();
        boolean wasOff = state.places().suspended().stream().anyMatch(place::holds);
        boolean isKnown = gateway.machine()
                .presence()
                .screenSeen(place)
                .filter(seen -> new Slot(seen, seen.plus(NOTED_EVERY)).contains(gateway.now()))
                .isPresent();
        if (wasOff) {
            LOG.info("event=presence-resumed branch=\"{}\" area=\"{}\"", place.branch(), place.area());
        }
        if (wasOff || !isKnown) {
            Call noting = Call.bySystem("", NOTED_EVERY).by(Gates.actor(screen));
            gateway.runAsync(() -> gateway.propose(noting, new PresenceCommand.SeeScreen(place), SeatAnswer::outcome));
        }
    }

    public CompletableFuture<Result<Ticket>> scan(Call call, String code) {
        // An uninitialized cluster has no secret to verify codes with.
        return gateway.read(call, state -> state.cluster().isPresent())
                .thenApply(result -> result.flatMap(isFounded -> Proofs.valid(
                                isFounded ? codes.checkScanned(code, gateway.now()) : new PresenceCodes.Check.Wrong()))
                        .map(scan -> new Ticket(
                                codes.ticket(scan, call.from()),
                                scan.place(),
                                scan.time().plus(PresenceCodes.TICKET))));
    }

    /** Checks the caller in for the reservations that were due when they scanned the screen. */
    public CompletableFuture<Result<List<Reservations.Detail>>> arrive(Call call, String ticket) {
        UserId user = call.actor().user();
        CompletableFuture<Result<List<Reservation>>> attempt = Proofs.valid(
                        codes.checkTicket(ticket, call.from(), gateway.now()))
                .then(scan -> gateway.read(call, state -> state.reservationsOf(user))
                        .thenCompose(read -> read.then(
                                live -> gateway.runAsync(() -> Proofs.recent(gateway, user, live, scan.time()))
                                        .thenCompose(recent -> arrive(call, scan, recent)))));
        return gateway.orFirstOutcome(
                        call,
                        attempt,
                        first -> CompletableFuture.completedFuture(
                                first.map(outcome -> ((Outcome.ReservedSeveral) outcome).reservations())))
                .thenCompose(there -> gateway.readAfter(
                        call,
                        there,
                        (state, all) -> all.stream()
                                .map(each -> Reservations.detail(state, each))
                                .toList()));
    }

    private CompletableFuture<Result<List<Reservation>>> arrive(
            Call call, PresenceCodes.Check.Valid scan, List<Reservation> recent) {
        var command = new PresenceCommand.Arrive(
                call.actor().user(),
                scan.place(),
                scan.time(),
                recent.stream().map(Reservation::id).toList());
        return gateway.propose(call, command, Outcome.ReservedSeveral.class, Outcome.ReservedSeveral::reservations);
    }

    /** Returns the presence status of each area of a branch, ordered by area id. */
    public CompletableFuture<Result<List<Area>>> status(Call call, String branch) {
        return gateway.readBranch(
                call,
                branch,
                (state, name) -> state.seats().stream()
                        .filter(seat ->
                                seat.branch().equals(name) && !seat.details().retired())
                        .map(Scope::of)
                        .distinct()
                        .sorted()
                        .map(area -> area(state, area, call.from()))
                        .toList());
    }

    private Area area(SeatState state, Scope area, CallerAddress from) {
        BookingRules rules = state.rules().at(area, gateway.now());
        return new Area(
                area.area(),
                Presence.of(rules),
                new Proofs.Target(area, rules).has(from),
                gateway.machine().presence().screenSeen(area),
                state.places().details().get(area).flatMap(PlaceDetails::suspendedSince));
    }
}
