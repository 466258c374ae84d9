package dlsms.integration.sheet;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words by which {@link HolidayGuess} recognises the kinds of events. */
final class HolidayWords {

    static final Pattern WORKDAY_WORDS =
            compilePattern("[(（\\[【]\\s*班\\s*[)）\\]】]|补班|補班|^(?!.*(?:放假|休息)).*(?:上班|工作日)|make-?up (?:work|class)"
                    + "|\\bwork(?:ing)?[ -]?days?\\b|\\barbeitstag\\b");
    static final Pattern CANCELLED_PREFIX = compilePattern("^(?:cancel?led|abgesagt|entfällt|已取消)\\b|^已取消");
    static final String CLOSED_REGEX = "closed|closure|shutdown|geschlossen|betriebs(?:ferien|ruhe)"
            + "|(?:weihnachts|betriebs)?schlie(?:ß|ss)(?:tage?|ung|zeit)|fermée?|fermeture|cerrad[oa]|cierre";
    static final Pattern CLOSED_WORDS =
            compilePattern("\\b(?:" + CLOSED_REGEX + ")\\b|闭馆|休馆|放假|[(（\\[【]\\s*休\\s*[)）\\]】]");

    static final Pattern LIBRARY_WORDS = compilePattern("librar|bibliot|馆");

    /** Matches titles that announce different opening hours, or say that the library is not closed. */
    static final Pattern OTHER_HOURS = compilePattern(
            "\\b(?:(?:extended|reduced|short|shortened|limited|special|holiday|regular|normal|opening) hours"
                    + "|\\w*öffnungszeit\\w*|(?:not|nicht) (?:closed|geschlossen)|no closure|keine schließung"
                    + "|(?:library|bibliothek) (?:is |remains |stays |ist |bleibt )?(?:open|geöffnet)(?! again)"
                    + "|(?:re-?)?opens? after (?:\\w+ ){0,2}(?:closure|shutdown)"
                    + "|(?:half|1/2)[ -]day|halbtag\\w*|early clos\\w+|clos\\w+ (?:early|am|pm))\\b"
                    + "|半天|提前闭馆|延长开放|不闭馆|不放假");

    static final Pattern TIMES_OF_DAY = compilePattern(
            "\\b(?:afternoon|morning|noon|(?:vor|nach)mittags?|\\d{1,2}(?::\\d\\d|\\s?(?:am|pm|uhr)))\\b|[上下]午");

    static final Pattern OPEN_WORDS =
            compilePattern("\\b(?:open|opens|reopens|offen|offenen|geöffnet|ouverte?|abiert[oa])\\b|(?<!不)(?:开放|开馆)");

    /** Matches the word "open" where it says that the library is open. Doesn't match event names such as "Open day". */
    static final Pattern OPENING_STATEMENT =
            compilePattern("\\b(?:re)?opens?(?:\\W*+(?:$|\\d)| (?:from|until|at|as|all|on|today|late|only)\\b)"
                    + "|\\blibrary (?:is )?(?:re)?open|\\b(?:offen|geöffnet|ouverte?|abiert[oa])\\b|开放(?!日)|开馆");

    /** Matches the end of a title, from the clause that says when the library opens again. */
    static final Pattern REOPENING_CLAUSE = compilePattern("(?:(?<=[,;(–.:-])[^,;(–.:-]*)?"
            + "\\b(?:(?:re-?)?open(?:s|ing)?|resum\\w+|again|back|wieder|geöffnet)\\b.*");

    static final Pattern DAY_REFERENCE = compilePattern(
            "\\b(?:(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?|sun)(?:day)?|tomorrow|next|morgen|mittwoch"
                    + "|(?:mon|diens|donners|frei|sams|sonn)tag|\\d+(?:st|nd|rd|th)|\\d+[./]\\d+[./]"
                    + "|(?:jan|feb|mar|mär|apr|ma[iy]|ju[ln]|aug|sep|o[ck]t|nov|de[cz])\\w*)(?!\\p{L})");

    /** Matches the heading in a title such as "Holiday hours: closed". */
    static final Pattern HOURS_HEADING = compilePattern("^.*(?:hours|öffnungszeiten)\\s*+[:(–-]\\s*+"
            + "(?=(?:library |bibliothek )?(?:closed|geschlossen)(?: all day)?\\W*$)");

