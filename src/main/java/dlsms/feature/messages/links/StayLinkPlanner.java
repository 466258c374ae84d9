package dlsms.feature.messages.links;

import dlsms.core.model.Guest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.ReservationId;
import dlsms.feature.messages.links.LinkedAction.Effects;
import dlsms.feature.reservations.PresenceProofs;
import dlsms.feature.reservations.SeatActions;
import dlsms.integration.auth.ActionLink;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines what a link about a reservation would do now. After a move or an undo, the stay continues under another
 * reservation, and the link acts on that one.
 */
final class StayLinkPlanner {

    private final LinkContext context;
    private final LibraryState state;
    private final ActionLink link;
    private final Optional<Reservation> named;
    private final Optional<Reservation> latest;

    StayLinkPlanner(LinkContext context) {
        this.context = context;
        this.state = context.state();
        this.link = context.link();
        var id = new ReservationId(link.target());
        this.named = state.reservation(id)
                .or(() -> context.history().stream()
                        .filter(each -> each.id().equals(id))
                        .findFirst());
        this.latest = named.flatMap(first ->
                first.findLatestOfStay(Stream.of(List.of(first), state.reservationsOf(first.user()), context.history())
                        .flatMap(List::stream)
                        .toList()));
    }

    boolean needsHistory() {
        return latest.filter(each -> !each.isContinued()).isEmpty();
    }

    LinkPlan plan() {
        if (isAnswer()) {
            Optional<Reservation> unanswered = findUnansweredDate();
            if (unanswered.isPresent()) {
                return planAnswer(unanswered.get(), true);
            }
        }
        if (needsHistory()) {
            // An import that changes a reservation deletes it, so the user may still have the seat under another id.
            return refuseWithoutDetails(isAnswer() ? Refusal.NOT_INVITED : Refusal.LINK_OVER);
        }
        Reservation current = latest.orElseThrow();
        if (!current.user().equals(link.user())
                && current.party().findGuest(link.user()).isEmpty()) {
            return refuseWithoutDetails(Refusal.NOT_INVITED);
        }
        if (!current.status().isOpen()) {
            return LinkPlan.withoutCommand(describeEnded(current));
        }
        return isAnswer() ? planAnswer(current, false) : planChange(current);
    }

    private boolean isAnswer() {
        return link.action() == ActionLink.Action.ACCEPT_INVITATION
                || link.action() == ActionLink.Action.DECLINE_INVITATION;
    }

    /** If the link is for a series, returns a date that the guest has yet to answer, preferably the link's own. */
    private Optional<Reservation> findUnansweredDate() {
        return latest.filter(link::isForSeriesOf)
                .flatMap(own -> Stream.concat(Stream.of(own), state.parties().invitationsOf(link.user()).stream())
                        .filter(own::isInSeriesWith)
                        .filter(each -> each.status().isOpen() && each.party().awaitsAnswerOf(link.user()))
                        .findFirst());
    }

    private LinkPlan refuseWithoutDetails(Refusal refusal) {
        return LinkPlan.withoutCommand(
                LinkedAction.of(link, Optional.empty(), Optional.empty()).asRefused(refusal.rejected()));
    }

    private LinkedAction describeEnded(Reservation ended) {
        LinkedAction linkedAction = describe(ended);
        return switch (link.action()) {
            case GIVE_BACK -> linkedAction.asDone();
            case CHECK_IN -> linkedAction.asRefused(Refusal.CANNOT_CHECK_IN.rejected(ended.status()));
            case STAY_LONGER -> linkedAction.asRefused(Refusal.CANNOT_EXTEND.rejected(ended.status()));
            default -> linkedAction.asRefused(Refusal.NOT_INVITED.rejected());
        };
    }

    private LinkPlan planAnswer(Reservation room, boolean isForWholeSeries) {
        LinkedAction linkedAction = describe(room).with(new Effects(isForWholeSeries, false, Optional.empty()));
        boolean isAccepting = link.action() == ActionLink.Action.ACCEPT_INVITATION;
        return room.party().findGuest(link.user()).flatMap(Guest::accepted).equals(Optional.of(isAccepting))
                ? LinkPlan.withoutCommand(linkedAction.asDone())
                : context.planFirstPossible(
                        linkedAction,
                        List.of(new PartyCommand.AnswerInvitation(
                                room.id(), link.user(), isAccepting, isForWholeSeries)));
    }

    private LinkPlan planChange(Reservation reservation) {
        LinkedAction linkedAction = describe(reservation);
        return switch (link.action()) {
            case CHECK_IN -> planCheckIn(linkedAction, reservation);
            case GIVE_BACK -> context.planFirstPossible(linkedAction, List.of(endCommand(reservation)));
            default -> planExtension(linkedAction, reservation);
        };
    }

    private LinkPlan planCheckIn(LinkedAction linkedAction, Reservation reservation) {
        if (reservation.status() == Reservation.Status.CHECKED_IN
                && !reservation.isAway()
                && reservation.members().contains(link.user())) {
            return LinkPlan.withoutCommand(linkedAction.asDone());
        }
        Optional<Proof> proof = PresenceProofs.AreaRules.of(state, reservation)
                .flatMap(target -> target.proofByAddress(context.address()));
        return context.planFirstPossible(linkedAction, List.of(new LibraryCommand.CheckIn(reservation.id(), proof)));
    }

    private static LibraryCommand endCommand(Reservation reservation) {
        return reservation.status() == Reservation.Status.CONFIRMED
                ? new LibraryCommand.Cancel(reservation.id())
                : new LibraryCommand.End(reservation.id());
    }

    private LinkPlan planExtension(LinkedAction linkedAction, Reservation reservation) {
        if (reservation.slot().end().isAfter(link.targetTime())) {
            return LinkPlan.withoutCommand(linkedAction.asDone());
        }
        return context.planFirstPossible(
                linkedAction,
                SeatActions.candidateEnds(
                                state,
                                reservation.seat(),
                                link.user(),
                                link.targetTime(),
                                SeatActions.DEFAULT_EXTENSION)
                        .map(end -> new LibraryCommand.ChangeEnd(reservation.id(), end))
                        .toList());
    }

    private LinkedAction describe(Reservation reservation) {
        return LinkedAction.of(
                link,
                state,
                reservation,
                named.filter(first -> isMoved(first, reservation)).isPresent());
    }

    /** A link for a series targets the stay's first reservation, which need not be the one that the message named. */
    private boolean isMoved(Reservation first, Reservation current) {
        boolean isSameStay = first.stayId().equals(current.stayId());
        boolean isSameTime = first.staySlot().start().equals(current.staySlot().start());
        return isSameStay
                && !(isAnswer() && link.isForSeriesOf(first))
                && !(first.seat().equals(current.seat()) && isSameTime);
    }
}
