package dlsms.core.codec;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Micros;
import dlsms.wire.command.OffsetChange;
import dlsms.wire.command.SetOpeningHours;
import dlsms.wire.command.TimeZone;
import dlsms.wire.command.WeekdayHours;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Encodes and decodes opening hours and the commands that change them. */
final class HoursCodec {

    private HoursCodec() {}

    static dlsms.wire.command.OpeningHours encode(OpeningHours set) {
        var record = dlsms.wire.command.OpeningHours.newBuilder()
                .setNumber(set.number())
                .setBranch(set.scope().branch())
                .setArea(set.scope().area());
        set.zone().ifPresent(zone -> record.setZone(encode(zone)));
        set.hours()
                .week()
                .forEach((day, open) -> record.addWeek(WeekdayHours.newBuilder()
                        .setDay(day.getValue())
                        .addAllOpen(open.stream().map(HoursCodec::encode).toList())));
        set.hours()
                .special()
                .forEach((day, special) -> record.addSpecial(dlsms.wire.command.SpecialDay.newBuilder()
                        .setDay(day.toEpochDay())
                        .setReason(special.reason())
                        .addAllOpen(
                                special.open().stream().map(HoursCodec::encode).toList())));
        return record.build();
    }

    /** @throws CorruptDataException if the opening hours are invalid */
    static OpeningHours decode(dlsms.wire.command.OpeningHours record) {
        try {
            var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
            record.getWeekList().forEach(day -> week.put(DayOfWeek.of(day.getDay()), decode(day.getOpenList())));
            var special = new TreeMap<LocalDate, SpecialDay>();
            record.getSpecialList()
                    .forEach(day -> special.put(
                            LocalDate.ofEpochDay(day.getDay()),
                            new SpecialDay(decode(day.getOpenList()), day.getReason())));
            return new OpeningHours(
                    record.getNumber(),
                    new Scope(record.getBranch(), record.getArea()),
                    record.hasZone() ? Optional.of(decode(record.getZone())) : Optional.empty(),
                    new Hours(week, special));
        } catch (IllegalArgumentException | java.time.DateTimeException e) {
            throw new CorruptDataException("opening hours that can't be: " + e.getMessage(), e);
        }
    }

    static TimeZone encode(ZoneOffsets zone) {
        return TimeZone.newBuilder()
                .setZone(zone.zone())
                .setData(zone.data())
                .setUntil(Micros.of(zone.until()))
                .addAllChanges(zone.changes().stream()
                        .map(change -> OffsetChange.newBuilder()
                                .setAt(Micros.of(change.at()))
                                .setSeconds(change.seconds())
                                .build())
                        .toList())
                .build();
    }

    static ZoneOffsets decode(TimeZone zone) {
        return new ZoneOffsets(
                zone.getZone(),
                zone.getData(),
                zone.getChangesList().stream()
                        .map(change -> new ZoneOffsets.Change(Micros.toInstant(change.getAt()), change.getSeconds()))
                        .toList(),
                Micros.toInstant(zone.getUntil()));
    }

    private static dlsms.wire.command.OpenSpan encode(OpenSpan span) {
        return dlsms.wire.command.OpenSpan.newBuilder()
                .setFrom(span.from())
                .setUntil(span.until())
                .build();
    }

    private static List<OpenSpan> decode(List<dlsms.wire.command.OpenSpan> open) {
        return open.stream()
                .map(span -> new OpenSpan(span.getFrom(), span.getUntil()))
                .toList();
    }

    static SetOpeningHours encode(LibraryCommand.SetOpeningHours command) {
        var set = new OpeningHours(
                0,
                command.scope(),
                command.usual().flatMap(LibraryCommand.UsualHours::zone),
                new Hours(
                        command.usual().map(LibraryCommand.UsualHours::week).orElseGet(TreeMap::new),
                        command.special()));
        return SetOpeningHours.newBuilder()
                .setHours(encode(set))
                .setUsual(command.usual().isPresent())
                .addAllUsualAgain(
                        command.usualAgain().stream().map(LocalDate::toEpochDay).toList())
                .setCancelReservations(command.cancelReservations())
                .build();
    }

    static LibraryCommand decode(SetOpeningHours command) {
        OpeningHours set = decode(command.getHours());
        var usualAgain = new TreeSet<LocalDate>();
        command.getUsualAgainList().forEach(day -> usualAgain.add(LocalDate.ofEpochDay(day)));
        return new LibraryCommand.SetOpeningHours(
                set.scope(),
                command.getUsual()
                        ? Optional.of(new LibraryCommand.UsualHours(
                                set.zone(), set.hours().week()))
                        : Optional.empty(),
                set.hours().special(),
                usualAgain,
                command.getCancelReservations());
    }
}
