package dlsms.integration.language;

import com.ibm.icu.text.DateFormat;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.Temporal;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Formats times for messages and calendars. Formats come from ICU, because the packaged JDK has only English. */
public record TimeFormatter(Language language, ZoneId zone) {

    /** Creating a format is slow. A format must be locked while it is used. */
    private static final Map<FormatKey, DateFormat> FORMATS = new ConcurrentHashMap<>();

    private record FormatKey(Style style, Locale locale) {}

    private enum Style {
        DAY,
        DATE,
        MONTH,
        TIME
    }

    /** Returns the zone with this id, or UTC if it is newer than this JDK's time zone data. */
    public static ZoneId zoneOrUtc(String id) {
        try {
            return ZoneId.of(id);
        } catch (DateTimeException e) {
            return ZoneOffset.UTC;
        }
    }

    public String day(Instant moment) {
        return format(Style.DAY, LocalDate.ofInstant(moment, zone));
    }

    /** Formats a date with its year, because loans last for months. */
    public String date(LocalDate date) {
        return format(Style.DATE, date);
    }

    /** Formats the month and the year of a date. */
    public String month(LocalDate date) {
        return format(Style.MONTH, date);
    }

    public String time(Instant moment) {
        // Pass ICU the already converted local time, labelled as UTC, so that ICU does no time zone conversion. Its
        // time zone data may differ from the JDK's.
        return format(Style.TIME, moment.atZone(zone).toLocalDateTime().atZone(ZoneId.of("UTC")));
    }

    private String format(Style style, Temporal value) {
        DateFormat format =
                FORMATS.computeIfAbsent(new FormatKey(style, language.formatLocale()), TimeFormatter::create);
        synchronized (format) {
            return format.format(value);
        }
    }

    private static DateFormat create(FormatKey key) {
        return switch (key.style()) {
            case DAY -> DateFormat.getInstanceForSkeleton(DateFormat.MONTH_WEEKDAY_DAY, key.locale());
            case DATE -> DateFormat.getDateInstance(DateFormat.LONG, key.locale());
            case MONTH -> DateFormat.getInstanceForSkeleton(DateFormat.YEAR_MONTH, key.locale());
            case TIME -> DateFormat.getTimeInstance(DateFormat.SHORT, key.locale());
        };
    }

    public String dayAndTime(Instant moment) {
        return language.format("email", "moment", Map.of("day", day(moment), "time", time(moment)))
                .orElseThrow();
    }

    /** Formats a time, and leaves out its date if that is the date of {@code known}. */
    public String relativeTo(Instant known, Instant moment) {
        boolean isSameDay = LocalDate.ofInstant(moment, zone).equals(LocalDate.ofInstant(known, zone));
        return isSameDay ? time(moment) : dayAndTime(moment);
    }

    /**
     * Returns a midnight deadline as 23:59 of the previous day, because readers could take "Tuesday 00:00" to mean the
     * end of Tuesday.
     */
    public Instant shownDeadline(Instant deadline) {
        Instant midnight =
                LocalDate.ofInstant(deadline, zone).atStartOfDay(zone).toInstant();
        return Duration.between(midnight, deadline).toMinutes() == 0 ? midnight.minusSeconds(60) : deadline;
    }
}
