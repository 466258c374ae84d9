package dlsms.feature.messages.links;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.integration.auth.ActionLink;
import dlsms.service.Failure;
import java.util.Optional;

/**
 * The action that a link in a message would perform if followed now.
 *
 * @param command empty if there is nothing to do
 */
record LinkPlan(LinkedActions.LinkedAction linkedAction, Actor actor, Optional<LibraryCommand> command) {

    /**
     * Returns the plan for a link whose reservation was cancelled or released.
     *
     * @param pastReservation the reservation from the history; empty if it was deleted. An import that changes a
     *     reservation deletes it, so the user may still have the seat under another id
     */
    static LinkPlan forPastReservation(ActionLink link, Optional<Reservation> pastReservation) {
        var linkedAction = new LinkedActions.LinkedAction(
                link.action(),
                LinkedActions.State.DONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                false);
        Outcome.Rejected rejection = switch (link.action()) {
            case ACCEPT_INVITATION, DECLINE_INVITATION -> Refusal.NOT_INVITED.rejected();
            case CHECK_IN -> toRejection(Refusal.CANNOT_CHECK_IN, pastReservation);
            case GIVE_BACK -> Refusal.LINK_OVER.rejected();
            default -> toRejection(Refusal.CANNOT_EXTEND, pastReservation);
        };
        return new LinkPlan(
                link.action() == ActionLink.Action.GIVE_BACK && pastReservation.isPresent()
                        ? linkedAction
                        : linkedAction.asRefused(new Failure.Rejected(rejection)),
                Actor.SYSTEM,
                Optional.empty());
    }

    private static Outcome.Rejected toRejection(Refusal refusal, Optional<Reservation> pastReservation) {
        return pastReservation
                .map(reservation -> refusal.rejected(reservation.status()))
                .orElseGet(Refusal.RESERVATION_UNKNOWN::rejected);
    }
}
