package dlsms.integration.sheet.calendar;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The likely type of a holiday calendar entry. Such calendars also list many days on which libraries stay open.
 *
 * <p>In a calendar that is named for holidays, other events of up to four days count as closures too, and in one named
 * "Library closures", those of up to 16 days.
 */
public enum HolidayGuess {
    /** A public holiday or another closure. */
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
    /** The event is about another place or an activity, or the file doesn't say that it closes the library. */
    UNCLEAR;

    private static final int LONG_EVENT_DAYS_MIN = 17;

    /** A longer event may be a school holiday, so it closes the library only if the file says so. */
    private static final int HOLIDAY_DAYS_MAX = 4;

    /** What a calendar says about itself, which decides about the events of which nothing is known. */
    enum CalendarKind {
        /** The calendar marks each holiday, as Apple's Chinese one does. */
        MARKS_HOLIDAYS,
        /** The calendar labels its public holidays, so its other events are something else. */
        LABELS_HOLIDAYS,
        /** The calendar lists holidays, according to its name or because it marks the days that are none. */
        LISTS_HOLIDAYS,
        /** The calendar's name says that it lists closures, so "Spring break" is one. */
        LISTS_CLOSURES,
        /** The calendar may list anything. */
        MIXED;

        /** @param timedEvents the events that cover no whole day */
        static CalendarKind of(String name, List<EventTexts> events, List<EventTexts> timedEvents) {
            if (Stream.concat(events.stream(), timedEvents.stream())
                    .anyMatch(event -> !event.appleMarker().isEmpty())) {
                return MARKS_HOLIDAYS;
            }
            boolean isMixed = matches(HolidayWords.MIXED_CALENDAR, name);
            boolean isOfHolidays = matches(HolidayWords.HOLIDAY_CALENDAR, name);
            if (isOfHolidays && !isMixed && matches(HolidayWords.CLOSURE, name)) {
                return LISTS_CLOSURES;
            }
            boolean hasActivities = !isOfHolidays && (!timedEvents.isEmpty() || matches(HolidayWords.ACTIVITY, name));
            if (!hasActivities && events.stream().anyMatch(event -> event.hasLabel(HolidayWords.SHORT_PUBLIC_LABEL))) {
                return LABELS_HOLIDAYS;
            }
            if (isMixed) {
                return MIXED;
            }
            return isOfHolidays
                            || events.stream()
                                            .anyMatch(event ->
                                                    matches(HolidayWords.GOOGLE_OBSERVANCE, event.description()))
                                    && !hasActivities
                    ? LISTS_HOLIDAYS
                    : MIXED;
        }

        private boolean listsOnlyDaysOff() {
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
        if (closes() && matches(HolidayWords.CLOSURE, title)) {
            return dayCount == 1 ? 5 : 3;
        }
        if (this == OTHER_HOURS && dayCount == 1) {
            return 4;
        }
        return this == WORKDAY ? 2 : closes() ? 1 : 0;
    }

    /**
     * Guesses the kind of an event from what its title says about opening, then from the calendar's label for it, and
     * then from its name.
     *
     * @param dayCount the length of the event in days
     */
    static HolidayGuess of(EventTexts event, long dayCount, CalendarKind calendar, ClosureTitles titles) {
        String closure = HolidayWords.OTHER_DAYS.matcher(event.title()).replaceAll("");
        boolean isClosure = matches(HolidayWords.CLOSURE, closure);
        String title = isClosure ? closure : event.title();
        if (event.appleMarker().equals("ALTERNATE-WORKDAY") || matches(HolidayWords.WORKDAY, title)) {
            return WORKDAY;
        }
        if (matches(HolidayWords.CALLED_OFF, title)) {
            return CALLED_OFF;
        }
        // In the title of a longer event, a time may be that at which a closure begins or ends.
        boolean hasTime = dayCount == 1 && matches(HolidayWords.TIME_OF_DAY, title);
        if (matches(HolidayWords.OTHER_HOURS, title) || hasTime) {
            boolean isOurs =
                    (isClosure || matches(HolidayWords.OTHER_HOURS, title)) && !matches(HolidayWords.FACILITY, title);
            return dayCount >= LONG_EVENT_DAYS_MIN ? LONG : isOurs ? OTHER_HOURS : UNCLEAR;
        }
        if (titles.namesOtherPlace(title)) {
            return UNCLEAR;
        }
        if (event.appleMarker().equals("WORK-HOLIDAY")
                || matches(HolidayWords.IS_CLOSED, title)
                || isClosure && (calendar.listsOnlyDaysOff() || titles.isPlainClosure(title))) {
            return HOLIDAY;
        }
        return calendar == CalendarKind.MARKS_HOLIDAYS ? OBSERVANCE : ofLabels(event, dayCount, calendar, titles);
    }

