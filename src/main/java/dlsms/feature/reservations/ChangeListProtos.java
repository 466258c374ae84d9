package dlsms.feature.reservations;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.feature.settings.RecipientProtos;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Problem;
import dlsms.service.grpc.Convert;
import dlsms.wire.v1.ChangeObstacle;
import dlsms.wire.v1.ChangeReservationsResponse;
import dlsms.wire.v1.ReservationChange;
import dlsms.wire.v1.ReservationChangePreview;
import dlsms.wire.v1.SeatAndPeriod;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts lists of changes and their previews from and to their API messages. */
final class ChangeListProtos {

    private ChangeListProtos() {}

    static ChangeReservations.Change parse(ReservationChange change) {
        var id = new ReservationId(change.getReservationId());
        var edit = new ChangeReservations.Edit(
                id,
                change.getSeatId() == 0 ? Optional.empty() : Optional.of(new SeatId(change.getSeatId())),
                change.getSimilarSeat(),
                change.hasStartTime()
                        ? Optional.of(Convert.instant("start_time", change.getStartTime()))
                        : Optional.empty(),
                change.hasEndTime() ? Optional.of(Convert.instant("end_time", change.getEndTime())) : Optional.empty(),
                change.getCheckIn());
        boolean edits = edit.moves() || edit.end().isPresent();
        Map<String, ChangeReservations.Change> standalone = new LinkedHashMap<>();
        if (change.getCancel()) {
            standalone.put("cancel", new ChangeReservations.Cancel(id));
        }
        if (change.getWithdrawNoShow()) {
            standalone.put("withdraw_no_show", new ChangeReservations.WithdrawNoShow(id));
        }
        if (change.getStepAway()) {
            standalone.put("step_away", new ChangeReservations.StepAway(id));
        }
        if (change.getCheckOut()) {
            standalone.put("check_out", new ChangeReservations.CheckOut(id));
        }
        if (change.getUndo()) {
            standalone.put("undo", new ChangeReservations.Undo(id, Optional.empty()));
        }
        for (String field : standalone.keySet()) {
            Inputs.check(Inputs.require(
                    standalone.size() == 1 && !edits && !edit.checksIn(),
                    field,
                    field + " can't be combined with another change of the same reservation"));
        }
        Inputs.check(Inputs.require(
                !(edit.toSimilarSeat() && edit.seat().isPresent()),
                "similar_seat",
                "similar_seat can't be combined with seat_id"));
        return standalone.values().stream()
                .findFirst()
                .orElse(edit.checksIn() && !edits ? new ChangeReservations.CheckIn(id, Optional.empty()) : edit);
    }

    /** @param channels the channels that this node sends through */
    static ChangeReservationsResponse of(ChangeLists.Preview preview, Actor caller, Set<MessageChannel> channels) {
        return ChangeReservationsResponse.newBuilder()
                .addAllPreviews(preview.changes().items().stream()
                        .map(item -> of(preview, item, caller))
                        .toList())
                .setRecipients(RecipientProtos.toProto(preview.recipients(), channels))
                .setPreviewToken(preview.changes().token())
                .build();
    }

    private static ReservationChangePreview of(ChangeLists.Preview preview, ChangeListPreview.Item item, Actor caller) {
        var message = ReservationChangePreview.newBuilder()
                .setReservationId(item.change().reservation().value());
        item.current()
                .filter(current ->
                        caller.maySee(current.user(), seatOf(preview, current).branch()))
                .ifPresent(current -> message.setUserId(current.user().value())
                        .setUserName(preview.users().get(current.user()).name())
                        .setBefore(seatAndPeriod(preview, current)));
        switch (item) {
            case ChangeListPreview.Refused refused -> message.setRefusal(of(refused.refusal()));
            case ChangeListPreview.Allowed allowed -> {
                message.setAllowed(true);
                if (allowed.change() instanceof ChangeReservations.Edit) {
                    message.setAfter(seatAndPeriod(preview, allowed.after()));
                }
                allowed.overridden().forEach(rule -> message.addOverridden(overriddenRule(rule)));
                allowed.dayHours()
                        .ifPresent(hours ->
                                message.setClosureReason(hours.reason()).setOpenTimes(OpenSpan.format(hours.open())));
                allowed.closingTime().map(Convert::timestamp).ifPresent(message::setClosingTime);
            }
        }
        return message.build();
    }

    private static ChangeObstacle of(Outcome.Rejected refusal) {
        return of(new Failure.Rejected(refusal));
    }

    static ChangeObstacle of(Failure failure) {
        Problem problem = Problem.of(failure);
        return ChangeObstacle.newBuilder()
                .setReason(problem.reason())
                .setText(problem.text())
                .putAllDetails(problem.isoDetails())
                .build();
    }

    /** Leaves out the period of the user's other reservation, which may be in a branch that the caller can't see. */
    private static ChangeObstacle overriddenRule(Outcome.Rejected rule) {
        return of(rule).toBuilder()
                .removeDetails("start_time")
                .removeDetails("end_time")
                .build();
    }

    private static SeatAndPeriod seatAndPeriod(ChangeLists.Preview preview, Reservation reservation) {
        Seat seat = seatOf(preview, reservation);
        return SeatAndPeriod.newBuilder()
                .setSeatId(seat.number())
                .setSeatLabel(seat.label())
                .setArea(seat.area())
                .setBranch(seat.branch())
                .setGroupRoom(seat.isRoom())
                .setStartTime(Convert.timestamp(reservation.slot().start()))
                .setEndTime(Convert.timestamp(reservation.slot().end()))
                .build();
    }

    private static Seat seatOf(ChangeLists.Preview preview, Reservation reservation) {
        return preview.seats().seat(reservation.seat()).orElseThrow().seat();
    }
}
