package dlsms.integration.sheet.calendar;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The likely type of a holiday calendar entry. Such calendars also list many days on which libraries stay open. */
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
    /** The event is about another place or an activity, or is an unknown one in a mixed calendar. */
    UNCLEAR;

    private static final int LONG_EVENT_DAYS_MIN = 17;

    /** A calendar with this many different observances, term dates and activities lists more than closures. */
    private static final int MIXED_CALENDAR_TITLES_MIN = 3;

    /** The kind of calendar, which decides about the events of which nothing is known. */
    enum CalendarKind {
        /** The calendar marks each holiday, as Apple's Chinese one does. */
        MARKS_HOLIDAYS,
        /** The calendar's name says that it lists holidays. */
        LISTS_HOLIDAYS,
        /** The calendar's name says that it lists closures, so "Spring break" is one. */
        LISTS_CLOSURES,
        /** The calendar seems to be a library's own list of closures, although its name doesn't say so. */
        PLAIN_LIST,
        /** The calendar also lists other things, as an academic calendar does. */
        MIXED;

        /** @param timedEvents the events that cover no whole day, which count as activities unless they are closures */
        static CalendarKind of(
                String name, List<EventTexts> events, List<EventTexts> timedEvents, ClosureTitles titles) {
            if (Stream.concat(events.stream(), timedEvents.stream())
                    .anyMatch(event -> !event.appleMarker().isEmpty())) {
                return MARKS_HOLIDAYS;
            }
            if (matches(HolidayWords.MIXED_CALENDAR, name)) {
                return MIXED;
            }
            if (matches(HolidayWords.HOLIDAY_CALENDAR, name)) {
                return matches(HolidayWords.CLOSURE, name) ? LISTS_CLOSURES : LISTS_HOLIDAYS;
            }
            Stream<String> others = events.stream()
                    .map(EventTexts::title)
                    .filter(title -> Stream.of(
                                    HolidayWords.OBSERVANCE_NAME, HolidayWords.TERM_DATE, HolidayWords.ACTIVITY)
                            .anyMatch(words -> matches(words, title)));
            Stream<String> timed = timedEvents.stream()
                    .map(EventTexts::title)
                    .filter(title ->
                            !matches(HolidayWords.CLOSURE, title) && !matches(HolidayWords.OTHER_HOURS, title));
            if (Stream.concat(others, timed).distinct().count() >= MIXED_CALENDAR_TITLES_MIN) {
                return MIXED;
            }
            // Any calendar may have "Christmas Day" or "Closed", but only a list of closures has little else.
            List<String> all = events.stream().map(EventTexts::title).distinct().toList();
            long closing = events.stream()
                    .filter(event -> HolidayGuess.of(event, 1, MIXED, titles).closes())
                    .map(EventTexts::title)
                    .distinct()
                    .count();
            boolean isOwnList = closing == 0 || closing > 2 * (all.size() - closing);
            return isOwnList || all.stream().anyMatch(titles::isWorks) ? PLAIN_LIST : MIXED;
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
                || isClosure && (calendar != CalendarKind.MIXED || titles.isPlainClosure(title))) {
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
        HolidayGuess guess = matches(HolidayWords.HOLIDAY_LABEL, event.label())
                ? HOLIDAY
                : ofName(event, dayCount, calendar, titles);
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
        // In "Public holiday – Diwali", the name need not be known.
        String name = matches(HolidayWords.HOLIDAY_LABEL, title) ? title.split(" [-–] |:", 2)[0] : title;
        boolean isHoliday =
                titles.isHoliday(name) || event.labels().anyMatch(label -> matches(HolidayWords.HOLIDAY_LABEL, label));
        boolean isListed = calendar != CalendarKind.MIXED
                && event.categories().stream().noneMatch(category -> matches(HolidayWords.ACTIVITY, category));
        return (isHoliday || isListed) && !matches(HolidayWords.ACTIVITY, title) ? HOLIDAY : UNCLEAR;
    }

    private static boolean matches(Pattern words, String... texts) {
        return Stream.of(texts).anyMatch(text -> words.matcher(text).find());
    }
}