    private static HolidayGuess ofLabels(EventTexts event, long dayCount, CalendarKind calendar, ClosureTitles titles) {
        String[] texts = {event.title(), event.description(), EventTexts.truncate(String.join(", ", event.categories()))
        };
        // A public holiday can also be a kind of observance, such as a "Religious observance".
        boolean isObservance = event.labels()
                .flatMap(label -> HolidayWords.OBSERVANCE_LABEL.matcher(label).results())
                .anyMatch(label -> label.group("kind") == null || !titles.isHoliday(event.title()));
        if (isObservance || matches(HolidayWords.NOT_A_HOLIDAY, texts)) {
            return OBSERVANCE;
        }
        boolean isLabelled = event.hasLabel(HolidayWords.PUBLIC_LABEL)
                || calendar == CalendarKind.LABELS_HOLIDAYS && event.hasLabel(HolidayWords.SHORT_PUBLIC_LABEL)
                || matches(HolidayWords.HOLIDAY_LABEL, event.label())
                        && (dayCount <= HOLIDAY_DAYS_MAX || matches(HolidayWords.CLOSURE, event.label()));
        HolidayGuess guess = isLabelled ? HOLIDAY : ofName(event, dayCount, calendar, titles);
        // Only a calendar of holidays names regions as a holiday's location. In others, "Oxford, England" is a venue.
        boolean mayListRegions = calendar == CalendarKind.LISTS_HOLIDAYS || !titles.isHoliday(event.title());
        boolean isRegional = matches(HolidayWords.REGIONAL, texts)
                || mayListRegions && matches(HolidayWords.PLACE_LIST, event.location())
                || (mayListRegions || event.description().startsWith(event.label() + "."))
                        && matches(HolidayWords.PLACE_LIST, event.label())
                || (guess == HOLIDAY || guess == UNCLEAR) && titles.namesRegion(event.title())
                || matches(HolidayWords.HOLIDAY_LABEL, event.label()) && titles.namesRegion(event.label());
        return isRegional ? REGIONAL : guess;
    }

    private static HolidayGuess ofName(EventTexts event, long dayCount, CalendarKind calendar, ClosureTitles titles) {
        String title = event.title();
        if (matches(HolidayWords.OBSERVANCE_NAME, title)) {
            return OBSERVANCE;
        }
        if (dayCount >= LONG_EVENT_DAYS_MIN) {
            return LONG;
        }
        if (matches(HolidayWords.TERM_DATE, title)
                && !(calendar == CalendarKind.LISTS_CLOSURES && titles.isPlain(title))) {
            return TERM;
        }
        boolean isClosure = calendar == CalendarKind.LISTS_CLOSURES
                || titles.isWorks(title)
                || event.hasLabel(HolidayWords.CLOSURE);
        if (calendar == CalendarKind.LABELS_HOLIDAYS && !event.category(true).isEmpty()
                || dayCount > HOLIDAY_DAYS_MAX && !isClosure) {
            return UNCLEAR;
        }
        // In "Public holiday – Diwali", the name need not be known.
        String name = matches(HolidayWords.HOLIDAY_LABEL, title) ? title.split(" [-–] |:", 2)[0] : title;
        boolean isHoliday = titles.isHoliday(name) || event.hasLabel(HolidayWords.HOLIDAY_LABEL);
        boolean isListed = calendar.listsOnlyDaysOff()
                && event.categories().stream().noneMatch(category -> matches(HolidayWords.ACTIVITY, category));
        return (isHoliday || isListed) && !matches(HolidayWords.ACTIVITY, title) ? HOLIDAY : UNCLEAR;
    }

    private static boolean matches(Pattern words, String... texts) {
        return Stream.of(texts).anyMatch(text -> words.matcher(text).find());
    }
}