    /** Matches facilities, such as a café, that can close independently of the library. */
    static final Pattern FACILITY_WORDS =
            compilePattern("\\b(?:caf[eé]\\w*|mensa|canteen|rooms?|floor|desk|lift|elevator|entrance"
                    + "|offices?|road|parking|schools?|registration|applications?|\\w*raum|\\w*saal|etage|aufzug"
                    + "|eingang|theke|schulen?|stacks)\\b");

    static final Pattern REGIONAL_WORDS = compilePattern(
            "\\bregional(?:er)?\\b|\\b(?:state|local|provincial) holiday|\\b(?:only|nur) in\\b|\\bonly\\W*$"
                    + "|nicht bundesweit|(?-i:\\b\\p{Lu}{2}, ?\\p{Lu}{2}\\b)");

    /** Matches the region in a description such as "Public holiday in Bavaria". */
    static final Pattern REGION =
            compilePattern("^(?:public |gesetzlicher )?(?:holiday|feiertag) in:? (?:the )?([^\\n.]+)");

    /** Matches a description that begins with a list of names, such as "Bavaria, Saxony. The day of …". */
    static final Pattern REGION_LIST = compilePattern("^(?!(?:\\w+ )?(?:holiday|feiertag))"
            + "(?-i:(?:\\p{Lu}[^\\s.,]*+,? (?:and )?)*+\\p{Lu}[^\\s.,]{3,}+)\\. \\S");

    /** Matches a location that is a building or a street address. */
    static final Pattern ADDRESS =
            compilePattern("(?<![-\\d])\\d|library|biblio|\\b(?:street|road|avenue)\\b|stra(?:ß|ss)e");

    /** Matches a remark in brackets, or after a dash. */
    static final Pattern REMARK = compilePattern("(?:[(（\\[【]|\\s[-–]\\s)([^()（）\\[\\]【】]*+)[)）\\]】]?");

    /** Matches the remarks that don't limit a holiday to a region. */
    static final Pattern NON_REGIONAL_REMARK = compilePattern(
            "(?:day off|observed|substitute|in lieu|(?:public|bank|national|federal) holiday|holiday|day|tag"
                    + "|gesetzlicher|feiertag|bundesweit|nationwide|first|second|\\d(?:st|nd)|[第天休假期\\W\\d])*+");

    /**
     * Matches the names of countries. Omits names such as Georgia and Puerto Rico, which calendars also use for regions
     * of the United States.
     */
    static final Pattern COUNTRIES = compilePattern(Stream.of(Locale.getISOCountries())
            .filter(code -> !Set.of("GE", "PR", "GU", "VI", "AS", "MP").contains(code))
            .map(code -> Pattern.quote(Locale.of("", code).getDisplayCountry(Locale.ENGLISH)))
            .collect(Collectors.joining("|", "", "|Deutschland|Österreich")));

    /** Matches text saying that a day is not a holiday, or that the holiday is uncertain. */
    static final Pattern NOT_A_HOLIDAY_WORDS =
            compilePattern("\\b(?:not|no|non|kein|nicht)[ -](?:\\w+ ){0,2}(?:holiday|feiertag)"
                    + "|\\b(?:optional|restricted) holiday|非法定");

    /** Matches the descriptions and categories that calendars give to public holidays. */
    static final Pattern HOLIDAY_DESCRIPTION = compilePattern(
            "^(?:public|bank|national|federal|gesetzlicher|statutory|legal)?\\s*(?:holidays?|feiertage?)\\b"
                    + "|法定节假日|公共假[日期]");

    private static final String EXCLUDE_OTHER_CALENDARS =
            "^(?!.*(?:school|schul|ferien|observance|academic|event|term)).*";

    /** Matches the names of calendars that list only public holidays. */
    static final Pattern HOLIDAY_CALENDAR = compilePattern(EXCLUDE_OTHER_CALENDARS + "(?:holiday|feiertag"
            + "|fériés|festivos|feriados|festività|feestdagen|święta|helgdagar|节假日|假期|祝日|공휴일)");

    static final Pattern CLOSURE_CALENDAR = compilePattern(EXCLUDE_OTHER_CALENDARS + "(?:closure|schließ)");

    /** Matches titles of days on which the library is open, although a holiday or closure calendar lists them. */
    static final Pattern OPEN_DAY_TITLES =
            compilePattern("\\b(?:hours|re-?open\\w*|wiedereröffnung|staff meetings?)\\b");

