package dlsms.integration.sheet;

import biweekly.component.VEvent;
import biweekly.property.RawProperty;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The likely type of a holiday calendar entry. Such calendars also list many days on which libraries stay open. */
public enum HolidayGuess {
    /** A public holiday, or an event whose title says that the place is closed. */
    HOLIDAY,
    /** A holiday only in some regions of the country. */
    REGIONAL,
    /** A day of commemoration or celebration that is still a working day. */
    OBSERVANCE,
    /** A weekend day on which people work, in exchange for another day off. */
    WORKDAY,
    /** A date in the academic year, such as the start of lectures. */
    TERM,
    /** An event that lasts several weeks, such as a semester. */
    LONG,
    /** The title says that the event was cancelled. */
    CALLED_OFF,
    /** The title says that the library is open, or has other hours. */
    OTHER_HOURS,
    /** The event begins or ends during the day. */
    PARTIAL,
    /** Nothing says that the event closes the library. */
    UNCLEAR;

    private static final int LONG_EVENT_DAYS_MIN = 17;

    /** Longer names and descriptions are cut off, which bounds the time for matching. */
    private static final int TEXT_CHARS_MAX = 1_000;

    /** The kind of calendar, which affects how its events are classified. */
    enum CalendarKind {
        /** The calendar marks each holiday, as Apple's calendars do. Unmarked events are not holidays. */
        MARKS_HOLIDAYS,
        /** The calendar's name says that it lists holidays, and perhaps also closures. */
        LISTS_HOLIDAYS,
        /**
         * The calendar lists a library's own closures or holidays. An event's title may consist of only the name of the
         * place that is closed.
         */
        LISTS_CLOSURES,
        UNKNOWN;

        static CalendarKind of(String name, List<VEvent> events) {
            if (events.stream().anyMatch(event -> readAppleMarker(event).isPresent())) {
                return MARKS_HOLIDAYS;
            }
            if (matchesAny(HolidayWords.HOLIDAY_CALENDAR, truncate(name))) {
                return matchesAny(HolidayWords.LIBRARY_WORDS, truncate(name)) ? LISTS_CLOSURES : LISTS_HOLIDAYS;
            }
            return matchesAny(HolidayWords.CLOSURE_CALENDAR, truncate(name))
                            && !matchesAny(HolidayWords.FACILITY_WORDS, truncate(name))
                    ? LISTS_CLOSURES
                    : UNKNOWN;
        }

        private boolean listsClosedDays() {
            return this == LISTS_HOLIDAYS || this == LISTS_CLOSURES;
        }
    }

    /** Returns whether the library is probably closed on such a day. */
    public boolean closes() {
        return this == HOLIDAY;
    }

    /**
     * Returns the priority that decides which event wins if several fall on the same day. From highest to lowest: a
     * one-day event whose title says "closed", a one-day change of opening hours, a longer event whose title says
     * "closed", a working day, a holiday, and anything else.
     *
     * @param dayCount the length of the event in days
     */
    int precedence(String title, long dayCount) {
        if (closes() && matchesAny(HolidayWords.CLOSED_WORDS, title)) {
            return dayCount == 1 ? 5 : 3;
        }
        if (this == OTHER_HOURS && dayCount == 1) {
            return 4;
        }
        return this == WORKDAY ? 2 : closes() ? 1 : 0;
    }

    /**
     * Guesses the kind of an event. An event is classified as a holiday only if there is evidence for that, for example
     * in its title or in the calendar's name.
     *
     * @param dayCount the length of the event in days
     */
    static HolidayGuess of(
            VEvent event, String title, long dayCount, CalendarKind calendarKind, ClosureTitles closureTitles) {
        return classify(event, title, dayCount, calendarKind, closureTitles)
                .adjustForPlace(closureTitles, title, calendarKind);
    }

    private static HolidayGuess classify(
            VEvent event, String fullTitle, long dayCount, CalendarKind calendarKind, ClosureTitles closureTitles) {
        String title = stripReopeningHours(fullTitle);
        String appleMarker = readAppleMarker(event).orElse("");
        String descriptionText = truncate(Optional.ofNullable(event.getDescription())
                        .map(description -> description.getValue())
                        .orElse(""))
                .strip();
        String categoryText = truncate(event.getCategories().stream()
                .flatMap(categories -> categories.getValues().stream())
                .collect(Collectors.joining(" ")));
        if (appleMarker.equals("ALTERNATE-WORKDAY") || matchesAny(HolidayWords.WORKDAY_WORDS, title)) {
            return WORKDAY;
        }
        if (matchesAny(HolidayWords.CANCELLED_PREFIX, title)) {
            return CALLED_OFF;
        }
        // A time in the title suggests different opening hours only for a one-day event. For a longer event, it may be
        // the time at which a closure begins or ends.
        if (matchesAny(HolidayWords.OTHER_HOURS, title)
                || dayCount == 1 && matchesAny(HolidayWords.TIMES_OF_DAY, title)) {
            return dayCount >= LONG_EVENT_DAYS_MIN ? LONG : classifyHoursTitle(title);
        }
        if (appleMarker.equals("WORK-HOLIDAY") || matchesAny(HolidayWords.CLOSED_WORDS, title)) {
            return HOLIDAY;
        }
        if (calendarKind == CalendarKind.MARKS_HOLIDAYS
                || matchesAny(HolidayWords.NOT_A_HOLIDAY_WORDS, title, descriptionText, categoryText)
                || matchesAny(HolidayWords.OBSERVANCE_DESCRIPTION, descriptionText, categoryText)) {
            return OBSERVANCE;
        }
        if (matchesAny(HolidayWords.REGIONAL_WORDS, title, descriptionText, categoryText)
                || matchesAny(HolidayWords.REGION_LIST, descriptionText)
                || calendarKind.listsClosedDays() && hasSeveralLocations(event)
                || mentionsRegion(HolidayWords.REGION, descriptionText)) {
            return REGIONAL;
        }
        HolidayGuess guess = matchesAny(HolidayWords.HOLIDAY_DESCRIPTION, descriptionText)
                ? HOLIDAY
                : classifyByTitle(
                        title,
                        dayCount,
                        calendarKind.listsClosedDays() || matchesAny(HolidayWords.HOLIDAY_DESCRIPTION, categoryText),
                        closureTitles);
        return (guess == HOLIDAY || guess == UNCLEAR) && mentionsRegion(HolidayWords.REMARK, title) ? REGIONAL : guess;
    }

