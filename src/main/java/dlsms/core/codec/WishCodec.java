package dlsms.core.codec;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.LocalPeriod;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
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
final class WishCodec {

    private WishCodec() {}

    static ReserveAny encode(SeatCommand.ReserveAny command) {
        return ReserveAny.newBuilder()
                .setWish(encode(command.wish()))
                .setTogether(command.together())
                .setOrWait(command.orWait())
                .build();
    }

    static void put(Command.Builder target, DrawCommand command) {
        switch (command) {
            case DrawCommand.EnterDraw(SeatWish wish, List<DayOfWeek> weekdays) ->
                target.setEnterDraw(EnterDraw.newBuilder().setWish(encode(wish)).addAllWeekdays(numbers(weekdays)));
            case DrawCommand.LeaveDraw(int entry) -> target.setLeaveDraw(entry);
            case DrawCommand.ServeDraw(long seed) -> target.setServeDraw(seed);
        }
    }

    static SeatCommand decode(ReserveAny command) {
        return new SeatCommand.ReserveAny(decode(command.getWish()), command.getTogether(), command.getOrWait());
    }

    static SeatCommand decode(EnterDraw command) {
        return new DrawCommand.EnterDraw(decode(command.getWish()), weekdays(command.getWeekdaysList()));
    }

    static StoredDrawEntry encode(DrawEntry entry) {
        var record =
                StoredDrawEntry.newBuilder().setWish(encode(entry.wish())).addAllWeekdays(numbers(entry.weekdays()));
        entry.requested()
                .map(times -> ValueCodec.encode(times.in(ZoneOffsets.UTC)))
                .ifPresent(record::setRequested);
        return record.setId(entry.number())
                .setBranch(entry.area().branch())
                .setArea(entry.area().area())
                .setEpochDay(entry.day().toEpochDay())
                .setLastEpochDay(entry.lastDay().toEpochDay())
                .setStoppedBy(entry.stoppedBy().map(ReservationId::value).orElse(0))
                .build();
    }

    private static List<Integer> numbers(List<DayOfWeek> weekdays) {
        return weekdays.stream().map(DayOfWeek::getValue).toList();
    }

    private static List<DayOfWeek> weekdays(List<Integer> numbers) {
        return numbers.stream().map(DayOfWeek::of).toList();
    }

    static DrawEntry decode(StoredDrawEntry record) {
        return new DrawEntry(
                record.getId(),
                decode(record.getWish()),
                new Scope(record.getBranch(), record.getArea()),
                LocalDate.ofEpochDay(record.getEpochDay()),
                weekdays(record.getWeekdaysList()),
                LocalDate.ofEpochDay(record.getLastEpochDay()),
                unlessZero(record.getStoppedBy()).map(ReservationId::new),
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

    private static StoredWish encode(SeatWish wish) {
        var record = StoredWish.newBuilder().setUserId(wish.user().value()).setSlot(ValueCodec.encode(wish.slot()));
        for (SeatPreference each : wish.preferences()) {
            record.addPreferences(StoredWish.Preference.newBuilder()
                    .setSeatId(each.seat().map(SeatId::value).orElse(0))
                    .setBranch(each.place().branch())
                    .setArea(each.place().area())
                    .addAllFeatures(each.features())
                    .setNearSeatId(each.near().map(SeatId::value).orElse(0)));
        }
        if (!wish.party().equals(PartyWish.ALONE)) {
            record.setParty(PartyCodec.encode(wish.party()));
        }
        return record.build();
    }

    private static SeatWish decode(StoredWish record) {
        return new SeatWish(
                new UserId(record.getUserId()),
                ValueCodec.decode(record.getSlot()),
                record.getPreferencesList().stream().map(WishCodec::decode).toList(),
                PartyCodec.wish(record.getParty()));
    }

    private static SeatPreference decode(StoredWish.Preference record) {
        return new SeatPreference(
                unlessZero(record.getSeatId()).map(SeatId::new),
                new Scope(record.getBranch(), record.getArea()),
                record.getFeaturesList(),
                unlessZero(record.getNearSeatId()).map(SeatId::new));
    }

    private static Optional<Integer> unlessZero(int number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }
}
