package dlsms.feature.messages;

import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Problem;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Previews and performs the actions behind message links. A link needs no sign-in and grants only student rights,
 * regardless of the recipient's role. Thread-safe.
 */
public final class LinkedActions {

    private static final int PAST_SEARCHED_MAX = 200;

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

    /** The display names of a seat, its area and its branch, and their time zone. */
    public record LinkedSeat(String seat, PlaceDetails area, PlaceDetails branch, boolean isRoom, String timeZone) {

        static LinkedSeat of(SeatState state, Seat seat) {
            return new LinkedSeat(
                    seat.shown(),
                    state.places().detailsOf(Scope.of(seat)),
                    state.places().detailsOf(new Scope(seat.branch(), "")),
                    seat.isRoom(),
                    state.calendars().at(Scope.of(seat)).zone().zone());
        }
    }

    /**
     * The action of a link and its state.
     *
     * @param refused the reason, present if the state is REFUSED
     * @param place empty if the link is not about a seat, or if its reservation ended long ago
     * @param slot the reservation's slot after the action
     */
    public record Linked(
            ActionLink.Action action,
            State state,
            Optional<Problem> refused,
            Optional<LinkedSeat> place,
            Optional<Slot> slot) {

        Linked done() {
            return new Linked(action, State.DONE, Optional.empty(), place, slot);
        }

        Linked refused(Failure why) {
            return new Linked(action, State.REFUSED, Optional.of(Problem.of(why)), place, slot);
        }
    }

    /** Returns what the link would do now. */
    public CompletableFuture<Result<Linked>> look(Call call, String link) {
        return plan(call, link).thenApply(result -> result.map(LinkPlan::linked));
    }

    /** Performs the link's action. Idempotent. */
    public CompletableFuture<Result<Linked>> use(Call call, String link) {
        return plan(call, link)
                .thenCompose(result -> result.then(plan -> plan.command()
                        .map(command -> gateway.propose(
                                        call.by(plan.actor()),
                                        command,
                                        answer -> plan.linked().done())
                                .thenApply(done -> answer(plan.linked(), done)))
                        .orElseGet(() -> CompletableFuture.completedFuture(result.map(LinkPlan::linked)))));
    }

    /** Shows a refusal as the link's state, because another user may have acted since the state was read. */
    private static Result<Linked> answer(Linked linked, Result<Linked> done) {
        return done instanceof Result.Failed<Linked>(Failure.Rejected why, Result.Basis basis)
                ? new Result.Ok<>(linked.refused(why), basis)
                : done;
    }

    /** @param plan empty if the link's reservation is no longer in the state */
    private record Found(ActionLink link, Optional<LinkPlan> plan) {}

    private CompletableFuture<Result<LinkPlan>> plan(Call call, String text) {
        return find(call, text, Optional.empty())
                .thenCompose(result -> result.then(found -> found.plan()
                        .map(plan -> CompletableFuture.completedFuture(result.map(same -> plan)))
                        .orElseGet(() -> planFromHistory(call, text, found.link()))));
    }

    /** Plans a link whose reservation has left the state. Another reservation may continue its stay. */
    private CompletableFuture<Result<LinkPlan>> planFromHistory(Call call, String text, ActionLink link) {
        return gateway.runAsync(() -> gateway.machine()
                        .past(new ReservationId(link.target()))
                        .map(named -> named.latestOfStay(gateway.machine().pastOf(named.user(), PAST_SEARCHED_MAX))
                                .orElse(named)))
                .thenCompose(past -> find(call, text, past)
                        .thenApply(result ->
                                result.map(found -> found.plan().orElseGet(() -> LinkPlan.ofPast(link, past)))));
    }

    private CompletableFuture<Result<Found>> find(Call call, String text, Optional<Reservation> past) {
        return gateway.read(
                        call,
                        state -> ActionLinks.read(text)
                                .flatMap(link -> state.user(link.user())
                                        .filter(user -> isValid(text, user))
                                        .map(user -> new LinkPlanner(gateway, state, link, user, call.from()))
                                        .map(planner -> new Found(link, planner.plan(past)))))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.LINK_OVER)));
    }

    private boolean isValid(String link, User user) {
        return gateway.secretsFor(user.id()).stream()
                .anyMatch(secret -> new ActionLinks(() -> secret).isValid(link, user, gateway.now()));
    }
}
