package dlsms.feature.reservations;

import dlsms.core.model.Actor;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.TimeQuota;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.eligibility.SlotRules;
import dlsms.service.Call;
import dlsms.service.DryRun;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines which actions a user can take at a seat now, and why the other actions are refused. The answers come from
 * the same rules that decide real requests, so they match what a real request would get. Thread-safe.
 */
public final class SeatActions {

    public static final Duration DEFAULT_STAY_LENGTH = Duration.ofHours(1);
    public static final Duration DEFAULT_EXTENSION = Duration.ofMinutes(30);

    /**
     * If the rules refuse a stay, shorter stays are tried in steps of this length. This is also the shortest stay that
     * is tried.
     */
    private static final Duration SHORTENING_STEP = Duration.ofMinutes(15);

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
        REPORT_EMPTY,
        /** Reserves the seat for a period. If that is refused, an earlier end may be reported. */
        RESERVE
    }

    /**
     * @param refusal why the action is refused; empty if it is allowed
     * @param until the reservation's end after the action; empty if the end does not change
     */
    public record ActionStatus(Action action, Optional<Problem> refusal, Optional<Instant> until) {}

    /** @param reservation the user's current or next reservation of the seat, if any */
    public record Actions(Optional<Reservation> reservation, List<ActionStatus> all, List<TimeQuota> timeQuotas) {}

    /** @param period if present, only reserving it is evaluated */
    public Actions listForSeat(Call call, UserId user, SeatId seat, Optional<Slot> period) {
        Instant now = gateway.now();
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        return gateway.read(call, state -> evaluate(state, call, user, seat, period, now));
    }

    private Actions evaluate(
            LibraryState state, Call call, UserId id, SeatId seat, Optional<Slot> period, Instant now) {
        User user = state.user(id).orElseThrow(() -> new FailureException(Refusal.USER_UNKNOWN));
        String branch = state.seat(seat)
                .orElseThrow(() -> new FailureException(Refusal.SEAT_UNKNOWN))
                .branch();
        Inputs.check(Inputs.allowedIf(call.actor().maySee(id, branch)));
        return period.isPresent()
                ? evaluateReserving(state, user, seat, period.get(), now)
                : evaluateActions(state, call, user, seat, now);
    }

    private Actions evaluateReserving(LibraryState state, User user, SeatId seat, Slot period, Instant now) {
        Duration length =
                Collections.min(List.of(period.length(), state.policy().reservationMax()));
        Stream<Instant> earlierEnds =
                candidateEnds(state, seat, user.id(), period.start(), length).filter(period.end()::isAfter);
        List<LibraryCommand.Reserve> commands = Stream.concat(Stream.of(period.end()), earlierEnds)
                .map(end -> new LibraryCommand.Reserve(
                        user.id(), seat, new Slot(period.start(), end), false, PartyRequest.ALONE))
                .toList();
        DryRun whole = DryRun.firstAccepted(state, Actor.of(user), now, commands.subList(0, 1));
        DryRun longest = whole.refusal().isEmpty() ? whole : DryRun.firstAccepted(state, Actor.of(user), now, commands);
        var status = new ActionStatus(
                Action.RESERVE,
                whole.refusal().map(Problem::of),
                statusOf(Action.RESERVE, longest).until());
        return new Actions(Optional.empty(), List.of(status), List.of());
    }

    private static ActionStatus statusOf(Action action, DryRun attempt) {
        return new ActionStatus(
                action,
                attempt.refusal().map(Problem::of),
                attempt.isAcceptedWithPresence() ? newEndOf(attempt.command()) : Optional.empty());
    }

    private Actions evaluateActions(LibraryState state, Call call, User user, SeatId seat, Instant now) {
        UserId id = user.id();
        Optional<Reservation> ownReservation = state.schedule(seat).stream()
                .flatMap(schedule -> schedule.reservationsEndingAfter(now, Integer.MAX_VALUE).stream())
                .filter(each -> each.user().equals(id) && each.status().isOpen())
                .findFirst();
        // Evaluate with the user's rights, because staff who ask on a user's behalf want to know what that user can do.
        Actor actor = Actor.of(user);
        PresenceProofs.AreaRules target =
                PresenceProofs.AreaRules.of(state, seat, id, now).orElseThrow();
        Optional<Proof> proof = target.proofByAddress(call.address());
        Map<Action, List<? extends LibraryCommand>> commandsByAction = ownReservation
                .map(each -> candidateCommands(state, each, proof))
                .orElseGet(LinkedHashMap::new);
        if (ownReservation.filter(each -> !each.slot().start().isAfter(now)).isEmpty()) {
            commandsByAction.put(
                    Action.SIT_DOWN,
                    candidateEnds(state, seat, id, now, DEFAULT_STAY_LENGTH)
                            .map(end -> new LibraryCommand.SitDown(id, seat, end, proof))
                            .toList());
            if (PresenceRequirement.of(target.rules()) != PresenceRequirement.NONE) {
                commandsByAction.put(Action.REPORT_EMPTY, List.of(new PresenceCommand.ReportEmpty(seat, proof)));
            }
        }
        List<ActionStatus> all = new ArrayList<>();
        commandsByAction.forEach(
                (action, commands) -> all.add(statusOf(action, DryRun.firstAccepted(state, actor, now, commands))));
        return new Actions(
                ownReservation,
                all,
                LibraryRules.timeQuotas(state, user, state.seat(seat).orElseThrow(), now));
    }

    private static Optional<Instant> newEndOf(LibraryCommand command) {
        if (command instanceof LibraryCommand.Reserve reserve) {
            return Optional.of(reserve.slot().end());
        }
        if (command instanceof LibraryCommand.SitDown sit) {
            return Optional.of(sit.end());
        }
        return command instanceof LibraryCommand.ChangeEnd change ? Optional.of(change.end()) : Optional.empty();
    }

    /** Returns the end times to try for a stay of up to {@code maxLength}, in order of preference. */
    public static Stream<Instant> candidateEnds(
            LibraryState state, SeatId seat, UserId user, Instant after, Duration maxLength) {
        List<Instant> candidates = Stream.iterate(
                        maxLength, Duration::isPositive, length -> length.minus(SHORTENING_STEP))
                .map(after::plus)
                .toList();
        return state
                .seat(seat)
                .map(found -> SlotRules.candidateEnds(state, found, user, after, candidates))
                .orElse(candidates)
                .stream();
    }

    private static Map<Action, List<? extends LibraryCommand>> candidateCommands(
            LibraryState state, Reservation reservation, Optional<Proof> proof) {
        Map<Action, List<? extends LibraryCommand>> commandsByAction = new LinkedHashMap<>();
        commandsByAction.put(Action.CHECK_IN, List.of(new LibraryCommand.CheckIn(reservation.id(), proof)));
        commandsByAction.put(Action.STEP_AWAY, List.of(new LibraryCommand.StepAway(reservation.id())));
        commandsByAction.put(
                Action.EXTEND,
                candidateEnds(
                                state,
                                reservation.seat(),
                                reservation.user(),
                                reservation.slot().end(),
                                DEFAULT_EXTENSION)
                        .map(end -> new LibraryCommand.ChangeEnd(reservation.id(), end))
                        .toList());
        commandsByAction.put(Action.END, List.of(new LibraryCommand.End(reservation.id())));
        commandsByAction.put(Action.CANCEL, List.of(new LibraryCommand.Cancel(reservation.id())));
        return commandsByAction;
    }
}
