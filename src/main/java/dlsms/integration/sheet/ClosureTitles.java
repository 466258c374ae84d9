package dlsms.integration.sheet;

import static dlsms.integration.sheet.HolidayWords.compilePattern;

import java.util.regex.Pattern;

/**
 * Decides whether a closure in a calendar applies to the given branch or library, based on the event's title. The
 * closure applies only if every word of the title is recognized, because an unknown word may name another facility, an
 * exception or a condition.
 */
final class ClosureTitles {

    private static final String LIBRARY_WORDS = "all (?:library )?(?:branches|locations)"
            + "|(?:university )?librar(?:y|ies)(?: buildings?)?|^building|we|bu"
            + "|(?:universitäts|hochschul)?bibliothek(?:en)?|ub|alle standorte"
            + "|bibliothèques?(?: universitaire| de l.université)?|bibliotecas?(?: de la universidad)?";

    /**
     * Matches the reasons that a title may give for a closure, such as "due to snow". These include holidays on which
     * many libraries stay open, which are not in {@link HolidayWords#HOLIDAY_NAMES}.
     */
    private static final String CLOSURE_REASONS = "(?:due to|because of|wegen|aufgrund)"
            + "(?: (?:an?|the|de[rs]|eine[rs]|von))?"
            + "(?: (?:inclement|severe|bad|power|(?:intern|technisch|betrieblich)e[nrs]?))? \\w+"
            + "|(?:early |late )?(?:may|june|august|october) bank holiday|fourth of july|mlk jr|dr|indigenous"
            + "|substitute|national(?= independence)|international(?= workers| labou?r)|st(?=\\.? stephen)"
            + "|(?:lundi|jeudi|dimanche|jour|día) de(?: l)?|(?:first|second|1st|2nd)(?= (?:christmas|easter) day)"
            + "|mariä himmelfahrt"
            + "|day (?:after|before)|(?<=easter |day |thanksgiving |christmas )weekend"
            + "|university (?:holiday|closure day)|(?:staff )?in-service|(?:erster|zweiter)(?= weihnachts)"
            + "|zwischen den jahren|weihnachtspause|jour férié|vacaciones"
            + "|eve|spring|summer|autumn|fall|winter|break|recess|holidays?|no classes"
            + "|staff (?:training|development|meeting)|maintenance|renovations?|refurbishment|inventory|stocktaking"
            + "|cleaning|strike|snow|martin luther|observance|observed|heiligabend|silvester|rosenmontag|fronleichnam"
            + "|allerheiligen|reformationstag|heilige drei könige|christi|feiertage|brückentag|jahreswechsel|inventur"
            + "|umbau|wartung|betriebsausflug|personalversammlung|fortbildung|travaux|inventaire|obras|festivo";

    private static final String MONTH = "(?:jan(?:uary?)?|feb(?:ruary?)?|mar(?:ch)?|märz|apr(?:il)?|ma[iy]|ju(?:n[ei]?"
            + "|l[iy]?)|aug(?:ust)?|sept?(?:ember)?|o[ck]t(?:ober)?|nov(?:ember)?|de[cz](?:ember)?)";
    private static final String DAY_OR_DAY_RANGE =
            "\\d\\d?(?:st|nd|rd|th|\\.)?(?: ?[-–] ?\\d\\d?(?:st|nd|rd|th|\\.)?)?";

    /** Matches a date in digits, such as "24.12" or "12/24". Doesn't match "12.10", which may be a time of day. */
    private static final String NUMERIC_DATE = "(?!(?:[01]?\\d|2[0-3])\\.(?:05|10)(?![./]))"
            + "\\d\\d?(?:\\.(?:0?[1-9]|1[0-2])|/\\d\\d?)(?:[./]\\d{2,4})?";

    /**
     * Matches an ordinal number that starts a date range, as in "24. bis 26.12.", or is part of a holiday's name, as in
     * "2. Weihnachtstag".
     */
    private static final String ORDINAL =
            "\\d\\d?\\.(?= ?(?:[-–/&,]|bis(?: zum)?|und) ?\\d| \\w*(?:feier|weihnachts)tag)";

