package dlsms.feature.settings;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import dlsms.wire.v1.FindHolidaysResponse;
import dlsms.wire.v1.Holiday;
import dlsms.wire.v1.OpenTime;
import dlsms.wire.v1.OpeningHours;
import dlsms.wire.v1.SetSpecialDaysRequest;
import dlsms.wire.v1.SpecialDay;
import dlsms.wire.v1.Weekday;
import dlsms.wire.v1.WeeklyHours;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Converts opening hours to and from API messages. */
public final class OpeningHoursProtos {

    private static final int FURTHER_AREAS_MAX = 200;

    private OpeningHoursProtos() {}

    static OpeningHours toProto(dlsms.core.model.OpeningHours stored) {
        var message = OpeningHours.newBuilder()
                .setBranch(stored.scope().branch())
                .setArea(stored.scope().area())
                .setTimeZone(stored.zone().map(ZoneOffsets::zone).orElse(""))
                .setClosedAllWeek(!stored.hours().week().isEmpty()
                        && stored.hours().week().values().stream().allMatch(List::isEmpty));
        convertWeek(stored.hours().week())
                .forEach((open, days) -> message.addWeek(WeeklyHours.newBuilder()
                        .addAllDays(days)
                        .setOpens(ClockTime.format(open.from()))
                        .setCloses(ClockTime.format(open.until()))));
        stored.hours()
                .special()
                .forEach((date, day) -> message.addSpecialDays(SpecialDay.newBuilder()
                        .setDate(date.toString())
                        .setReason(day.reason())
                        .addAllOpenTimes(OpenSpan.sorted(day.open()).stream()
                                .map(OpeningHoursProtos::toOpenTime)
                                .toList())));
        return message.build();
    }

    /** Groups the weekdays by opening period. */
    private static Map<OpenSpan, List<Weekday>> convertWeek(SortedMap<DayOfWeek, List<OpenSpan>> week) {
        var daysBySpan = new LinkedHashMap<OpenSpan, List<Weekday>>();
        week.forEach((day, spans) -> OpenSpan.sorted(spans)
                .forEach(span -> daysBySpan
                        .computeIfAbsent(span, open -> new ArrayList<>())
                        .add(Weekday.forNumber(day.getValue()))));
        return daysBySpan;
    }

    private static OpenTime toOpenTime(OpenSpan span) {
        return OpenTime.newBuilder()
                .setOpens(ClockTime.format(span.from()))
                .setCloses(ClockTime.format(span.until()))
                .build();
    }

    /** Reads the weekly hours from a message. Closed days are omitted from the result, unless all days are closed. */
    static SortedMap<DayOfWeek, List<OpenSpan>> parseWeek(OpeningHours hours) {
        if (hours.getClosedAllWeek() && hours.getWeekCount() > 0) {
            throw Inputs.badValue(
                    "closed_all_week", "closed_all_week is for places without a time of opening: leave out week");
        }
        SortedMap<DayOfWeek, List<OpenSpan>> week = new TreeMap<>();
        if (hours.getClosedAllWeek()) {
            Stream.of(DayOfWeek.values()).forEach(day -> week.put(day, List.of()));
        }
        for (WeeklyHours weekly : hours.getWeekList()) {
            List<DayOfWeek> days = parseWeekdays("days", weekly.getDaysList());
            if (days.isEmpty()) {
                throw badWeekdays("days");
            }
            OpenSpan open = parseSpan(weekly.getOpens(), weekly.getCloses());
            days.forEach(day -> week.merge(day, List.of(open), OpenSpan::merge));
        }
        return week;
    }

    static List<Weekday> toWeekdayProtos(List<DayOfWeek> days) {
        return days.stream().map(day -> Weekday.forNumber(day.getValue())).toList();
    }

    static List<DayOfWeek> parseWeekdays(String field, List<Weekday> days) {
        if (days.contains(Weekday.WEEKDAY_UNSPECIFIED) || days.contains(Weekday.UNRECOGNIZED)) {
            throw badWeekdays(field);
        }
        return days.stream().map(day -> DayOfWeek.of(day.getNumber())).toList();
    }

    private static FailureException badWeekdays(String field) {
        return Inputs.badValue(field, field + " must name some of MONDAY to SUNDAY");
    }

    static SortedMap<LocalDate, dlsms.core.hours.SpecialDay> parseSpecialDays(List<SpecialDay> days) {
        SortedMap<LocalDate, dlsms.core.hours.SpecialDay> special = new TreeMap<>();
        for (SpecialDay day : days) {
            LocalDate date = Inputs.date("date", day.getDate());
            List<OpenSpan> open = day.getOpenTimesList().stream()
                    .map(time -> parseSpan(time.getOpens(), time.getCloses()))
                    .toList();
            special.put(date, new dlsms.core.hours.SpecialDay(OpenSpan.sorted(open), day.getReason()));
        }
        return special;
    }

    /** Returns the requested change, without the choices about closed days and inner places. */
    static LibraryCommand.SetOpeningHours toCommand(SetSpecialDaysRequest request) {
        List<String> areas = request.getFurtherAreasList();
        boolean closesAreas = !request.getArea().isBlank()
                && areas.stream().noneMatch(String::isBlank)
                && request.getUsualDatesCount() == 0
                && request.getSpecialDaysList().stream().allMatch(day -> day.getOpenTimesCount() == 0);
        if (areas.size() > FURTHER_AREAS_MAX || !areas.isEmpty() && !closesAreas) {
            throw Inputs.badValue(
                    "further_areas",
                    "further_areas names up to " + FURTHER_AREAS_MAX
                            + " areas, and needs an area and only closed days");
        }
        boolean cancels = request.getCancelReservations();
        var days = new SpecialDays(
                new Scope(request.getBranch(), request.getArea()),
                parseSpecialDays(request.getSpecialDaysList()),
                parseDates("usual_dates", request.getUsualDatesList()));
        return days.toCommand(cancels)
                .withCancelAll(request.getCancelAll())
                .withFurther(areas.stream()
                        .map(area ->
                                days.at(new Scope(request.getBranch(), area)).toCommand(cancels))
                        .toList());
    }

    static FindHolidaysResponse toProto(Holidays.HolidayList found) {
        var message = FindHolidaysResponse.newBuilder().setLeftOutCount(found.leftOut());
        found.days()
                .forEach(day -> message.addHolidays(Holiday.newBuilder()
                        .setDate(day.date().toString())
                        .setReason(day.reason())
                        .setCategory(day.category())
                        .setClosed(day.isClosedByDefault())
                        .setKind(Holiday.Kind.valueOf(day.kind()))));
        return message.build();
    }

    static SortedSet<LocalDate> parseDates(String field, List<String> texts) {
        return new TreeSet<>(
                texts.stream().map(text -> Inputs.date(field, text)).toList());
    }

    private static OpenSpan parseSpan(String opens, String closes) {
        int from = parseTimeOfDay("opens", opens);
        int until = parseTimeOfDay("closes", closes);
        if (from == 24 * 60) {
            throw Inputs.badValue("opens", "opens is 00:00 to 23:59");
        }
        return OpenSpan.of(from, until);
    }

    /** Parses a time of day into minutes after midnight. */
    static int parseTimeOfDay(String field, String text) {
        return ClockTime.parseMinutes(text)
                .orElseThrow(() -> Inputs.badValue(field, "'" + text + "' is no time of day, such as 08:30"));
    }

    /** Parses an optional date. An empty string yields an empty result. */
    public static Optional<LocalDate> parseOptionalDate(String field, String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Inputs.date(field, text));
    }
}
