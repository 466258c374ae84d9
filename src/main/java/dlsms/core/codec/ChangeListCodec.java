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
                case ChangeReservations.WithdrawNoShow _ -> target.setWithdrawNoShow(true);
                case ChangeReservations.Edit edit -> {
                    target.setSimilarSeat(edit.toSimilarSeat()).setCheckIn(edit.checksIn());
                    edit.seat().map(SeatId::value).ifPresent(target::setSeatId);
                    edit.start().map(Micros::of).ifPresent(target::setStart);
                    edit.end().map(Micros::of).ifPresent(target::setEnd);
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
        if (change.getCancel()) {
            return new ChangeReservations.Cancel(id);
        }
        return change.getWithdrawNoShow()
                ? new ChangeReservations.WithdrawNoShow(id)
                : new ChangeReservations.Edit(
                        id,
                        change.hasSeatId() ? Optional.of(new SeatId(change.getSeatId())) : Optional.empty(),
                        change.getSimilarSeat(),
                        ValueCodec.optionalInstant(change.hasStart(), change.getStart()),
                        ValueCodec.optionalInstant(change.hasEnd(), change.getEnd()),
                        change.getCheckIn());
    }
}
