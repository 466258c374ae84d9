package dlsms.core.codec;

import dlsms.core.hours.Hours;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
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

    static dlsms.wire.command.OpeningHours encode(OpeningHours openingHours) {
        var record = dlsms.wire.command.OpeningHours.newBuilder()
                .setNumber(openingHours.number())
                .setBranch(openingHours.scope().branch())
                .setArea(openingHours.scope().area());
        openingHours.zone().ifPresent(zone -> record.setZone(encode(zone)));
        openingHours
                .hours()
                .week()
                .forEach((day, open) -> record.addWeek(WeekdayHours.newBuilder()
                        .setDay(day.getValue())
                        .addAllOpen(open.stream().map(HoursCodec::encode).toList())));
        openingHours
                .hours()
                .special()
                .forEach((day, specialDays) -> record.addSpecial(dlsms.wire.command.SpecialDay.newBuilder()
                        .setDay(day.toEpochDay())
                        .setReason(specialDays.reason())
                        .addAllOpen(specialDays.open().stream()
                                .map(HoursCodec::encode)
                                .toList())));
        return record.build();
    }

    /** @throws CorruptDataException if the opening hours are invalid */
    static OpeningHours decode(dlsms.wire.command.OpeningHours record) {
        try {
            var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
            record.getWeekList().forEach(day -> week.put(DayOfWeek.of(day.getDay()), decode(day.getOpenList())));
            var specialDays = new TreeMap<LocalDate, SpecialDay>();
            record.getSpecialList()
                    .forEach(day -> specialDays.put(
                            LocalDate.ofEpochDay(day.getDay()),
                            new SpecialDay(decode(day.getOpenList()), day.getReason())));
            return new OpeningHours(
                    record.getNumber(),
                    new Scope(record.getBranch(), record.getArea()),
                    record.hasZone() ? Optional.of(decode(record.getZone())) : Optional.empty(),
                    new Hours(week, specialDays));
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
        return encode(command.specialDays(), command.usual()).toBuilder()
                .setCancelReservations(command.cancelReservations())
                .setCancelAll(command.cancelAll())
                .addAllFurther(
                        command.further().stream().map(HoursCodec::encode).toList())
                .addAllWithin(command.within().stream()
                        .map(days -> encode(days, Optional.empty()))
                        .toList())
                .build();
    }

    private static SetOpeningHours encode(SpecialDays days, Optional<LibraryCommand.UsualHours> usual) {
        var openingHours = new OpeningHours(
                0,
                days.scope(),
                usual.flatMap(LibraryCommand.UsualHours::zone),
                new Hours(usual.map(LibraryCommand.UsualHours::week).orElseGet(TreeMap::new), days.special()));
        return SetOpeningHours.newBuilder()
                .setHours(encode(openingHours))
                .setUsual(usual.isPresent())
                .addAllUsualAgain(
                        days.usualAgain().stream().map(LocalDate::toEpochDay).toList())
                .build();
    }

    static LibraryCommand.SetOpeningHours decode(SetOpeningHours command) {
        OpeningHours openingHours = decode(command.getHours());
        var resetDates = new TreeSet<LocalDate>();
        command.getUsualAgainList().forEach(day -> resetDates.add(LocalDate.ofEpochDay(day)));
        return new LibraryCommand.SetOpeningHours(
                openingHours.scope(),
                command.getUsual()
                        ? Optional.of(new LibraryCommand.UsualHours(
                                openingHours.zone(), openingHours.hours().week()))
                        : Optional.empty(),
                openingHours.hours().special(),
                resetDates,
                command.getCancelReservations(),
                command.getWithinList().stream()
                        .map(inner -> decode(inner).specialDays())
                        .toList(),
                command.getCancelAll(),
                command.getFurtherList().stream().map(HoursCodec::decode).toList());
    }
}
