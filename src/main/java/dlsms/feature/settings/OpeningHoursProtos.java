package dlsms.feature.settings;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SpecialDays;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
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
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Converts opening hours to and from API messages. */
public final class OpeningHoursProtos {

    private static final int FURTHER_AREAS_MAX = 200;

    private OpeningHoursProtos() {}

    static <T> CompletableFuture<Result<T>> completed(Result<T> result) {
        return CompletableFuture.completedFuture(result);
    }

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

    /** An opening period and the weekdays on which it applies. */
    private record WeeklySpan(OpenSpan open, List<Weekday> days) {}

    /** Reads the weekly hours from a message. Closed days are omitted from the result, unless all days are closed. */
    static Result<SortedMap<DayOfWeek, List<OpenSpan>>> parseWeek(OpeningHours hours) {
        if (hours.getClosedAllWeek() && hours.getWeekCount() > 0) {
            return Convert.badValue(
                    "closed_all_week", "closed_all_week is for places without a time of opening: leave out week");
        }
        return Result.mapAll(hours.getWeekList(), OpeningHoursProtos::parseWeeklySpan)
                .map(all -> {
                    SortedMap<DayOfWeek, List<OpenSpan>> week = new TreeMap<>();
                    if (hours.getClosedAllWeek()) {
                        Stream.of(DayOfWeek.values()).forEach(day -> week.put(day, List.of()));
                    }
                    all.forEach(weekly -> weekly.days()
                            .forEach(day -> week.merge(
                                    DayOfWeek.of(day.getNumber()), List.of(weekly.open()), OpenSpan::merge)));
                    return week;
                });
    }

    static List<Weekday> toWeekdayProtos(List<DayOfWeek> days) {
        return days.stream().map(day -> Weekday.forNumber(day.getValue())).toList();
    }

    static Result<List<DayOfWeek>> parseWeekdays(String field, List<Weekday> days) {
        return days.contains(Weekday.WEEKDAY_UNSPECIFIED) || days.contains(Weekday.UNRECOGNIZED)
                ? Convert.badValue(field, field + " must name some of MONDAY to SUNDAY")
                : Result.ok(
                        days.stream().map(day -> DayOfWeek.of(day.getNumber())).toList());
    }

    private static Result<WeeklySpan> parseWeeklySpan(WeeklyHours hours) {
        boolean hasInvalidDays = hours.getDaysList().isEmpty()
                || hours.getDaysList().contains(Weekday.WEEKDAY_UNSPECIFIED)
                || hours.getDaysList().contains(Weekday.UNRECOGNIZED);
        return hasInvalidDays
                ? Convert.badValue("days", "days must name some of MONDAY to SUNDAY")
                : parseSpan(hours.getOpens(), hours.getCloses()).map(open -> new WeeklySpan(open, hours.getDaysList()));
    }

    private record DatedSpecialDay(LocalDate date, dlsms.core.hours.SpecialDay day) {}

    static Result<SortedMap<LocalDate, dlsms.core.hours.SpecialDay>> parseSpecialDays(List<SpecialDay> days) {
        return Result.mapAll(days, OpeningHoursProtos::parseSpecialDay).map(all -> {
            SortedMap<LocalDate, dlsms.core.hours.SpecialDay> special = new TreeMap<>();
            all.forEach(each -> special.put(each.date(), each.day()));
            return special;
        });
    }

    /** Returns the requested change, without the choices about closed days and inner places. */
    static Result<LibraryCommand.SetOpeningHours> toCommand(SetSpecialDaysRequest request) {
        List<String> areas = request.getFurtherAreasList();
        boolean closesAreas = !request.getArea().isBlank()
                && areas.stream().noneMatch(String::isBlank)
                && request.getUsualDatesCount() == 0
                && request.getSpecialDaysList().stream().allMatch(day -> day.getOpenTimesCount() == 0);
        if (areas.size() > FURTHER_AREAS_MAX || !areas.isEmpty() && !closesAreas) {
            return Result.failed(Inputs.invalid(
                    "further_areas",
                    "further_areas names up to " + FURTHER_AREAS_MAX
                            + " areas, and needs an area and only closed days"));
        }
        boolean cancels = request.getCancelReservations();
        return parseSpecialDays(request)
                .map(days -> days.toCommand(cancels)
                        .withCancelAll(request.getCancelAll())
                        .withFurther(areas.stream()
                                .map(area -> days.at(new Scope(request.getBranch(), area))
                                        .toCommand(cancels))
                                .toList()));
    }

    private static Result<SpecialDays> parseSpecialDays(SetSpecialDaysRequest request) {
        var scope = new Scope(request.getBranch(), request.getArea());
        return parseSpecialDays(request.getSpecialDaysList())
                .flatMap(special -> parseDates("usual_dates", request.getUsualDatesList())
                        .map(usualAgain -> new SpecialDays(scope, special, usualAgain)));
    }

    private static Result<DatedSpecialDay> parseSpecialDay(SpecialDay day) {
        return Inputs.date("date", day.getDate())
                .flatMap(date -> Result.mapAll(
                                day.getOpenTimesList(), time -> parseSpan(time.getOpens(), time.getCloses()))
                        .map(open -> new DatedSpecialDay(
                                date, new dlsms.core.hours.SpecialDay(OpenSpan.sorted(open), day.getReason()))));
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

    static Result<SortedSet<LocalDate>> parseDates(String field, List<String> texts) {
        return Result.mapAll(texts, text -> Inputs.date(field, text)).map(TreeSet::new);
    }

    private static Result<OpenSpan> parseSpan(String opens, String closes) {
        return parseTimeOfDay("opens", opens)
                .flatMap(from -> parseTimeOfDay("closes", closes)
                        .flatMap(until -> from == 24 * 60
                                ? Convert.badValue("opens", "opens is 00:00 to 23:59")
                                : Result.ok(OpenSpan.of(from, until))));
    }

    /** Parses a time of day into minutes after midnight. */
    static Result<Integer> parseTimeOfDay(String field, String text) {
        OptionalInt minutes = ClockTime.parseMinutes(text);
        return minutes.isPresent()
                ? Result.ok(minutes.getAsInt())
                : Convert.badValue(field, "'" + text + "' is no time of day, such as 08:30");
    }

    /** Parses an optional date. An empty string yields an empty result. */
    public static Result<Optional<LocalDate>> parseOptionalDate(String field, String text) {
        return text.isEmpty()
                ? Result.ok(Optional.empty())
                : Inputs.date(field, text).map(Optional::of);
    }
}
