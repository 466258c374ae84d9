package dlsms.feature.messages;

import dlsms.feature.messages.links.LinkedAction;
import dlsms.feature.messages.links.LinkedSeat;
import dlsms.feature.messages.text.PagePaths;
import dlsms.feature.reservations.ReservationProtos;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ActionLink;
import dlsms.wire.v1.Reservation;

/** Converts a link's action to the API's message. */
final class LinkProtos {

    private LinkProtos() {}

    static ActionLink of(LinkedAction linkedAction) {
        var message = ActionLink.newBuilder()
                .setAction(ActionLink.Action.valueOf(linkedAction.action().name()))
                .setState(ActionLink.State.valueOf(linkedAction.state().name()))
                .setWholeSeries(linkedAction.effects().isForWholeSeries())
                .setCountsAsNoShow(linkedAction.effects().countsAsNoShow())
                .setNeedsApproval(linkedAction.effects().needsApproval())
                .setNeedsSignIn(linkedAction.needsSignIn());
        linkedAction.nextStep().map(ReservationProtos::of).ifPresent(message::setNextStep);
        linkedAction
                .refused()
                .ifPresent(problem -> message.setReason(problem.reason())
                        .setText(problem.text())
                        .putAllDetails(problem.isoDetails()));
        linkedAction.place().ifPresent(place -> addPlace(message, place, linkedAction));
        linkedAction
                .slot()
                .ifPresent(slot -> message.setStartTime(Convert.timestamp(slot.start()))
                        .setEndTime(Convert.timestamp(slot.end())));
        linkedAction.stay().map(LinkProtos::toStayProto).ifPresent(message::setStay);
        linkedAction.waiting().map(LinkProtos::toWaitingProto).ifPresent(message::setWaiting);
        linkedAction
                .effects()
                .givenUp()
                .ifPresent(givenUp -> message.getGivenUpBuilder()
                        .setSeat(givenUp.seat().seat())
                        .setGroupRoom(givenUp.seat().isRoom())
                        .setBranch(givenUp.seat().branch().displayName())
                        .putAllBranchNames(givenUp.seat().branch().translatedNames())
                        .setArea(givenUp.seat().area().displayName())
                        .putAllAreaNames(givenUp.seat().area().translatedNames())
                        .setStartTime(Convert.timestamp(givenUp.slot().start()))
                        .setEndTime(Convert.timestamp(givenUp.slot().end())));
        return message.build();
    }

    private static void addPlace(ActionLink.Builder message, LinkedSeat place, LinkedAction linkedAction) {
        message.setSeat(place.seat())
                .setGroupRoom(place.isRoom())
                .setSeatNote(place.note())
                .setTimeZone(place.timeZone())
                .setBranch(place.branch().displayName())
                .putAllBranchNames(place.branch().translatedNames())
                .setSeatsPath(PagePaths.seats(place.scope(), linkedAction.slot()))
                .setMinePath(linkedAction
                        .stay()
                        .map(stay -> PagePaths.stay(stay.id(), place.scope()))
                        .orElseGet(() -> PagePaths.mine(place.scope())));
        if (!place.scope().area().isEmpty()) {
            message.setArea(place.area().displayName())
                    .putAllAreaNames(place.area().translatedNames());
        }
    }

    private static ActionLink.Stay toStayProto(LinkedAction.Stay stay) {
        var message = ActionLink.Stay.newBuilder()
                .setStatus(Reservation.Status.valueOf(stay.status().name()))
                .setChanged(stay.isChanged());
        stay.guest().map(ReservationProtos::answerOf).ifPresent(message::setGuestAnswer);
        return message.build();
    }

    private static ActionLink.Waiting toWaitingProto(LinkedAction.Waiting waiting) {
        var message = ActionLink.Waiting.newBuilder()
                .setOffer(ActionLink.Waiting.Offer.valueOf(waiting.offer().name()))
                .setOnWaitlist(waiting.isOnWaitlist())
                .setHeld(waiting.isHeld());
        waiting.deadline().map(Convert::timestamp).ifPresent(message::setOfferEndTime);
        return message.build();
    }
}
