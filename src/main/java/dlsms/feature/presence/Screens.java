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
import dlsms.feature.reservations.PresenceProofs;
import dlsms.feature.reservations.Reservations;
import dlsms.integration.auth.DeviceKeys;
import dlsms.integration.auth.PresenceCodes;
import dlsms.net.gate.CallerAddress;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.DeviceActivity;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the check-in codes that screens show, and checks in the users who scan them. Thread-safe. */
public final class Screens {

    private static final Logger LOG = LoggerFactory.getLogger(Screens.class);

    /** How often a place's screen activity is written to the log, so that the leader knows the screen is on. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(20);

    private final Gateway gateway;
    private final DeviceActivity deviceActivity;
    private final PresenceCodes codes;
    private final DeviceKeys keys;

    public Screens(Gateway gateway) {
        this.gateway = gateway;
        this.deviceActivity = new DeviceActivity(gateway);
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
    public Scope resolvePlace(Call call, Scope input) {
        Inputs.check(Inputs.required(TextRule.BRANCH, input.branch()), Inputs.place(input));
        return gateway.read(call, state -> {
            Scope place = state.places().find(input).orElseThrow(() -> new FailureException(Refusal.BRANCH_UNKNOWN));
            if (state.seats().stream().noneMatch(place::contains)) {
                throw new FailureException(Refusal.AREA_UNKNOWN);
            }
            return place;
        });
    }

    /** Returns the key of a screen or a gate. */
    public String createKey(DeviceKeys.Device device) {
        return keys.issue(device);
    }

    public Code code(Call call, String key) {
        DeviceKeys.Device screen = gateway.read(call, state -> {
            DeviceKeys.Device found = keys.read(key, DeviceKeys.Kind.SCREEN, state::user, gateway.now())
                    .orElseThrow(() -> new FailureException(Refusal.DEVICE_KEY_INVALID));
            recordHeartbeat(found, state);
            return found;
        });
        deviceActivity.report(screen.account().id(), screen.kind().name(), screen.place());
        Instant now = gateway.now();
        return new Code(
                screen,
                codes.digits(screen.place(), now),
                codes.scanCode(screen.place(), now),
                PresenceCodes.timeToNextCode(now));
    }

    /** Records that the screen is on. Runs on the main loop, so it doesn't wait for the write. */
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
            Blocking.start(() -> proposeHeartbeat(screen));
        }
    }

    private void proposeHeartbeat(DeviceKeys.Device screen) {
        Call call = Call.bySystem("", HEARTBEAT_INTERVAL).withActor(Gates.actor(screen));
        try {
            gateway.propose(call, new PresenceCommand.SeeScreen(screen.place()));
        } catch (FailureException _) {
            // The screen's next call retries.
        }
    }

    public Ticket scan(Call call, String code) {
        // An uninitialized cluster has no secret to verify codes with.
        boolean isInitialized = gateway.read(call, state -> state.cluster().isPresent());
        if (!isInitialized) {
            throw new FailureException(Refusal.CODE_WRONG);
        }
        PresenceCodes.CheckResult.Valid scan = PresenceProofs.requireValid(codes.checkScanned(code, gateway.now()));
        return new Ticket(
                codes.issueTicket(scan, call.address()),
                scan.place(),
                scan.seenAt().plus(PresenceCodes.TICKET_LIFETIME));
    }

    /** Checks the caller in for the reservations that were due when they scanned the screen. */
    public List<Reservations.Detail> arrive(Call call, String ticket) {
        Outcome.ReservedSeveral arrived = gateway.orOriginalOutcome(
                call, () -> proposeArrival(call, ticket), Outcome.ReservedSeveral.class::cast);
        return gateway.read(
                call.withLocalRead(),
                state -> arrived.reservations().stream()
                        .map(each -> Reservations.detail(state, each))
                        .toList());
    }

    private Outcome.ReservedSeveral proposeArrival(Call call, String ticket) {
        UserId user = call.actor().user();
        PresenceCodes.CheckResult.Valid scan =
                PresenceProofs.requireValid(codes.checkTicket(ticket, call.address(), gateway.now()));
        List<Reservation> live = gateway.read(call, state -> state.reservationsOf(user));
        List<Reservation> recent =
                Blocking.compute(() -> PresenceProofs.recentReservations(gateway, user, live, scan.seenAt()));
        var command = new PresenceCommand.Arrive(
                user,
                scan.place(),
                scan.seenAt(),
                recent.stream().map(Reservation::id).toList());
        return gateway.propose(call, command, Outcome.ReservedSeveral.class);
    }

    /** Returns the presence status of each area of a branch, ordered by area id. */
    public List<AreaStatus> status(Call call, String branch) {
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
