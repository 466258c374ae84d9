package dlsms.feature.reservations;

import dlsms.core.rules.SlotRules;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Presence;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.service.Attempt;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Problem;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Determines which actions a user can take at a seat now, and why the others are refused. It runs the same rules as the
 * real requests, so the two never disagree. Thread-safe.
 */
public final class SeatActions {

    public static final Duration STAY = Duration.ofHours(1);
    public static final Duration EXTENSION = Duration.ofMinutes(30);

    /** The step by which a stay is shortened until it fits. Also the shortest stay that is tried. */
    private static final Duration STEP = Duration.ofMinutes(15);

    private final Gateway gateway;

    public SeatActions(Gateway gateway) {
        this.gateway = gateway;
    }

    /** An action at a seat. The constants' names are part of the API. */
    public enum Action {
        /** Takes the seat for up to an hour. */
        SIT_DOWN,
        /** Checks in, or returns from a break. */
        CHECK_IN,
        STEP_AWAY,
        /** Extends the reservation by 30 minutes, or by 15 if 30 is not possible. */
        EXTEND,
        END,
        CANCEL,
        REPORT_EMPTY
    }

    /**
     * @param refused why the action is refused; empty if it is allowed
     * @param until the reservation's end after the action; empty if the end does not change
     */
    public record Possible(Action action, Optional<Problem> refused, Optional<Instant> until) {}

    /** @param reservation the user's current or next reservation of the seat, if any */
    public record Actions(Optional<Reservation> reservation, List<Possible> all) {}

    public CompletableFuture<Result<Actions>> at(Call call, UserId user, SeatId seat) {
        Instant now = gateway.now();
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(call, state -> evaluate(state, call, user, seat, now)))
                .thenApply(result -> result.flatMap(found -> found));
    }

    private Result<Actions> evaluate(SeatState state, Call call, UserId id, SeatId seat, Instant now) {
        Optional<User> user = state.user(id);
        if (user.isEmpty() || state.seat(seat).isEmpty()) {
            Refusal unknown = user.isEmpty() ? Refusal.USER_UNKNOWN : Refusal.SEAT_UNKNOWN;
            return Result.failed(new Failure.Rejected(unknown.rejected()));
        }
        String branch = state.seat(seat).orElseThrow().branch();
        return Inputs.check(Inputs.allowedIf(call.actor().maySee(id, branch)))
                .map(allowed -> actions(state, call, user.get(), seat, now));
    }

    private Actions actions(SeatState state, Call call, User user, SeatId seat, Instant now) {
        UserId id = user.id();
        Optional<Reservation> own = state.schedule(seat).stream()
                .flatMap(schedule -> schedule.after(now, Integer.MAX_VALUE).stream())
                .filter(each -> each.user().equals(id) && each.status().isOpen())
                .findFirst();
        // Evaluate with the user's rights, because staff who ask on a user's behalf want to know what that user can do.
        Actor actor = Actor.of(user);
        Proofs.Target target = Proofs.Target.of(state, seat, id, now).orElseThrow();
        Optional<Proof> proof = target.byAddress(call.from());
        Map<Action, List<? extends SeatCommand>> attempts =
                own.map(each -> attempts(state, each, proof)).orElseGet(LinkedHashMap::new);
        if (own.filter(each -> !each.slot().start().isAfter(now)).isEmpty()) {
            attempts.put(
                    Action.SIT_DOWN,
                    ends(state, seat, id, now, STAY)
                            .map(end -> new SeatCommand.SitDown(id, seat, end, proof))
                            .toList());
            if (Presence.of(target.rules()) != Presence.NONE) {
                attempts.put(Action.REPORT_EMPTY, List.of(new PresenceCommand.ReportEmpty(seat, proof)));
            }
        }
        List<Possible> all = new ArrayList<>();
        attempts.forEach((action, commands) -> {
            Attempt attempt = Attempt.firstPossible(gateway, state, actor, now, commands);
            all.add(new Possible(
                    action,
                    attempt.refused().map(Problem::of),
                    attempt.lacksAtMostProof() ? end(attempt.command()) : Optional.empty()));
        });
        return new Actions(own, all);
    }

    private static Optional<Instant> end(SeatCommand command) {
        if (command instanceof SeatCommand.SitDown sit) {
            return Optional.of(sit.end());
        }
        return command instanceof SeatCommand.ChangeEnd change ? Optional.of(change.end()) : Optional.empty();
    }

    /** Returns the end times to try for a stay of up to {@code longest}, in order of preference. */
    public static Stream<Instant> ends(SeatState state, SeatId seat, UserId user, Instant after, Duration longest) {
        List<Instant> usual = Stream.iterate(longest, Duration::isPositive, length -> length.minus(STEP))
                .map(after::plus)
                .toList();
        return state.seat(seat).map(found -> SlotRules.ends(state, found, user, after, usual)).orElse(usual).stream();
    }

    private static Map<Action, List<? extends SeatCommand>> attempts(
            SeatState state, Reservation reservation, Optional<Proof> proof) {
        Map<Action, List<? extends SeatCommand>> attempts = new LinkedHashMap<>();
        attempts.put(Action.CHECK_IN, List.of(new SeatCommand.CheckIn(reservation.id(), proof)));
        attempts.put(Action.STEP_AWAY, List.of(new SeatCommand.StepAway(reservation.id())));
        attempts.put(
                Action.EXTEND,
                ends(
                                state,
                                reservation.seat(),
                                reservation.user(),
                                reservation.slot().end(),
                                EXTENSION)
                        .map(end -> new SeatCommand.ChangeEnd(reservation.id(), end))
                        .toList());
        attempts.put(Action.END, List.of(new SeatCommand.End(reservation.id())));
        attempts.put(Action.CANCEL, List.of(new SeatCommand.Cancel(reservation.id())));
        return attempts;
    }
}
