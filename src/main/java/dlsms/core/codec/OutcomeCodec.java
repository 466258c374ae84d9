package dlsms.core.codec;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.Micros;
import dlsms.wire.command.Answer;
import dlsms.wire.command.Done;
import dlsms.wire.command.Imported;
import dlsms.wire.command.Operation;
import dlsms.wire.command.Rejection;
import dlsms.wire.command.Reservations;
import dlsms.wire.command.RetentionSet;
import dlsms.wire.command.WaiterNotified;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes the outcomes of commands. Thread-safe. */
public final class OutcomeCodec {

    private OutcomeCodec() {}

    public static Answer.Builder encode(Outcome outcome) {
        var answer = Answer.newBuilder();
        return switch (outcome) {
            case Outcome.Done() -> answer.setDone(Done.getDefaultInstance());
            case Outcome.Imported(int added, int changed) ->
                answer.setImported(Imported.newBuilder().setAdded(added).setChanged(changed));
            case Outcome.Changed(Seat seat) -> answer.setChanged(RecordCodec.encodeAny(seat.withoutSecrets()));
            case Outcome.Changed(StateRecord record) -> answer.setChanged(RecordCodec.encodeAny(record));
            case Outcome.Registered(User user) -> answer.setRegistered(UserCodec.encode(user));
            case Outcome.SeatAdded(Seat seat) -> answer.setSeatAdded(SeatCodec.encode(seat));
            case Outcome.Reserved(Reservation reservation) -> answer.setReserved(ReservationCodec.encode(reservation));
            case Outcome.ReservedSeveral(List<Reservation> reservations) ->
                answer.setReservedSeveral(Reservations.newBuilder()
                        .addAllReservations(reservations.stream()
                                .map(ReservationCodec::encode)
                                .toList()));
            case Outcome.CheckedIn(Reservation reservation) ->
                answer.setCheckedIn(ReservationCodec.encode(reservation));
            case Outcome.Cancelled(Reservation reservation) ->
                answer.setCancelled(ReservationCodec.encode(reservation));
            case Outcome.WaitlistJoined(WaitlistEntry entry) -> answer.setWaitlistJoined(WaitlistCodec.encode(entry));
            case Outcome.WaitlistLeft(WaitlistEntry entry) -> answer.setWaitlistLeft(WaitlistCodec.encode(entry));
            case Outcome.Notified(WaitlistEntry entry, String studentId, String message) ->
                answer.setNotified(WaiterNotified.newBuilder()
                        .setEntry(WaitlistCodec.encode(entry))
                        .setStudentId(studentId)
                        .setMessage(message));
            case Outcome.NobodyWaits() -> answer.setNobodyWaits(Done.getDefaultInstance());
            case Outcome.Executed(String text) ->
                answer.setExecuted(Operation.newBuilder().setText(text));
            case Outcome.RetentionSet(int days) ->
                answer.setRetentionSet(RetentionSet.newBuilder().setDays(days));
            case Outcome.Rejected rejected -> answer.setRejected(encode(rejected));
        };
    }

    private static Rejection encode(Outcome.Rejected rejected) {
        var rejection = Rejection.newBuilder().setReason(rejected.refusal().name());
        rejected.status().map(ReservationCodec::encode).ifPresent(rejection::setStatus);
        rejected.slot().map(ValueCodec::encode).ifPresent(rejection::setSlot);
        rejected.limit().ifPresent(limit -> rejection.setLimit(limit.max()).setLimitName(limit.name()));
        rejected.possibleFrom().map(Micros::of).ifPresent(rejection::setPossibleFrom);
        rejected.item().ifPresent(rejection::setItem);
        rejected.setting()
                .ifPresent(setting -> rejection.setSettingName(setting.name()).setSetting(setting.value()));
        return rejection.build();
    }

    /** @throws CorruptDataException if the outcome is unknown to this release */
    public static Outcome decode(Answer answer) {
        return switch (answer.getOutcomeCase()) {
            case DONE -> new Outcome.Done();
            case IMPORTED ->
                new Outcome.Imported(
                        answer.getImported().getAdded(), answer.getImported().getChanged());
            case CHANGED -> new Outcome.Changed(RecordCodec.decode(answer.getChanged()));
            case REGISTERED -> new Outcome.Registered(UserCodec.decode(answer.getRegistered()));
            case SEAT_ADDED -> new Outcome.SeatAdded(SeatCodec.decode(answer.getSeatAdded()));
            case RESERVED -> new Outcome.Reserved(ReservationCodec.decode(answer.getReserved()));
            case RESERVED_SEVERAL ->
                new Outcome.ReservedSeveral(answer.getReservedSeveral().getReservationsList().stream()
                        .map(ReservationCodec::decode)
                        .toList());
            case CHECKED_IN -> new Outcome.CheckedIn(ReservationCodec.decode(answer.getCheckedIn()));
            case CANCELLED -> new Outcome.Cancelled(ReservationCodec.decode(answer.getCancelled()));
            case WAITLIST_JOINED -> new Outcome.WaitlistJoined(WaitlistCodec.decode(answer.getWaitlistJoined()));
            case WAITLIST_LEFT -> new Outcome.WaitlistLeft(WaitlistCodec.decode(answer.getWaitlistLeft()));
            case NOTIFIED -> decode(answer.getNotified());
            case NOBODY_WAITS -> new Outcome.NobodyWaits();
            case EXECUTED -> new Outcome.Executed(answer.getExecuted().getText());
            case RETENTION_SET ->
                new Outcome.RetentionSet(answer.getRetentionSet().getDays());
            case REJECTED -> decode(answer.getRejected());
            case OUTCOME_NOT_SET -> throw new CorruptDataException("an answer of no known kind");
        };
    }

    private static Outcome decode(WaiterNotified notified) {
        return new Outcome.Notified(
                WaitlistCodec.decode(notified.getEntry()), notified.getStudentId(), notified.getMessage());
    }

    private static Outcome decode(Rejection rejection) {
        Refusal refusal = parseRefusal(rejection.getReason());
        return new Outcome.Rejected(
                refusal,
                rejection.hasStatus() ? Optional.of(ReservationCodec.decode(rejection.getStatus())) : Optional.empty(),
                rejection.hasSlot() ? Optional.of(ValueCodec.decode(rejection.getSlot())) : Optional.empty(),
                rejection.hasLimit()
                        ? Optional.of(new Refusal.Limit(limitName(rejection, refusal), rejection.getLimit()))
                        : Optional.empty(),
                ValueCodec.optionalInstant(rejection.hasPossibleFrom(), rejection.getPossibleFrom()),
                rejection.hasItem() ? Optional.of(rejection.getItem()) : Optional.empty(),
                Optional.of(rejection.getSettingName())
                        .filter(name -> !name.isEmpty())
                        .map(name -> new Refusal.Setting(name, rejection.getSetting())));
    }

    // Returns the name of the limit that caused the refusal. If the record has no name, returns the default for this
    // kind of refusal, because a record omits a name that equals the default.
    private static String limitName(Rejection rejection, Refusal refusal) {
        return rejection.getLimitName().isEmpty() ? refusal.limitName() : rejection.getLimitName();
    }

    private static Refusal parseRefusal(String reason) {
        return Arrays.stream(Refusal.values())
                .filter(refusal -> refusal.name().equals(reason))
                .findFirst()
                .orElseThrow(() -> new CorruptDataException("an answer with the unknown reason " + reason));
    }
}
