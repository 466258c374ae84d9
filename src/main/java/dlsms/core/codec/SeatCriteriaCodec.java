package dlsms.core.codec;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawResult;
import dlsms.core.model.LocalPeriod;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.Command;
import dlsms.wire.command.EnterDraw;
import dlsms.wire.command.ReserveAny;
import dlsms.wire.command.StoredDrawEntry;
import dlsms.wire.command.StoredDrawResult;
import dlsms.wire.command.StoredWish;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes criteria for reserving any seat, and the commands and records of the daily draw. */
final class SeatCriteriaCodec {

    private SeatCriteriaCodec() {}

    static ReserveAny encode(LibraryCommand.ReserveAny command) {
        return ReserveAny.newBuilder()
                .setWish(encode(command.criteria()))
                .setTogether(command.together())
                .setOrWait(command.orWait())
                .build();
    }

    static void put(Command.Builder target, DrawCommand command) {
        switch (command) {
            case DrawCommand.EnterDraw(SeatCriteria criteria, List<DayOfWeek> weekdays) ->
                target.setEnterDraw(
                        EnterDraw.newBuilder().setWish(encode(criteria)).addAllWeekdays(encodeWeekdays(weekdays)));
            case DrawCommand.LeaveDraw(int entry) -> target.setLeaveDraw(entry);
            case DrawCommand.ServeDraw(long seed) -> target.setServeDraw(seed);
        }
    }

    static LibraryCommand decode(ReserveAny command) {
        return new LibraryCommand.ReserveAny(decode(command.getWish()), command.getTogether(), command.getOrWait());
    }

    static LibraryCommand decode(EnterDraw command) {
        return new DrawCommand.EnterDraw(decode(command.getWish()), decodeWeekdays(command.getWeekdaysList()));
    }

    static StoredDrawEntry encode(DrawEntry entry) {
        var record = StoredDrawEntry.newBuilder()
                .setWish(encode(entry.criteria()))
                .addAllWeekdays(encodeWeekdays(entry.weekdays()));
        entry.requested()
                .map(times -> ValueCodec.encode(times.toSlot(ZoneOffsets.UTC)))
                .ifPresent(record::setRequested);
        return record.setId(entry.number())
                .setBranch(entry.area().branch())
                .setArea(entry.area().area())
                .setEpochDay(entry.day().toEpochDay())
                .setLastEpochDay(entry.lastDay().toEpochDay())
                .setStoppedBy(entry.stoppedBy().map(ReservationId::value).orElse(0))
                .build();
    }

    private static List<Integer> encodeWeekdays(List<DayOfWeek> weekdays) {
        return weekdays.stream().map(DayOfWeek::getValue).toList();
    }

    private static List<DayOfWeek> decodeWeekdays(List<Integer> numbers) {
        return numbers.stream().map(DayOfWeek::of).toList();
    }

    static DrawEntry decode(StoredDrawEntry record) {
        return new DrawEntry(
                record.getId(),
                decode(record.getWish()),
                new Scope(record.getBranch(), record.getArea()),
                LocalDate.ofEpochDay(record.getEpochDay()),
                decodeWeekdays(record.getWeekdaysList()),
                LocalDate.ofEpochDay(record.getLastEpochDay()),
                optionalId(record.getStoppedBy()).map(ReservationId::new),
                record.hasRequested()
                        ? Optional.of(LocalPeriod.of(ValueCodec.decode(record.getRequested()), ZoneOffsets.UTC))
                        : Optional.empty());
    }

    static StoredDrawResult encode(DrawResult result) {
        return StoredDrawResult.newBuilder()
                .setId(result.number())
                .setBranch(result.branch())
                .setEpochDay(result.day().toEpochDay())
                .addAllWinners(result.winners())
                .setWithoutSeat(result.withoutSeat())
                .build();
    }

    static DrawResult decode(StoredDrawResult record) {
        return new DrawResult(
                record.getId(),
                record.getBranch(),
                LocalDate.ofEpochDay(record.getEpochDay()),
                record.getWinnersList(),
                record.getWithoutSeat());
    }

    private static StoredWish encode(SeatCriteria criteria) {
        var record =
                StoredWish.newBuilder().setUserId(criteria.user().value()).setSlot(ValueCodec.encode(criteria.slot()));
        for (SeatPreference each : criteria.preferences()) {
            record.addPreferences(StoredWish.Preference.newBuilder()
                    .setSeatId(each.seat().map(SeatId::value).orElse(0))
                    .setBranch(each.place().branch())
                    .setArea(each.place().area())
                    .addAllFeatures(each.features())
                    .setNearSeatId(each.near().map(SeatId::value).orElse(0)));
        }
        if (!criteria.party().equals(PartyRequest.ALONE)) {
            record.setParty(PartyCodec.encode(criteria.party()));
        }
        return record.build();
    }

    private static SeatCriteria decode(StoredWish record) {
        return new SeatCriteria(
                new UserId(record.getUserId()),
                ValueCodec.decode(record.getSlot()),
                record.getPreferencesList().stream()
                        .map(SeatCriteriaCodec::decode)
                        .toList(),
                PartyCodec.decodeRequest(record.getParty()));
    }

    private static SeatPreference decode(StoredWish.Preference record) {
        return new SeatPreference(
                optionalId(record.getSeatId()).map(SeatId::new),
                new Scope(record.getBranch(), record.getArea()),
                record.getFeaturesList(),
                optionalId(record.getNearSeatId()).map(SeatId::new));
    }

    private static Optional<Integer> optionalId(int number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }
}
