package dlsms.integration.sheet;

import biweekly.component.VEvent;
import biweekly.property.RawProperty;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The likely type of a holiday calendar entry. Such calendars also list many days on which libraries stay open. */
public enum HolidayGuess {
    /** A public holiday, or an event whose title says that something is closed. */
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
    CALLED_OFF;

    private static final int LONG_DAYS = 17;

    private static final Pattern IS_WORKDAY = Pattern.compile(
            "[(（\\[【]\\s*班\\s*[)）\\]】]|补班|補班|^(?!.*(?:放假|休息)).*(?:上班|工作日)|make-?up (?:work|class)"
                    + "|\\bwork(?:ing)?[ -]?days?\\b|\\barbeitstag\\b",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern IS_CALLED_OFF =
            Pattern.compile("^(?:cancel?led|abgesagt|entfällt|已取消)\\b|^已取消", Pattern.CASE_INSENSITIVE);
    private static final Pattern IS_REGIONAL = Pattern.compile(
            "\\bregional(?:er)?\\b|^(?:public holiday|gesetzlicher feiertag|feiertag) in [^\\n]*(?:,| and | und )",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern IS_CLOSED = Pattern.compile(
            "\\b(?:closed|closure|geschlossen|schließtag|betriebsferien)\\b|闭馆|休馆|放假|[(（\\[【]\\s*休\\s*[)）\\]】]",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);

    /** Matches the descriptions that calendars give to public holidays. */
    private static final Pattern IS_HOLIDAY = Pattern.compile(
            "^(?:public|bank|national|federal|gesetzlicher|statutory|legal)?\\s*(?:holiday|feiertag)\\b|法定节假日|公共假[日期]",
            Pattern.CASE_INSENSITIVE);

    /** Matches observance descriptions, including Google's localized instructions for hiding observances. */
    private static final Pattern IS_OBSERVANCE = Pattern.compile(
            "^(?:observance|gedenktag|season)\\b|to hide observances|google (?:calendar|kalender|日历)|节气|纪念日",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern OBSERVANCES = Pattern.compile(
            "valentine|(?:mother|father|parent|grandparent|teacher|women|children|april fool)(?:s|'s|’s|s'|s’) day"
                    + "|halloween"
                    + "|groundhog|earth day|tax day|flag day|daylight saving|clocks? (?:go|change)|(?:first|1st) day of"
                    + " (?:spring|summer|autumn|fall|winter)|solstice|equinox|muttertag|^vatertag$"
                    + "|valentinstag|nikolaus"
                    + "|volkstrauertag|totensonntag|advent\\b|zeitumstellung|sommerzeit|winterzeit"
                    + "|(?:frühlings|sommer|herbst|winter)(?:anfang|beginn)|情人节|母亲节|父亲节|教师节|植树节|愚人节|万圣节|平安夜"
                    + "|元宵节|七夕|重阳节|腊八|小年|小寒|大寒|立春|雨水|惊蛰|春分|谷雨|立夏|小满|芒种|夏至|小暑|大暑|立秋|处暑|白露|秋分"
                    + "|寒露|霜降|立冬|小雪|大雪|冬至",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern TERMS = Pattern.compile(
            "\\b(?:begins?|\\w*beginn|starts?|ends|deadline|\\w*frist|registration|rückmelde\\w*|rückmeldung|exams?"
                    + "|prüfungen|klausur\\w*|vorlesungs\\w+|lectures?|(?<!no )classes|semester\\w*|orientation"
                    + "|commencement|graduation|open|offen|offenen|geöffnet)\\b|注册|报到|开学|考试|选课|(?<!不)(?:开放|开馆)",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);

    /** Returns whether the library is probably closed on such a day. */
    public boolean closes() {
        return this == HOLIDAY;
    }

    /**
     * Guesses the kind of an event.
     *
     * @param days the length of the event in days
     * @param marksHolidays whether the calendar marks its holidays explicitly, as Apple's do; if so, unmarked days are
     *     not holidays
     */
    static HolidayGuess of(VEvent event, String title, long days, boolean marksHolidays) {
        String mark = mark(event).orElse("");
        String about = Optional.ofNullable(event.getDescription())
                .map(description -> description.getValue())
                .orElse("")
                .strip();
        String kinds = event.getCategories().stream()
                .flatMap(categories -> categories.getValues().stream())
                .collect(Collectors.joining(" "));
        if (mark.equals("ALTERNATE-WORKDAY") || IS_WORKDAY.matcher(title).find()) {
            return WORKDAY;
        }
        if (IS_CALLED_OFF.matcher(title).find()) {
            return CALLED_OFF;
        }
        if (mark.equals("WORK-HOLIDAY") || IS_CLOSED.matcher(title).find()) {
            return HOLIDAY;
        }
        if (IS_REGIONAL.matcher(title).find() || IS_REGIONAL.matcher(about).find()) {
            return REGIONAL;
        }
        return marksHolidays
                        || IS_OBSERVANCE.matcher(about).find()
                        || IS_OBSERVANCE.matcher(kinds).find()
                ? OBSERVANCE
                : IS_HOLIDAY.matcher(about).find() ? HOLIDAY : ofTitle(title, days);
    }

    private static HolidayGuess ofTitle(String title, long days) {
        if (OBSERVANCES.matcher(title).find()) {
            return OBSERVANCE;
        }
        if (TERMS.matcher(title).find()) {
            return TERM;
        }
        return days >= LONG_DAYS ? LONG : HOLIDAY;
    }

    /** Returns the event's holiday or workday marker, as used in Apple's Chinese holiday calendars. */
    static Optional<String> mark(VEvent event) {
        return Optional.ofNullable(event.getExperimentalProperty("X-APPLE-SPECIAL-DAY"))
                .map(RawProperty::getValue)
                .filter(value -> value.endsWith("WORKDAY") || value.endsWith("HOLIDAY"));
    }
}
