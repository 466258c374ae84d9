package dlsms.core.codec;

import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.wire.command.ChangeList;
import java.util.Optional;

/** Encodes and decodes {@link ChangeReservations}. Thread-safe. */
final class ChangeListCodec {

    private ChangeListCodec() {}

    static ChangeList encode(ChangeReservations command) {
        var list = ChangeList.newBuilder().setPreviewToken(command.previewToken());
        for (ChangeReservations.Change change : command.changes()) {
            ChangeList.Change.Builder target = list.addChangesBuilder()
                    .setReservationId(change.reservation().value());
            switch (change) {
                case ChangeReservations.Cancel _ -> target.setCancel(true);
                case ChangeReservations.CheckIn checkIn ->
                    target.setCheckIn(true).setProof(PresenceCodec.encode(checkIn.proof()));
                case ChangeReservations.StepAway _ -> target.setStepAway(true);
                case ChangeReservations.CheckOut _ -> target.setCheckOut(true);
                case ChangeReservations.Undo undo -> target.setUndo(true).setProof(PresenceCodec.encode(undo.proof()));
                case ChangeReservations.WithdrawNoShow _ -> target.setWithdrawNoShow(true);
                case ChangeReservations.Edit edit -> {
                    ChangeList.Edit.Builder fields = target.getEditBuilder();
                    fields.setSimilarSeat(edit.toSimilarSeat()).setCheckIn(edit.checksIn());
                    edit.seat().map(SeatId::value).ifPresent(fields::setSeatId);
                    edit.start().map(Micros::of).ifPresent(fields::setStart);
                    edit.end().map(Micros::of).ifPresent(fields::setEnd);
                }
            }
        }
        return list.build();
    }

    static ChangeReservations decode(ChangeList list) {
        return new ChangeReservations(
                list.getChangesList().stream().map(ChangeListCodec::decode).toList(), list.getPreviewToken());
    }

    private static ChangeReservations.Change decode(ChangeList.Change change) {
        var id = new ReservationId(change.getReservationId());
        return switch (change.getKindCase()) {
            case CANCEL -> new ChangeReservations.Cancel(id);
            case CHECK_IN -> new ChangeReservations.CheckIn(id, PresenceCodec.decodeProof(change.getProof()));
            case STEP_AWAY -> new ChangeReservations.StepAway(id);
            case CHECK_OUT -> new ChangeReservations.CheckOut(id);
            case UNDO -> new ChangeReservations.Undo(id, PresenceCodec.decodeProof(change.getProof()));
            case WITHDRAW_NO_SHOW -> new ChangeReservations.WithdrawNoShow(id);
            case EDIT -> decode(id, change.getEdit());
            case KIND_NOT_SET -> throw new IllegalArgumentException("a change has no kind");
        };
    }

    private static ChangeReservations.Edit decode(ReservationId id, ChangeList.Edit edit) {
        return new ChangeReservations.Edit(
                id,
                edit.hasSeatId() ? Optional.of(new SeatId(edit.getSeatId())) : Optional.empty(),
                edit.getSimilarSeat(),
                ValueCodec.optionalInstant(edit.hasStart(), edit.getStart()),
                ValueCodec.optionalInstant(edit.hasEnd(), edit.getEnd()),
                edit.getCheckIn());
    }
}
