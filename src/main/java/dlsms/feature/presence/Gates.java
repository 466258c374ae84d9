package dlsms.feature.presence;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Presence;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TextRule;
import dlsms.feature.reservations.Proofs;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.Failure;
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

/** Processes the entries and exits reported by gates and card readers. Thread-safe. */
public final class Gates {

    private static final Logger LOG = LoggerFactory.getLogger(Gates.class);

    /**
     * The maximum clock skew allowed for a gate. A future timestamp would make the card's later passages look stale.
     */
    private static final Duration AHEAD_MAX = Duration.ofMinutes(5);

    private final Gateway gateway;
    private final DeviceKeys keys;

    public Gates(Gateway gateway) {
        this.gateway = gateway;
        this.keys = new DeviceKeys(gateway::secretsFor);
    }

    /** An entry or exit reported by a gate. */
    public record Report(String card, Instant time, long number, boolean entered) {}

    /** The effect of a passage. The constants' names are part of the API. */
    public enum Effect {
        CHECKED_IN,
        BREAK_STARTED,
        NOTHING_DUE,
        OUTDATED,
        CARD_UNKNOWN
    }

    /**
     * The records that are relevant to a passage.
     *
     * @param live the user's reservations
     * @param seats all seats of the library
     * @param needsGate whether a rule of the branch requires check-in at the desk or a gate
     * @param isGuest whether the user has confirmed a meeting for which their passage can count
     */
    private record Found(
            DeviceKeys.Device gate,
            Optional<User> user,
            List<Reservation> live,
            Timetable seats,
            boolean needsGate,
            boolean isGuest) {}

    /**
     * Returns a device's actor, which has staff rights to act on users' behalf. The audit log shows the device's
     * account.
     */
    static Actor actor(DeviceKeys.Device device) {
        return new Actor(device.account().id(), Role.STAFF, device.account().name());
    }

    public CompletableFuture<Result<Effect>> pass(Call call, String key, Report report) {
        return gateway.read(
                        call,
                        state -> keys.read(key, DeviceKeys.Kind.GATE, state::user, gateway.now())
                                .map(gate -> find(state, gate, report)))
                .thenCompose(result -> result.flatMap(found -> Result.of(found, Refusal.DEVICE_KEY_INVALID))
                        .flatMap(found -> Inputs.check(
                                        Inputs.required(TextRule.CARD, report.card()), ahead(found, report))
                                .map(valid -> found))
                        .then(found -> found.user()
                                .map(user -> pass(call, found, user, report))
                                .orElseGet(() -> done(Effect.CARD_UNKNOWN))));
    }

    private static Found find(SeatState state, DeviceKeys.Device gate, Report report) {
        Optional<User> user = state.userWith(ProfileField.CARD, report.card());
        boolean needsGate = state.rules().all().stream()
                .filter(rules ->
                        rules.scope().holds(gate.place()) || gate.place().holds(rules.scope()))
                .anyMatch(rules -> Presence.of(rules) == Presence.DESK);
        return new Found(
                gate,
                user,
                user.map(each -> state.reservationsOf(each.id())).orElse(List.of()),
                state.timetable(),
                needsGate,
                state.has(Behaviour.PARTY_PRESENCE) && user.isPresent() && isGuest(state, user.get(), report.time()));
    }

    private static boolean isGuest(SeatState state, User user, Instant time) {
        return state.parties().confirmedBy(user.id()).findAny().isPresent()
                || state.parties().attendedBy(user.id()).findAny().isPresent()
                || state.parties()
                        .declinedBy(user.id())
                        .anyMatch(room -> room.party().guestRemoval().isPresent())
                || user.standing().history().missedMeetingsAt(time).findAny().isPresent();
    }

    private Optional<Failure> ahead(Found found, Report report) {
        Instant now = gateway.now();
        if (!report.time().isAfter(now.plus(AHEAD_MAX))) {
            return Optional.empty();
        }
        LOG.warn(
                "event=gate-clock-ahead user={} time={}", found.gate().account().id(), report.time());
        return Optional.of(Failure.Invalid.of(
                Failure.Flaw.BAD_TIME, "time", "time lies in the future: it is " + now + ". Set the gate's clock"));
    }

    /**
     * Handles a passage. It is stored only if it can affect a seat, to avoid recording people's movements needlessly.
     * From level 3 on every entry can, because it checks in the reservations that the user makes later.
     */
    private CompletableFuture<Result<Effect>> pass(Call call, Found found, User user, Report report) {
        var passage = new Passage(found.gate().place().branch(), report.time(), report.number(), report.entered());
        Optional<Passage> newest = user.standing().history().passage();
        boolean isNewest = newest.stream().allMatch(passage::isNewerThan);
        if (!isNewest
                && !(passage.entered()
                        && newest.get().isNewerThan(passage)
                        && gateway.has(Behaviour.UNORDERED_PASSAGES))) {
            return done(Effect.OUTDATED);
        }
        boolean countsLater = isNewest
                && (found.needsGate()
                        || passage.entered() && gateway.has(Behaviour.CHECK_IN_WHILE_INSIDE)
                        || newest.filter(Passage::entered).isPresent());
        return gateway.runAsync(() -> Proofs.recent(gateway, user.id(), found.live(), report.time()).stream()
                        .filter(each -> found.seats().seat(each.seat()).stream()
                                .anyMatch(there -> found.gate().place().has(there.seat())))
                        .map(Reservation::id)
                        .toList())
                .thenCompose(recent -> recent.isEmpty() && !countsLater && !found.isGuest()
                        ? done(isNewest ? Effect.NOTHING_DUE : Effect.OUTDATED)
                        : gateway.propose(
                                call.by(actor(found.gate())),
                                new PresenceCommand.PassGate(user.id(), passage, recent),
                                answer -> effect(answer.outcome(), passage)));
    }

    private static Effect effect(Outcome outcome, Passage passage) {
        if (!(outcome instanceof Outcome.ReservedSeveral(List<Reservation> changed))) {
            return Effect.OUTDATED;
        }
        if (changed.isEmpty()) {
            return Effect.NOTHING_DUE;
        }
        return passage.entered() ? Effect.CHECKED_IN : Effect.BREAK_STARTED;
    }

    private static CompletableFuture<Result<Effect>> done(Effect effect) {
        return CompletableFuture.completedFuture(Result.ok(effect));
    }
}
