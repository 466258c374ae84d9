package dlsms.feature.reservations;

import com.google.protobuf.Timestamp;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Actor;
import dlsms.core.model.NextStep;
import dlsms.core.model.Policy;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.UserId;
import dlsms.service.Failure;
import dlsms.service.Problem;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.DatePreview;
import dlsms.wire.v1.Guest;
import dlsms.wire.v1.Party;
import dlsms.wire.v1.PreviewReservationsResponse;
import dlsms.wire.v1.Reservation;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Converts reservations to API messages. */
public final class ReservationProtos {

    private ReservationProtos() {}

    public static Reservation of(Reservations.Detail detail) {
        dlsms.core.model.Reservation reservation = detail.reservation();
        var message = Reservation.newBuilder()
                .setId(reservation.id().value())
                .setUserId(reservation.user().value())
                .setSeatId(reservation.seat().value())
                .setStartTime(Convert.timestamp(reservation.slot().start()))
                .setEndTime(Convert.timestamp(reservation.slot().end()))
                .setStatus(Reservation.Status.valueOf(reservation.status().name()))
                .setCreateTime(Convert.timestamp(reservation.created()))
                .setBranch(detail.seat().branch())
                .setArea(detail.seat().area())
                .setSeatLabel(detail.seat().label())
                .setGroupRoom(detail.seat().isRoom())
                .setStudentId(reservation.isAnonymous() ? "" : detail.user().studentId())
                .setUserName(detail.user().name())
                .setNextStep(of(detail.nextStep()));
        reservation.checkedIn().map(Convert::timestamp).ifPresent(message::setCheckInTime);
        NextStep.Kind step = detail.nextStep().kind();
        if (step != NextStep.Kind.NOTHING && step != NextStep.Kind.AUTOMATIC) {
            detail.releasedAt().map(Convert::timestamp).ifPresent(message::setCheckInDeadline);
        }
        reservation
                .details()
                .origin()
                .ifPresent(first ->
                        message.setFirstId(first.id().value()).setFirstCreateTime(Convert.timestamp(first.created())));
        reservation.details().stay().start().map(Convert::timestamp).ifPresent(message::setStayStartTime);
        reservation
                .details()
                .stay()
                .undoableMove()
                .ifPresent(move -> message.setMovedFromId(move.from().value()));
        reservation.details().source().ifPresent(source -> message.setSourceId(source.id()));
        reservation.details().series().ifPresent(first -> message.setSeriesId(first.value()));
        reservation.details().proof().map(Proof::apiName).ifPresent(message::setProof);
        reservation.details().countedFrom().map(Convert::timestamp).ifPresent(message::setCountedFromTime);
        reservation.details().requestedFeatures().forEach(feature -> message.addRequestedFeatures(feature.fieldName()));
        if (!reservation.party().equals(dlsms.core.model.Party.NONE)) {
            message.setParty(toPartyProto(detail));
        }
        reservation
                .details()
                .problem()
                .ifPresent(problem -> message.getSeatProblemBuilder()
                        .setKind(dlsms.wire.v1.SeatProblem.Kind.valueOf(
                                problem.kind().name()))
                        .setCreateTime(Convert.timestamp(problem.time())));
        message.setExtensions(reservation.details().extensions())
                .setNoCheckIn(reservation.details().noCheckIn())
                .setRoomAnswer(reservation.details().roomAnswer())
                .setPurpose(reservation.details().purpose())
                .setReservedByStaff(reservation.details().reservedByStaff())
                .setAway(reservation.isAway())
                .setUncounted(reservation.details().uncounted())
                .setContinued(reservation.isContinued())
                .setInterrupted(reservation.details().interrupted())
                .setReportedEmpty(reservation.isReportedEmpty());
        return message.build();
    }

    public static dlsms.wire.v1.NextStep of(NextStep step) {
        var message = dlsms.wire.v1.NextStep.newBuilder()
                .setKind(dlsms.wire.v1.NextStep.Kind.valueOf(step.kind().name()))
                .setOtherwise(dlsms.wire.v1.NextStep.Consequence.valueOf(
                        step.otherwise().name()))
                .setPresence(step.proof().field());
        step.from().map(Convert::timestamp).ifPresent(message::setFromTime);
        step.by().map(Convert::timestamp).ifPresent(message::setByTime);
        return message.build();
    }

