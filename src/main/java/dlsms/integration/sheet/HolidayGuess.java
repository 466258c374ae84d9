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

    private static final int LONG_DAYS = 17;

    /** Longer names and descriptions are cut off, which bounds the time for matching. */
    private static final int TEXT_CHARS_MAX = 1_000;

    /** The kind of calendar, which affects how its events are classified. */
    enum Source {
        /** The calendar marks each holiday, as Apple's calendars do. Unmarked events are not holidays. */
        MARKS_HOLIDAYS,
        /** The calendar's name says that it lists holidays, and perhaps also closures. */
        LISTS_HOLIDAYS,
        /** The calendar lists a library's own closures or holidays. A title may just name the closed place. */
        LISTS_CLOSURES,
        UNKNOWN;

        static Source of(String name, List<VEvent> events) {
            if (events.stream().anyMatch(event -> mark(event).isPresent())) {
                return MARKS_HOLIDAYS;
            }
            if (has(HolidayWords.HOLIDAY_CALENDAR, cut(name))) {
                return has(HolidayWords.NAMES_LIBRARY, cut(name)) ? LISTS_CLOSURES : LISTS_HOLIDAYS;
            }
            return has(HolidayWords.CLOSURE_CALENDAR, cut(name)) && !has(HolidayWords.FACILITY, cut(name))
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
     * Returns the rank among events on the same day. From highest to lowest: an explicit one-day closure, different
     * hours for one day, a longer explicit closure, a working day, a holiday, and anything else.
     *
     * @param days the length of the event in days
     */
    int precedence(String title, long days) {
        if (closes() && has(HolidayWords.IS_CLOSED, title)) {
            return days == 1 ? 5 : 3;
        }
        if (this == OTHER_HOURS && days == 1) {
            return 4;
        }
        return this == WORKDAY ? 2 : closes() ? 1 : 0;
    }

    /**
     * Guesses the kind of an event. It is a holiday only if the calendar gives a reason to think so.
     *
     * @param days the length of the event in days
     */
    static HolidayGuess of(VEvent event, String title, long days, Source source, ClosureTitles place) {
        return classify(event, title, days, source, place).at(place, title, source);
    }

    private static HolidayGuess classify(
            VEvent event, String fullTitle, long days, Source source, ClosureTitles place) {
        String title = withoutLaterHours(fullTitle);
        String mark = mark(event).orElse("");
        String about = cut(Optional.ofNullable(event.getDescription())
                        .map(description -> description.getValue())
                        .orElse(""))
                .strip();
        String kinds = cut(event.getCategories().stream()
                .flatMap(categories -> categories.getValues().stream())
                .collect(Collectors.joining(" ")));
        if (mark.equals("ALTERNATE-WORKDAY") || has(HolidayWords.IS_WORKDAY, title)) {
            return WORKDAY;
        }
        if (has(HolidayWords.IS_CALLED_OFF, title)) {
            return CALLED_OFF;
        }
        // A closure of several days may name the times at which it begins and ends.
        if (has(HolidayWords.OTHER_HOURS, title) || days == 1 && has(HolidayWords.TIMES_OF_DAY, title)) {
            return days >= LONG_DAYS ? LONG : ofHours(title);
        }
        if (mark.equals("WORK-HOLIDAY") || has(HolidayWords.IS_CLOSED, title)) {
            return HOLIDAY;
        }
        if (source == Source.MARKS_HOLIDAYS
                || has(HolidayWords.IS_NO_HOLIDAY, title, about, kinds)
                || has(HolidayWords.IS_OBSERVANCE, about, kinds)) {
            return OBSERVANCE;
        }
        if (has(HolidayWords.IS_REGIONAL, title, about, kinds)
                || has(HolidayWords.LISTS_REGIONS, about)
                || source.listsClosedDays() && hasSeveralPlaces(event)
                || namesRegion(HolidayWords.REGION, about)) {
            return REGIONAL;
        }
        HolidayGuess guess = has(HolidayWords.IS_HOLIDAY, about)
                ? HOLIDAY
                : ofTitle(title, days, source.listsClosedDays() || has(HolidayWords.IS_HOLIDAY, kinds), place);
        return (guess == HOLIDAY || guess == UNCLEAR) && namesRegion(HolidayWords.REMARK, title) ? REGIONAL : guess;
    }

    /** Changes a holiday to {@link #UNCLEAR} if the title may refer to the closure of a different place. */
    private HolidayGuess at(ClosureTitles place, String title, Source source) {
        boolean canHaveSubject = source == Source.LISTS_CLOSURES
                || has(HolidayWords.IS_CLOSED, title)
                || has(HolidayWords.NAMES_LIBRARY, title)
                || has(HolidayWords.FACILITY, title);
        return closes() && canHaveSubject && !place.appliesHere(title) ? UNCLEAR : this;
    }

    /** Removes the reopening time from a closure's title, so that it isn't mistaken for hours on the closed day. */
    private static String withoutLaterHours(String title) {
        String closure = HolidayWords.REOPENING
                .matcher(title)
                .replaceFirst(later ->
                        has(HolidayWords.TIMES_OF_DAY, later.group()) && !has(HolidayWords.NAMES_DAY, later.group())
                                ? "$0"
                                : "");
        return has(HolidayWords.IS_CLOSED, closure)
                ? HolidayWords.HOURS_HEADING.matcher(closure).replaceFirst("")
                : title;
    }

    /** Distinguishes a change of opening hours from a title that merely contains a time or the word "open". */
    private static HolidayGuess ofHours(String title) {
        boolean statesHours = Stream.of(HolidayWords.OTHER_HOURS, HolidayWords.IS_CLOSED, HolidayWords.STATES_OPENING)
                .anyMatch(words -> has(words, title));
        boolean isFacility = has(HolidayWords.FACILITY, title) && !has(HolidayWords.NAMES_LIBRARY, title);
        return statesHours && !isFacility ? OTHER_HOURS : UNCLEAR;
    }

    /** @param isListed whether the event is in a calendar or category of holidays */
    private static HolidayGuess ofTitle(String title, long days, boolean isListed, ClosureTitles place) {
        if (has(HolidayWords.OBSERVANCES, title)) {
            return OBSERVANCE;
        }
        if (days >= LONG_DAYS) {
            return LONG;
        }
        if (has(HolidayWords.TERMS, title)) {
            return TERM;
        }
        if (has(HolidayWords.IS_OPEN, title)) {
            return ofHours(title);
        }
        if (has(HolidayWords.NO_CLOSURE, title)) {
            return UNCLEAR;
        }
        String name = HolidayWords.REMARK.matcher(title).replaceAll("");
        return isListed || title.isEmpty() || place.isHoliday(name) ? HOLIDAY : UNCLEAR;
    }

    /** Returns whether a remark that the pattern captures may be a region. There is no list of all regions. */
    private static boolean namesRegion(Pattern remarks, String text) {
        return remarks.matcher(text)
                .results()
                .map(found -> found.group(1).strip())
                .anyMatch(remark ->
                        !HolidayWords.NON_REGIONAL_REMARK.matcher(remark).matches()
                                && !HolidayWords.COUNTRIES.matcher(remark).matches());
    }

    private static boolean hasSeveralPlaces(VEvent event) {
        return Optional.ofNullable(event.getLocation())
                .map(location -> location.getValue())
                .filter(places -> places.contains(",") && !has(HolidayWords.ADDRESS, places))
                .isPresent();
    }

    private static boolean has(Pattern words, String... texts) {
        return Stream.of(texts).anyMatch(text -> words.matcher(text).find());
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARS_MAX));
    }

    /** Returns the event's holiday or workday marker, as used in Apple's Chinese holiday calendars. */
    private static Optional<String> mark(VEvent event) {
        return Optional.ofNullable(event.getExperimentalProperty("X-APPLE-SPECIAL-DAY"))
                .map(RawProperty::getValue)
                .filter(value -> value.endsWith("WORKDAY") || value.endsWith("HOLIDAY"));
    }
}