    /**
     * Matches dates and times. Doesn't match a number by itself, because it may be an hour or the number of a building.
     */
    private static final String DATES_AND_TIMES =
            DAY_OR_DAY_RANGE + " ?(?:of )?" + MONTH + "|" + MONTH + "\\.? " + DAY_OR_DAY_RANGE
                    + "|\\d\\d?(?::\\d\\d)? ?(?:am|pm|uhr)|\\d\\d?:\\d\\d|20\\d\\d(?:-\\d\\d-\\d\\d)?"
                    + "|" + NUMERIC_DATE + "|" + ORDINAL
                    + "|(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?"
                    + "|(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch";

    private static final String FILLER_WORDS =
            "please note|the|all|both|our|whole|entire|is|are|will|be|remains?|for|on|in"
                    + "|of|at|from|to|until|through|over|and|day|today|annual|bitte beachten|achtung|hinweis"
                    + "|die|der|alle|gesamte|ist|sind|bleib(?:t|en)|an|am(?= \\w)|ab|vom|von|bis|zum|über"
                    + "|zwischen|und|heute|ganztägig|gesetzlicher|de|la|pour|exceptionnelle|por";

    /** Matches a heading such as "Opening hours:", or a phrase that announces the reopening, such as "opens again". */
    private static final Pattern HOURS_OR_REOPENING =
            compilePattern("\\b(?:(?:regular|normal) hours resume|re-?open(?:s|ing)?|opens? again"
                    + "|wieder geöffnet|(?:(?:opening )?hours|öffnungszeiten)(?=\\s*+[:(–-]))\\b");

    /** Matches "closed". A noun such as "closure" matches only if the title also mentions the reopening. */
    private static final Pattern CLOSURE_STATEMENT = compilePattern("\\b(?:closed|geschlossen)\\b|\\b(?:"
            + HolidayWords.CLOSED_REGEX + ")\\b.*\\b(?:reopens|resume|wieder)\\b");

    private static final Pattern KNOWN_WORDS = compilePattern("(?<!\\w)(?:"
            + String.join(
                    "|",
                    HolidayWords.HOLIDAY_NAMES,
                    CLOSURE_REASONS,
                    LIBRARY_WORDS,
                    DATES_AND_TIMES,
                    HolidayWords.CLOSED_REGEX,
                    FILLER_WORDS)
            + ")(?!\\w)|" + HolidayWords.CHINESE_HOLIDAY_NAMES
            + "|图书馆|全馆|[闭休]馆|[放寒暑休]假|假期|黄金周|期间|通知|调休|上班|休|[第共]?[\\d一两三五七]+[年月日天]");

    private static final Pattern UNRECOGNIZED_TEXT = compilePattern("[\\w?]");

    /**
     * Matches titles that mention a holiday but mean something else, such as "Day before Thanksgiving" or "Library
     * Thanksgiving" (perhaps a party).
     */
    private static final Pattern NAMED_AFTER_HOLIDAY =
            compilePattern("\\b(?:before|eve of)\\b|(?:librar|bibliot)\\w* (?:" + HolidayWords.HOLIDAY_NAMES + ")");

    private final Pattern branch;

    /** @param branch the name of the place's branch, or empty for the whole library */
    ClosureTitles(String branch) {
        // Chinese has no spaces between words.
        String letter = "[\\w&&\\P{IsHan}]";
        this.branch = compilePattern(
                branch.isEmpty()
                        ? "(?!)"
                        : "(?<!" + letter + ")(?:(?:teil|zweig|fach|bereichs)bibliothek )?" + Pattern.quote(branch)
                                + "(?: branch)?(?!" + letter + ")");
    }

    /** Returns whether the title is a public holiday, and not an event that is named after one. */
    boolean isHoliday(String title) {
        return HolidayWords.HOLIDAY_TITLES.matcher(title).find()
                && !NAMED_AFTER_HOLIDAY.matcher(title).find()
                && appliesToPlace(title);
    }

    boolean appliesToPlace(String title) {
        String closure = CLOSURE_STATEMENT.matcher(title).find()
                ? HOURS_OR_REOPENING.matcher(title).replaceAll(" ")
                : title;
        String remainingText =
                KNOWN_WORDS.matcher(branch.matcher(closure).replaceAll(" ")).replaceAll(" ");
        return !UNRECOGNIZED_TEXT.matcher(remainingText).find();
    }
}