    /** Converts a reservation for a caller who may be one of its guests. */
    public static Reservation forCaller(Reservations.Detail detail, Actor caller) {
        return detail.isVisibleTo(caller) ? of(detail) : forGuest(detail, caller.user());
    }

    /**
     * Converts the result of a dry run. Its guests are exactly as the host entered them; see {@link Rooms#dryRunParty}.
     */
    static Reservation ofDryRun(Reservations.Detail detail, List<String> guests) {
        Reservation.Builder message = of(detail).toBuilder();
        if (message.hasParty()) {
            message.getPartyBuilder().clearGuests();
            guests.forEach(identifier -> message.getPartyBuilder()
                    .addGuestsBuilder()
                    .setInvitedAs(identifier)
                    .setAnswer(Guest.Answer.INVITED));
        }
        return message.build();
    }

    /**
     * Converts a reservation for one of its guests. The result includes the host's name. It omits the host's student
     * ID, the proof of presence, the purpose, the host's room answer and requested features, and the other guests.
     */
    public static Reservation forGuest(Reservations.Detail detail, UserId guest) {
        Reservation.Builder message = of(detail).toBuilder()
                .clearStudentId()
                .clearProof()
                .clearRoomAnswer()
                .clearRequestedFeatures()
                .clearPurpose()
                .setNextStep(of(detail.nextStep().seenBy(guest, detail.reservation())));
        message.getPartyBuilder().clearGuests();
        detail.reservation()
                .party()
                .findGuest(guest)
                .ifPresent(own -> message.getPartyBuilder()
                        .addGuests(toGuestProto(detail, own).clearNoEmail()));
        return message.build();
    }

    private static Party toPartyProto(Reservations.Detail detail) {
        dlsms.core.model.Party party = detail.reservation().party();
        var message = Party.newBuilder()
                .setPeople(party.people())
                .setConfirmationsNeeded(party.confirmationsNeeded())
                .setApproved(party.approved());
        party.guests().forEach(guest -> message.addGuests(toGuestProto(detail, guest)));
        if (detail.reservation().isPending()) {
            Function<Instant, Timestamp> capDeadline =
                    by -> Convert.timestamp(Policy.DEFAULT.partyDeadline(detail.reservation(), by));
            party.confirmBy().map(capDeadline).ifPresent(message::setConfirmDeadline);
            party.approveBy().map(capDeadline).ifPresent(message::setApprovalDeadline);
        }
        return message.build();
    }

    public static Guest.Answer answerOf(dlsms.core.model.Guest guest) {
        return guest.accepted()
                .map(accepted -> accepted ? Guest.Answer.CONFIRMED : Guest.Answer.DECLINED)
                .orElse(Guest.Answer.INVITED);
    }

    /** Converts a guest. Until the guest confirms, the host sees only the ID or address that the host entered. */
    private static Guest.Builder toGuestProto(Reservations.Detail detail, dlsms.core.model.Guest guest) {
        var message = Guest.newBuilder()
                .setAnswer(answerOf(guest))
                .setNoEmail(detail.guestsWithoutEmail().contains(guest.user()));
        detail.guests().stream()
                .filter(account -> account.id().equals(guest.user()))
                .findFirst()
                .ifPresent(account -> message.setName(guest.hasConfirmed() ? account.name() : "")
                        .setInvitedAs(guest.enteredIdentifier(account)
                                .orElseGet(() ->
                                        Rooms.placeholder(detail.reservation().party(), guest))));
        return message;
    }

    static PreviewReservationsResponse ofPreview(List<SeriesPreview.Date> dates) {
        var response = PreviewReservationsResponse.newBuilder();
        for (SeriesPreview.Date date : dates) {
            DatePreview.Builder message = response.addDatesBuilder()
                    .setStartTime(Convert.timestamp(date.period().start()))
                    .setEndTime(Convert.timestamp(date.period().end()))
                    .setAllowed(date.refusal().isEmpty());
            date.dayHours()
                    .ifPresent(hours ->
                            message.setClosureReason(hours.reason()).setOpenTimes(OpenSpan.format(hours.open())));
            date.overridden().forEach(refusal -> message.addOverriddenReasons(refusal.name()));
            date.refusal()
                    .map(refusal -> Problem.of(new Failure.Rejected(refusal)))
                    .ifPresent(why ->
                            message.setReason(why.reason()).setText(why.text()).putAllDetails(why.isoDetails()));
        }
        return response.build();
    }
}
