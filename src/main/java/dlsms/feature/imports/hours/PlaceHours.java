package dlsms.feature.imports.hours;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The opening hours of one place in a table.
 *
 * @param row the number of the place's first row
 * @param week the rows for each weekday; empty to leave the weekly hours unchanged
 * @param zone empty to leave the time zone unchanged
 */
record PlaceHours(
        int row,
        Scope scope,
        SortedMap<DayOfWeek, DayRows> week,
        SortedMap<LocalDate, DayRows> special,
        Optional<ZoneOffsets> zone) {

    /** The maximum number of days that a report lists for one place. */
    private static final int DAYS_SHOWN_MAX = 20;

    PlaceHours(int row, Scope scope, SortedMap<DayOfWeek, DayRows> week, SortedMap<LocalDate, DayRows> special) {
        this(row, scope, week, special, Optional.empty());
    }

    LibraryCommand.SetOpeningHours command(Optional<OpeningHours> storedHours, boolean cancelReservations) {
        var days = new TreeMap<LocalDate, SpecialDay>();
        special.forEach((date, rows) -> days.put(date, new SpecialDay(rows.openSpans(), rows.reason())));
        return new LibraryCommand.SetOpeningHours(
                scope,
                week.isEmpty() && zone.isEmpty() ? Optional.empty() : Optional.of(regularHours(storedHours)),
                days,
                new TreeSet<>(),
                cancelReservations);
    }

    /**
     * Returns the time zone and weekly hours to set. If the table names no zone or the same zone as before, the stored
     * zone is reused with its UTC offsets.
     */
    private LibraryCommand.UsualHours regularHours(Optional<OpeningHours> storedHours) {
        return new LibraryCommand.UsualHours(
                storedHours
                        .flatMap(OpeningHours::zone)
                        .filter(old ->
                                zone.stream().allMatch(newZone -> newZone.zone().equals(old.zone())))
                        .or(() -> zone),
                storedHours.isPresent() && week.isEmpty()
                        ? storedHours.get().hours().week()
                        : openDays());
    }

    /**
     * Returns the hours of the weekdays on which the place is open. If the place is closed all week, the closed days
     * are returned instead, because an empty map would mean that the place inherits its hours.
     */
    private SortedMap<DayOfWeek, List<OpenSpan>> openDays() {
        var all = new TreeMap<DayOfWeek, List<OpenSpan>>();
        week.forEach((day, rows) -> all.put(day, rows.openSpans()));
        var open = new TreeMap<>(all);
        open.values().removeIf(List::isEmpty);
        return open.isEmpty() ? all : open;
    }

    boolean hasTimes() {
        return Stream.concat(week.values().stream(), special.values().stream())
                .anyMatch(rows -> !rows.openSpans().isEmpty());
    }

    /** Returns whether the place would become closed all week merely because its time cells are empty. */
    boolean closesByEmptyCells(Optional<OpeningHours> storedHours) {
        boolean isClosed = storedHours
                .map(stored -> stored.hours().week())
                .filter(days -> !days.isEmpty() && days.values().stream().allMatch(List::isEmpty))
                .isPresent();
        return !isClosed && !week.isEmpty() && week.values().stream().noneMatch(DayRows::isExplicit);
    }

    /** Returns the hours as they were parsed, except for some dates. */
    String describe(List<LocalDate> omittedDates) {
        List<String> days = new ArrayList<>();
        zone.ifPresent(newZone -> days.add("time zone " + newZone.zone()));
        if (!week.isEmpty()) {
            for (DayOfWeek day : DayOfWeek.values()) { // weekdays without a row are closed
                List<OpenSpan> open = week.containsKey(day) ? week.get(day).openSpans() : List.of();
                days.add(day.getDisplayName(TextStyle.SHORT, Locale.ENGLISH) + " " + formatSpans(open));
            }
        }
        special.keySet().stream()
                .filter(date -> !omittedDates.contains(date))
                .forEach(date ->
                        days.add(date + " " + formatSpans(special.get(date).openSpans())));
        int omittedCount = days.size() - DAYS_SHOWN_MAX;
        return days.stream().limit(DAYS_SHOWN_MAX).collect(Collectors.joining(", "))
                + (omittedCount > 0 ? ", and " + omittedCount + " more" : "");
    }

    private static String formatSpans(List<OpenSpan> open) {
        return open.isEmpty()
                ? "closed"
                : open.stream()
                        .map(span -> ClockTime.format(span.from()) + "-" + ClockTime.format(span.until()))
                        .collect(Collectors.joining(" "));
    }
}
