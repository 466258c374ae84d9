package dlsms.core.codec;

import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.SeatAvailability;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.Slot;
import dlsms.wire.command.AvailabilityRecord;
import java.util.List;

/** Encodes the recorded changes of seats and opening hours. */
public final class AvailabilityCodec {

    private AvailabilityCodec() {}

    public static AvailabilityRecord encode(AvailabilityChange change) {
        var record = AvailabilityRecord.newBuilder()
                .setSubject(change.subject())
                .setIndex(change.index())
                .setOrdinal(change.ordinal())
                .setStamp(Micros.of(change.time()));
        switch (change.content()) {
            case AvailabilityChange.SeatAdded _ -> record.setSeatAdded(true);
            case AvailabilityChange.SeatChanged(SeatAvailability before) ->
                record.getSeatBeforeBuilder()
                        .setArea(before.area())
                        .setClosed(before.isClosed())
                        .addAllClosures(encode(before.closures()))
                        .addAllLent(encode(before.lent()));
            case AvailabilityChange.HoursChanged changed -> record.setHoursBefore(HoursCodec.encode(changed.before()));
            case AvailabilityChange.DaysImported(String branch, List<Slot> days) ->
                record.getDaysImportedBuilder().setBranch(branch).addAllDays(encode(days));
            case AvailabilityChange.RecordingStarted _ -> record.setRecordingStarted(true);
        }
        return record.build();
    }

    /** @throws CorruptDataException if the record doesn't say what changed */
    public static AvailabilityChange decode(AvailabilityRecord record) {
        AvailabilityChange.Content content = switch (record.getContentCase()) {
            case SEAT_ADDED -> new AvailabilityChange.SeatAdded();
            case SEAT_BEFORE -> new AvailabilityChange.SeatChanged(decode(record.getSeatBefore()));
            case HOURS_BEFORE -> new AvailabilityChange.HoursChanged(HoursCodec.decode(record.getHoursBefore()));
            case DAYS_IMPORTED ->
                new AvailabilityChange.DaysImported(
                        record.getDaysImported().getBranch(),
                        decode(record.getDaysImported().getDaysList()));
            case RECORDING_STARTED -> new AvailabilityChange.RecordingStarted();
            case CONTENT_NOT_SET -> throw new CorruptDataException("a change of availability has no content");
        };
        return new AvailabilityChange(
                record.getSubject(),
                record.getIndex(),
                record.getOrdinal(),
                Micros.toInstant(record.getStamp()),
                content);
    }

    private static SeatAvailability decode(AvailabilityRecord.Seat seat) {
        return new SeatAvailability(
                seat.getArea(), seat.getClosed(), decode(seat.getClosuresList()), decode(seat.getLentList()));
    }

    private static List<dlsms.wire.command.Slot> encode(List<Slot> slots) {
        return slots.stream().map(ValueCodec::encode).toList();
    }

    private static List<Slot> decode(List<dlsms.wire.command.Slot> slots) {
        return slots.stream().map(ValueCodec::decode).toList();
    }
}