    /** Changes a holiday to {@link #UNCLEAR} if the title may refer to the closure of a different place. */
    private HolidayGuess adjustForPlace(ClosureTitles closureTitles, String title, CalendarKind calendarKind) {
        boolean mayNameOtherPlace = calendarKind == CalendarKind.LISTS_CLOSURES
                || matchesAny(HolidayWords.CLOSED_WORDS, title)
                || matchesAny(HolidayWords.LIBRARY_WORDS, title)
                || matchesAny(HolidayWords.FACILITY_WORDS, title);
        return closes() && mayNameOtherPlace && !closureTitles.appliesToPlace(title) ? UNCLEAR : this;
    }

    /** Removes the reopening time from a closure's title, so that it isn't mistaken for hours on the closed day. */
    private static String stripReopeningHours(String title) {
        String closure = HolidayWords.REOPENING_CLAUSE
                .matcher(title)
                .replaceFirst(reopening -> matchesAny(HolidayWords.TIMES_OF_DAY, reopening.group())
                                && !matchesAny(HolidayWords.DAY_REFERENCE, reopening.group())
                        ? "$0"
                        : "");
        return matchesAny(HolidayWords.CLOSED_WORDS, closure)
                ? HolidayWords.HOURS_HEADING.matcher(closure).replaceFirst("")
                : title;
    }

    /** Distinguishes a change of opening hours from a title that merely contains a time or the word "open". */
    private static HolidayGuess classifyHoursTitle(String title) {
        boolean statesHours = Stream.of(
                        HolidayWords.OTHER_HOURS, HolidayWords.CLOSED_WORDS, HolidayWords.OPENING_STATEMENT)
                .anyMatch(words -> matchesAny(words, title));
        boolean isFacility =
                matchesAny(HolidayWords.FACILITY_WORDS, title) && !matchesAny(HolidayWords.LIBRARY_WORDS, title);
        return statesHours && !isFacility ? OTHER_HOURS : UNCLEAR;
    }

    /** @param isListedAsHoliday whether the event is in a calendar or category of holidays */
    private static HolidayGuess classifyByTitle(
            String title, long dayCount, boolean isListedAsHoliday, ClosureTitles closureTitles) {
        if (matchesAny(HolidayWords.OBSERVANCE_TITLES, title)) {
            return OBSERVANCE;
        }
        if (dayCount >= LONG_EVENT_DAYS_MIN) {
            return LONG;
        }
        if (matchesAny(HolidayWords.ACADEMIC_EVENT_WORDS, title)) {
            return TERM;
        }
        if (matchesAny(HolidayWords.OPEN_WORDS, title)) {
            return classifyHoursTitle(title);
        }
        if (matchesAny(HolidayWords.OPEN_DAY_TITLES, title)) {
            return UNCLEAR;
        }
        String name = HolidayWords.REMARK.matcher(title).replaceAll("");
        return isListedAsHoliday || title.isEmpty() || closureTitles.isHoliday(name) ? HOLIDAY : UNCLEAR;
    }

    /**
     * Returns whether the text has a remark that may name a region, such as "(Bavaria)". There is no list of all
     * regions, so every match of {@code remarks} is taken for a region unless it is a country or a known non-regional
     * phrase.
     */
    private static boolean mentionsRegion(Pattern remarks, String text) {
        return remarks.matcher(text)
                .results()
                .map(match -> match.group(1).strip())
                .anyMatch(remark ->
                        !HolidayWords.NON_REGIONAL_REMARK.matcher(remark).matches()
                                && !HolidayWords.COUNTRIES.matcher(remark).matches());
    }

    private static boolean hasSeveralLocations(VEvent event) {
        return Optional.ofNullable(event.getLocation())
                .map(location -> location.getValue())
                .filter(places -> places.contains(",") && !matchesAny(HolidayWords.ADDRESS, places))
                .isPresent();
    }

    private static boolean matchesAny(Pattern words, String... texts) {
        return Stream.of(texts).anyMatch(text -> words.matcher(text).find());
    }

    private static String truncate(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
    }

    /** Returns the event's holiday or workday marker, as used in Apple's Chinese holiday calendars. */
    private static Optional<String> readAppleMarker(VEvent event) {
        return Optional.ofNullable(event.getExperimentalProperty("X-APPLE-SPECIAL-DAY"))
                .map(RawProperty::getValue)
                .filter(value -> value.endsWith("WORKDAY") || value.endsWith("HOLIDAY"));
    }
}
