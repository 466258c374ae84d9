package dlsms.feature.messages.links;

import dlsms.core.model.NextStep;
import dlsms.core.model.Outcome;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.LibraryRules;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.net.gate.CallerAddress;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import dlsms.service.Result;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Previews and performs the actions behind message links. A link needs no sign-in and grants only student rights,
 * regardless of the recipient's role. Thread-safe.
 *
 * <p>A message has only the buttons that would work when it is sent. For example, there is no "Check in" before
 * check-in opens, or where it needs a code. The confirmation page warns if the action counts as a no-show.
 *
 * <p>A button is tried before it is offered, by the dry run that its link page uses. Cost: a reminder that is sent
 * before check-in opens has no button for it.
 */
public final class LinkedActions {

    private static final int HISTORY_SEARCH_MAX = 200;

    private final Gateway gateway;

    public LinkedActions(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Whether a link's action can be performed. The constants' names are part of the API. */
    public enum State {
        POSSIBLE,
        DONE,
        REFUSED
    }

    /** The display names of a seat, its area and its branch, their time zone, and the seat's note. */
    public record LinkedSeat(
            String seat, PlaceDetails area, PlaceDetails branch, boolean isRoom, String timeZone, String note) {

        static LinkedSeat of(LibraryState state, Seat seat) {
            return new LinkedSeat(
                    seat.displayName(),
                    state.places().detailsOf(Scope.of(seat)),
                    state.places().detailsOf(new Scope(seat.branch(), "")),
                    seat.isRoom(),
                    state.calendars().at(Scope.of(seat)).zone().zone(),
                    seat.note());
        }
    }

    /**
     * The action of a link and its state.
     *
     * @param refused the reason, present if the state is REFUSED
     * @param place empty if the link is not about a seat, or if its reservation ended long ago
     * @param slot the reservation's slot after the action
     * @param isForWholeSeries whether an answer also applies to the other unanswered dates of the series
     * @param nextStep the user's step for the link's reservation, or for the one that accepting an offer would make
     * @param countsAsNoShow whether the action counts towards a suspension
     */
    public record LinkedAction(
            ActionLink.Action action,
            State state,
            Optional<Problem> refused,
            Optional<LinkedSeat> place,
            Optional<Slot> slot,
            boolean isForWholeSeries,
            Optional<NextStep> nextStep,
            boolean countsAsNoShow) {

        LinkedAction withSlot(Optional<Slot> other) {
            return new LinkedAction(action, state, refused, place, other, isForWholeSeries, nextStep, countsAsNoShow);
        }

        LinkedAction withWholeSeries(boolean isWhole) {
            return new LinkedAction(action, state, refused, place, slot, isWhole, nextStep, countsAsNoShow);
        }

        LinkedAction withPenalty(boolean isNoShow) {
            return new LinkedAction(action, state, refused, place, slot, isForWholeSeries, nextStep, isNoShow);
        }

        LinkedAction withStepOf(LibraryState library, Reservation reservation, UserId user) {
            NextStep step = LibraryRules.nextStep(library, reservation).seenBy(user, reservation);
            return new LinkedAction(
                    action, state, refused, place, slot, isForWholeSeries, Optional.of(step), countsAsNoShow);
        }

        LinkedAction withStepAfter(LibraryState library, Outcome outcome, UserId user) {
            return switch (outcome) {
                case Outcome.Reserved(Reservation made) -> withStepOf(library, made, user);
                case Outcome.CheckedIn(Reservation present) -> withStepOf(library, present, user);
                case Outcome.Cancelled(Reservation cancelled) -> withStepOf(library, cancelled, user);
                case Outcome.Changed(Reservation changed) -> withStepOf(library, changed, user);
                default -> this;
            };
        }

        LinkedAction asDone() {
            return new LinkedAction(
                    action, State.DONE, Optional.empty(), place, slot, isForWholeSeries, nextStep, countsAsNoShow);
        }

        /** An offer that is refused makes no reservation, so it has no next step. */
        LinkedAction asRefused(Failure why) {
            Optional<NextStep> step = action == ActionLink.Action.TAKE_SEAT ? Optional.empty() : nextStep;
            return new LinkedAction(
                    action, State.REFUSED, Optional.of(Problem.of(why)), place, slot, isForWholeSeries, step, false);
        }
    }

    /**
     * Returns whether a link's action would succeed now. Where a check-in needs the library's network, the user is
     * assumed to be there. Must be called on the main loop.
     */
    public static boolean wouldWork(LibraryState state, ActionLink link, User user, Instant now) {
        return new LinkPlanner(state, link, user, now, CallerAddress.UNKNOWN)
                .plan(Optional.empty())
                .map(LinkPlan::linkedAction)
                .filter(action -> action.state() == State.POSSIBLE
                        || action.refused().map(Problem::reason).equals(Optional.of(Refusal.NETWORK_NEEDED.name())))
                .isPresent();
    }

    /** Returns what the link would do now. */
    public CompletableFuture<Result<LinkedAction>> preview(Call call, String link) {
        return plan(call, link).thenApply(result -> result.map(LinkPlan::linkedAction));
    }

    /** Performs the link's action. Idempotent. */
    public CompletableFuture<Result<LinkedAction>> perform(Call call, String link) {
        return plan(call, link)
                .thenCompose(result -> result.then(plan -> plan.command()
                        .map(command -> perform(call, plan, command))
                        .orElseGet(() -> CompletableFuture.completedFuture(result.map(LinkPlan::linkedAction)))));
    }

    private CompletableFuture<Result<LinkedAction>> perform(Call call, LinkPlan plan, LibraryCommand command) {
        return gateway.propose(call.withActor(plan.actor()), command, CommandAnswer::outcome)
                .thenCompose(written -> gateway.readAfterWrite(
                        call,
                        written,
                        (state, outcome) -> plan.linkedAction()
                                .withStepAfter(state, outcome, plan.actor().user())
                                .asDone()))
                .thenApply(done -> refusalAsState(plan.linkedAction(), done));
    }

    /**
     * Converts a refused command to the link state REFUSED. This can happen if another user has acted since the plan
     * was made.
     */
    private static Result<LinkedAction> refusalAsState(LinkedAction linkedAction, Result<LinkedAction> done) {
        return done instanceof Result.Failed<LinkedAction>(Failure.Rejected why, Result.Basis basis)
                ? new Result.Ok<>(linkedAction.asRefused(why), basis)
                : done;
    }

    /** @param plan empty if the link's reservation is no longer in the state */
    private record ResolvedLink(ActionLink link, Optional<LinkPlan> plan) {}

    private CompletableFuture<Result<LinkPlan>> plan(Call call, String text) {
        return resolveLink(call, text, Optional.empty())
                .thenCompose(result -> result.then(found -> found.plan()
                        .map(plan -> CompletableFuture.completedFuture(result.map(same -> plan)))
                        .orElseGet(() -> planFromHistory(call, text, found.link()))));
    }

    /**
     * Returns the plan for a link whose reservation is now only in the history. The link may still work, because after
     * a move or an undo the stay continues under another reservation.
     */
    private CompletableFuture<Result<LinkPlan>> planFromHistory(Call call, String text, ActionLink link) {
        return gateway.runAsync(() -> gateway.machine()
                        .readPastReservation(new ReservationId(link.target()))
                        .map(linkedReservation -> linkedReservation
                                .findLatestOfStay(gateway.machine()
                                        .readPastReservationsOf(linkedReservation.user(), HISTORY_SEARCH_MAX))
                                .orElse(linkedReservation)))
                .thenCompose(pastReservation -> resolveLink(call, text, pastReservation)
                        .thenApply(result -> result.map(found ->
                                found.plan().orElseGet(() -> LinkPlan.forPastReservation(link, pastReservation)))));
    }

    private CompletableFuture<Result<ResolvedLink>> resolveLink(
            Call call, String text, Optional<Reservation> pastReservation) {
        return gateway.read(
                        call,
                        state -> ActionLinks.parse(text)
                                .flatMap(link -> state.user(link.user())
                                        .filter(user -> isValid(text, user))
                                        .map(user -> new LinkPlanner(state, link, user, gateway.now(), call.address()))
                                        .map(planner -> new ResolvedLink(link, planner.plan(pastReservation)))))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.LINK_OVER)));
    }

    private boolean isValid(String link, User user) {
        return gateway.secretsFor(user.id()).stream()
                .anyMatch(secret -> new ActionLinks(() -> secret).isValid(link, user, gateway.now()));
    }
}
