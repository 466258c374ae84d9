package dlsms.integration.sheet.calendar;

import biweekly.component.VEvent;
import biweekly.property.RawProperty;
import biweekly.util.DateTimeComponents;
import biweekly.util.ICalDate;
import dlsms.core.hours.ZoneOffsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The days of an event that covers at least one whole day. Calendars write all-day events as dates, or as times from
 * midnight to midnight in local time or UTC.
 *
 * @param first the first day
 * @param count the number of consecutive days
 * @param beginsLate whether the event covers only the end of the first day
 * @param endsEarly whether the event covers only the beginning of the last day
 */
record WholeDays(LocalDate first, long count, boolean beginsLate, boolean endsEarly) {

    private static final LocalTime LAST_MINUTE = LocalTime.of(23, 59);
    private static final int HALF_DAY_HOURS = 12;

    private WholeDays(LocalDate first, long count) {
        this(first, count, false, false);
    }

    /**
     * Returns the days of an event, or empty if it covers no whole day.
     *
     * @param zone the library's time zone, for converting times in UTC
     */
    static Optional<WholeDays> of(VEvent event, ZoneOffsets zone) {
        if (event.getDateStart() == null || event.getDateStart().getValue() == null) {
            return Optional.empty();
        }
        ICalDate start = event.getDateStart().getValue();
        Optional<ICalDate> end = Optional.ofNullable(event.getDateEnd()).map(property -> property.getValue());
        Optional<Duration> length = Optional.ofNullable(event.getDuration())
                .map(property -> Duration.ofMillis(property.getValue().toMillis()));
        if (!start.hasTime()) {
            LocalDate first = toDate(start, zone);
            return Optional.of(new WholeDays(
                    first,
                    Math.max(
                            1,
                            end.map(date -> ChronoUnit.DAYS.between(first, toDate(date, zone)))
                                    .or(() -> length.map(Duration::toDays))
                                    .orElse(1L))));
        }
        LocalDateTime from = toLocal(start, zone);
        Optional<LocalDateTime> until = end.map(date -> toLocal(date, zone)).or(() -> length.map(from::plus));
        Optional<WholeDays> localDays = until.flatMap(to -> between(from, to));
        return localDays
                .filter(WholeDays::hasOnlyFullDays)
                .or(() -> isUtc(start)
                        ? until.flatMap(to -> between(toUtc(start), toUtc(start).plus(Duration.between(from, to))))
                                .filter(WholeDays::hasOnlyFullDays)
                        : Optional.empty())
                .or(() -> hasAllDayFlag(event)
                        ? until.map(to -> new WholeDays(
                                roundToDay(from),
                                Math.max(1, ChronoUnit.DAYS.between(roundToDay(from), roundToDay(to)))))
                        : Optional.empty())
                .or(() -> localDays);
    }

    private static Optional<WholeDays> between(LocalDateTime from, LocalDateTime to) {
        boolean endsAtMidnight = to.toLocalTime().equals(LocalTime.MIDNIGHT);
        boolean beginsLate = !from.toLocalTime().equals(LocalTime.MIDNIGHT);
        boolean endsEarly = !endsAtMidnight && to.toLocalTime().isBefore(LAST_MINUTE);
        long days = ChronoUnit.DAYS.between(from.toLocalDate(), to.toLocalDate()) + (endsAtMidnight ? 0 : 1);
        return days > (beginsLate ? 1 : 0) + (endsEarly ? 1 : 0)
                ? Optional.of(new WholeDays(from.toLocalDate(), days, beginsLate, endsEarly))
                : Optional.empty();
    }

    private boolean hasOnlyFullDays() {
        return !beginsLate && !endsEarly;
    }

    /** Returns whether the event covers only part of the given day. The event's first day is 0. */
    boolean isPartial(long dayIndex) {
        return beginsLate && dayIndex == 0 || endsEarly && dayIndex == count - 1;
    }

    /** Returns whether the event has Outlook's all-day flag, which identifies all-day events from another time zone. */
    private static boolean hasAllDayFlag(VEvent event) {
        return Optional.ofNullable(event.getExperimentalProperty("X-MICROSOFT-CDO-ALLDAYEVENT"))
                .map(RawProperty::getValue)
                .filter("TRUE"::equalsIgnoreCase)
                .isPresent();
    }

    private static LocalDate roundToDay(LocalDateTime time) {
        return time.plusHours(HALF_DAY_HOURS).toLocalDate();
    }

    /** Returns the day that a calendar date or time refers to, as needed for recurrence rules. */
    static LocalDate toDate(ICalDate date, ZoneOffsets zone) {
        LocalDateTime localTime = toLocal(date, zone);
        return isUtc(date)
                        && !localTime.toLocalTime().equals(LocalTime.MIDNIGHT)
                        && toUtc(date).toLocalTime().equals(LocalTime.MIDNIGHT)
                ? toUtc(date).toLocalDate()
                : localTime.toLocalDate();
    }

    private static boolean isUtc(ICalDate date) {
        return date.getRawComponents() != null && date.getRawComponents().isUtc();
    }

    private static LocalDateTime toUtc(ICalDate date) {
        return LocalDateTime.ofInstant(date.toInstant(), ZoneOffset.UTC);
    }

    /** Converts a calendar time to local time. A time with a named time zone is taken as written. */
    private static LocalDateTime toLocal(ICalDate date, ZoneOffsets zone) {
        DateTimeComponents components = date.getRawComponents();
        if (components == null) {
            return LocalDateTime.ofInstant(date.toInstant(), ZoneId.systemDefault());
        }
        return components.isUtc()
                ? zone.toLocal(date.toInstant())
                : LocalDate.of(components.getYear(), components.getMonth(), components.getDate())
                        .atTime(components.getHour(), components.getMinute());
    }
}
