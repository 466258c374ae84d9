package dlsms.feature.presence;

import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.feature.reservations.PresenceProofs;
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
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(20);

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
     * @param timeUntilChange the time until the codes change
     */
    public record Code(DeviceKeys.Device screen, String digits, String scanCode, Duration timeUntilChange) {}

    /** Proof that a user has scanned the code on a screen. */
    public record Ticket(String text, Scope place, Instant expiresAt) {}

    /**
     * How presence is proven in an area today.
     *
     * @param isCallerInNetwork whether the caller's address is in one of the area's networks
     */
    public record AreaStatus(
            String id,
            PresenceRequirement rule,
            boolean isCallerInNetwork,
            Optional<Instant> screenSeenAt,
            Optional<Instant> suspendedSince) {}

    /** Returns the stored spelling of a branch or area for a device. Fails if the place is unknown or has no seats. */
    public CompletableFuture<Result<Scope>> resolvePlace(Call call, Scope input) {
        return Inputs.check(Inputs.required(TextRule.BRANCH, input.branch()), Inputs.place(input))
                .then(valid -> gateway.read(
                        call,
                        state -> Result.of(state.places().find(input), Refusal.BRANCH_UNKNOWN)
                                .flatMap(place -> Result.of(
                                        state.seats().stream().anyMatch(place::contains)
                                                ? Optional.of(place)
                                                : Optional.<Scope>empty(),
                                        Refusal.AREA_UNKNOWN))))
                .thenApply(result -> result.flatMap(found -> found));
    }

    /** Returns the key of a screen or a gate. */
    public String createKey(DeviceKeys.Device device) {
        return keys.issue(device);
    }

    public CompletableFuture<Result<Code>> code(Call call, String key) {
        return gateway.read(
                        call,
                        state -> keys.read(key, DeviceKeys.Kind.SCREEN, state::user, gateway.now())
                                .map(screen -> {
                                    recordHeartbeat(screen, state);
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
                PresenceCodes.timeToNextCode(now));
    }

    /** Records that the screen is on, without waiting for the write. If it fails, the screen's next call retries. */
    private void recordHeartbeat(DeviceKeys.Device screen, LibraryState state) {
        Scope place = screen.place();
        boolean wasOff = state.places().areasWithScreensOffline().stream().anyMatch(place::encloses);
        boolean isRecentlySeen = gateway.machine()
                .presenceTracker()
                .screenLastSeen(place)
                .filter(seen -> new Slot(seen, seen.plus(HEARTBEAT_INTERVAL)).contains(gateway.now()))
                .isPresent();
        if (wasOff) {
            LOG.info("event=presence-resumed branch=\"{}\" area=\"{}\"", place.branch(), place.area());
        }
        if (wasOff || !isRecentlySeen) {
            Call heartbeatCall = Call.bySystem("", HEARTBEAT_INTERVAL).withActor(Gates.actor(screen));
            gateway.runAsync(
                    () -> gateway.propose(heartbeatCall, new PresenceCommand.SeeScreen(place), CommandAnswer::outcome));
        }
    }

    public CompletableFuture<Result<Ticket>> scan(Call call, String code) {
        // An uninitialized cluster has no secret to verify codes with.
        return gateway.read(call, state -> state.cluster().isPresent())
                .thenApply(result -> result.flatMap(isInitialized -> PresenceProofs.requireValid(
                                isInitialized
                                        ? codes.checkScanned(code, gateway.now())
                                        : new PresenceCodes.CheckResult.Wrong()))
                        .map(scan -> new Ticket(
                                codes.issueTicket(scan, call.address()),
                                scan.place(),
                                scan.seenAt().plus(PresenceCodes.TICKET_LIFETIME))));
    }

    /** Checks the caller in for the reservations that were due when they scanned the screen. */
    public CompletableFuture<Result<List<Reservations.Detail>>> arrive(Call call, String ticket) {
        UserId user = call.actor().user();
        CompletableFuture<Result<List<Reservation>>> attempt = PresenceProofs.requireValid(
                        codes.checkTicket(ticket, call.address(), gateway.now()))
                .then(scan -> gateway.read(call, state -> state.reservationsOf(user))
                        .thenCompose(read -> read.then(liveReservations -> arrive(call, scan, liveReservations))));
        return gateway.orOriginalOutcome(
                        call,
                        attempt,
                        first -> CompletableFuture.completedFuture(
                                first.map(outcome -> ((Outcome.ReservedSeveral) outcome).reservations())))
                .thenCompose(arrived -> gateway.readAfterWrite(
                        call,
                        arrived,
                        (state, all) -> all.stream()
                                .map(each -> Reservations.detail(state, each))
                                .toList()));
    }

    private CompletableFuture<Result<List<Reservation>>> arrive(
            Call call, PresenceCodes.CheckResult.Valid scan, List<Reservation> liveReservations) {
        UserId user = call.actor().user();
        return gateway.runAsync(() -> PresenceProofs.recentReservations(gateway, user, liveReservations, scan.seenAt()))
                .thenCompose(recentReservations -> {
                    var command = new PresenceCommand.Arrive(
                            user,
                            scan.place(),
                            scan.seenAt(),
                            recentReservations.stream().map(Reservation::id).toList());
                    return gateway.propose(
                            call, command, Outcome.ReservedSeveral.class, Outcome.ReservedSeveral::reservations);
                });
    }

    /** Returns the presence status of each area of a branch, ordered by area id. */
    public CompletableFuture<Result<List<AreaStatus>>> status(Call call, String branch) {
        return gateway.readBranch(
                call,
                branch,
                (state, name) -> state.seats().stream()
                        .filter(seat ->
                                seat.branch().equals(name) && !seat.details().retired())
                        .map(Scope::of)
                        .distinct()
                        .sorted()
                        .map(area -> areaStatus(state, area, call.address()))
                        .toList());
    }

    private AreaStatus areaStatus(LibraryState state, Scope area, CallerAddress callerAddress) {
        BookingRules rules = state.rules().at(area, gateway.now());
        return new AreaStatus(
                area.area(),
                PresenceRequirement.of(rules),
                new PresenceProofs.AreaRules(area, rules).isInNetwork(callerAddress),
                gateway.machine().presenceTracker().screenLastSeen(area),
                state.places().details().get(area).flatMap(PlaceDetails::screensOfflineSince));
    }
}