    /** The names of common public holidays. */
    static final String HOLIDAY_NAMES =
            "^holiday|(?:bank|public|national|federal) holiday|good friday|(?:easter|whit) (?:sun|mon)day"
                    + "|(?:new year(?:['’]?s)?|christmas|easter|thanksgiving|ascension|juneteenth)(?: day)?|pentecost"
                    + "|(?:may|labou?r|boxing|independence|national|republic|constitution|liberation|unity|memorial"
                    + "|columbus|victoria|canada|australia|anzac|waitangi|bastille|marine|king,?(?: jr\\.?)?|mlk"
                    + "|(?:veteran|president|worker|founder|people|saint|stephen)['’]?s['’]?) day"
                    + "|(?:king|queen|emperor|washington)['’]s birthday|(?:spring|dragon boat|mid-autumn) festival"
                    + "|neujahr(?:stag)?|karfreitag|(?:oster|pfingst)(?:sonn|mon)tag|ostern|pfingsten"
                    + "|(?<!mariä )himmelfahrt|tag der (?:arbeit|deutschen einheit)|(?:1\\.|erster) mai"
                    + "|weihnacht(?:en|stag)|\\w*feiertag|stephanstag|jour de l.an|pâques|pentecôte"
                    + "|assomption|toussaint|noël|fête (?:du travail|nationale)|año nuevo|viernes santo|navidad";

    static final String CHINESE_HOLIDAY_NAMES = "元旦|除夕|春节|清明节?|劳动节|端午节?|中秋节?|国庆节?";

    /** Matches the titles of common public holidays. */
    static final Pattern HOLIDAY_TITLES = compilePattern(
            "(?:\\b(?:" + HOLIDAY_NAMES + ")|" + CHINESE_HOLIDAY_NAMES + ")(?:[\\s\\d]|observed|假期)*+(?:$|[,/])");

    /**
     * Matches descriptions of observances. The word "Google" matches too, because Google Calendar mentions its own name
     * in these descriptions in every language.
     */
    static final Pattern OBSERVANCE_DESCRIPTION =
            compilePattern("^(?:observance|gedenktag|season)\\b|d.observance|to hide observances|节气|纪念日"
                    + "|google(?!\\.\\w|\\W(?:meet|hangout|chat|map|doc|drive|form|sheet|slide|classroom))");

    static final Pattern OBSERVANCE_TITLES = compilePattern(
            "valentine|(?:mother|father|parent|grandparent|teacher|women|children|april fool)(?:s|'s|’s|s'"
                    + "|s’) day|halloween|^world .* day|^international (?!workers|labou?r).* day|groundhog|earth day"
                    + "|cinco de mayo|fête des (?:mères|pères)|día de(?: la madre|l padre)|妇女节|青年节|儿童节"
                    + "|tax day|flag day|daylight saving|clocks? (?:go|change)|(?:first|1st) day of (?:spring|summer"
                    + "|autumn|fall|winter)|solstice|equinox|muttertag|^vatertag$|valentinstag|nikolaus|volkstrauertag"
                    + "|totensonntag|advent\\b|zeitumstellung|sommerzeit|winterzeit|(?:frühlings|sommer|herbst"
                    + "|winter)(?:anfang|beginn)|情人节|母亲节|父亲节|教师节|植树节|愚人节|万圣节|平安夜"
                    + "|元宵节|七夕|重阳节|腊八|小年|小寒|大寒|立春|雨水|惊蛰|春分|谷雨|立夏"
                    + "|小满|芒种|夏至|小暑|大暑|立秋|处暑|白露|秋分|寒露|霜降|立冬|小雪|大雪|冬至");

    static final Pattern ACADEMIC_EVENT_WORDS = compilePattern(
            "\\b(?:begins?|\\w*beginn|starts?|ends|deadline|\\w*frist|registration|rückmelde\\w*|rückmeldung"
                    + "|exams?|prüfungen|klausur\\w*|vorlesungs\\w+|lectures?|classes|semester\\w*|orientation"
                    + "|commencement|graduation|break|recess|vacation|\\w*ferien|school holidays?"
                    + "|(?:easter|christmas|spring|summer|autumn|winter) holidays|(?:study|reading"
                    + "|careers?|visit|sports|training|info\\w*|move-in|welcome|last|first) day)\\b|注册|报到|开学|考试|选课");

    private HolidayWords() {}

    static Pattern compilePattern(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);
    }
}
