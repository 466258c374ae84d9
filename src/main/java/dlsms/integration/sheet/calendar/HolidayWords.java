package dlsms.integration.sheet.calendar;

import java.util.regex.Pattern;

/** The words by which {@link HolidayGuess} recognises the kinds of events. Staff correct what these miss. */
final class HolidayWords {

    static final Pattern WORKDAY = compile("[(（\\[【]\\s*班\\s*[)）\\]】]|补班|補班|^(?!.*(?:放假|休息)).*(?:上班|工作日)"
            + "|make-?up (?:work|class)|(?<!non-)\\bwork(?:ing)?[ -]?days?\\b|\\barbeitstag\\b");

    static final Pattern CALLED_OFF = compile("^(?:cancel?led|abgesagt|entfällt|已取消)|closure (?:cancel?led|postponed)");

    static final Pattern IS_CLOSED =
            compile("\\b(?:closed|geschlossen|fermée?s?|cerrad[oa]s?)\\b|[闭休]馆|[(（\\[【]\\s*休\\s*[)）\\]】]");

    static final Pattern CLOSURE =
            compile(IS_CLOSED + "|\\b(?:closures?|shutdown|betriebs(?:ferien|ruhe)|fermeture|cierre"
                    + "|\\w*schlie(?:ß|ss)(?:tage?|ung|zeit))\\b|放假");

    /** Matches the parts of a closure's title that are about other days: its reopening, or a heading "Hours:". */
    static final Pattern OTHER_DAYS =
            compile("(?:(?<=[,;(–.:-])[^,;(–.:-]*)?\\b(?:re-?open\\w*|resum\\w+|again|wieder)\\b"
                    + "(?! (?:at )?(?:noon|[\\d:]+ ?(?:am|pm)?)\\W*$).*|^.*(?:hours|öffnungszeiten)(?= ?[:(–-])");

    static final Pattern OTHER_HOURS =
            compile("\\b(?:hours|\\w*öffnungszeit\\w*|(?:not|nicht|no|keine) (?:clos|g?e?schl)\\w+|re-?open\\w*"
                    + "|wiedereröffnung|library (?:\\w+ )?opens?|offen|geöffnet|ouverte?|abiert[oa]|opens?(?! (?!from"
                    + "|until|a[st]\\b|all|late|today)\\p{L})|(?:half|1/2)[ -]day|halbtag\\w*|early clos\\w+"
                    + "|clos\\w+ (?:early|am|pm))\\b|半天|提前闭馆|不闭馆|不放假|(?<!不)(?:开放(?!日)|开馆)");

    static final Pattern TIME_OF_DAY =
            compile("\\b(?:afternoon|morning|noon|(?:vor|nach)mittags?|\\d\\d?:\\d\\d|\\d\\d?\\s?(?:am|pm|uhr))\\b"
                    + "| 1?\\d-\\d\\d?$|\\b(?:at|from|until|ab|bis) \\d\\d?(?:\\.|\\.\\d\\d)?(?= geschl|$)|[上下]午");

    /** Matches things that can close independently of the library. */
    static final Pattern FACILITY =
            compile("\\b(?:caf[eé]\\w*|mensa|canteen|rooms?|floor|desk|lift|elevator|entrance|offices?|stacks|road"
                    + "|parking|schools?|catalog\\w*|\\w*(?:raum|saal|garage)|etage|aufzug|eingang|theke|schulen?)\\b");

    private static final String PUBLIC = "(?:public|bank|national|federal|gesetzlicher|statutory|legal)";

    /** Matches a label that can only mean a public holiday, unlike "Holidays". */
    static final Pattern PUBLIC_LABEL = compile("^" + PUBLIC + "\\s*(?:holidays?|feiertage?)\\b|法定节假日|公共假[日期]");

    /** Matches a label such as "public", which means a public holiday only in a calendar that has no activities. */
    static final Pattern SHORT_PUBLIC_LABEL = compile("^" + PUBLIC + "$");

    /** Matches the label of any kind of holiday, or of a closure. */
    static final Pattern HOLIDAY_LABEL =
            compile(PUBLIC_LABEL + "|^(?:holidays?|feiertage?)\\b|^(?:library )?clos(?:ed|ures?)$");

    static final Pattern OBSERVANCE_LABEL =
            compile("^(?!.*holiday)(?<kind>(?:\\S+ ){1,2})?(?:observances?|gedenktag)\\b(?! of)"
                    + "|d['’]observance|^season\\b|节气|纪念日");

    /** Google Calendar mentions its own name in the description of each observance, in every language. */
    static final Pattern GOOGLE_OBSERVANCE =
            compile("google(?!\\.\\w|\\W(?:meet|hangout|chat|map|doc|drive|form|sheet|slide|classroom))");

    static final Pattern NOT_A_HOLIDAY = compile("\\b(?:not|no|non|kein|nicht)[ -](?:\\w+ ){0,2}(?:holiday|feiertag"
            + "|arbeitsfrei)|\\b(?:optional|restricted) holiday|非法定|open as (?:usual|normal)|" + GOOGLE_OBSERVANCE);

    static final Pattern REGIONAL =
            compile("\\bregional(?:er)?\\b|\\b(?:state|local|provincial) (?:(?:bank |public )?holiday|observance\\b)"
                    + "|\\b(?:only|nur) i[nm] (?!(?:\\w+ )?(?:year|jahr))|\\bonly\\W*$|nicht bundesweit"
                    + "|(?-i:\\b\\p{Lu}{2}, ?\\p{Lu}{2}\\b)");

    /** Matches where calendars name a region: "Epiphany (Bavaria)", "Flag Day - Texas", "Public holiday in Bavaria". */
    static final Pattern REMARK =
            compile("(?:[(\\[]|\\bday [-–] |^(?:public |gesetzlicher )?(?:holiday|feiertag) in:? )([^()\\[\\]]*)");

    /** Matches a list of names, such as "Bavaria, Saxony", that is not an address. */
    static final Pattern PLACE_LIST =
            compile("^(?=.*,)(?!.*(?:holiday|librar|bibliot|street|road|avenue|stra(?:ß|ss)e))"
                    + "(?-i:(?:\\p{Lu}[^\\s\\d,]*+,? ?(?:[au]nd )?)++)$");

    static final Pattern HOLIDAY_CALENDAR = compile("holiday|feiertag|fériés|festivos|feriados|festività|feestdagen"
            + "|święta|helgdagar|节假日|假期|祝日|공휴일|clos(?:ure|ed|ing)|schließ");

    static final Pattern MIXED_CALENDAR =
            compile("^(?!.*(?:library clos|bibliothek.*schließ)).*(?:\\b(?:school|schul|ferien|terms?\\b|road)"
                    + "|observance|academic|event)");

    static final Pattern HOLIDAY_NAME = compile("\\b(?:^holiday|(?:bank|public|national|federal) holiday|good friday"
            + "|(?:easter|whit) (?:sun|mon)day|new year(?:['’]?s)?|christmas|easter|thanksgiving|ascension|juneteenth"
            + "|pentecost|(?:may|labou?r|boxing|independence|national|republic|constitution|liberation|unity|memorial"
            + "|columbus|victoria|canada|australia|anzac|waitangi|bastille|marine|king,?(?: jr\\.?)?|mlk"
            + "|(?:veteran|president|worker|founder|people|saint|stephen)['’]?s['’]?) day"
            + "|(?:king|queen|emperor|washington)['’]s birthday|(?:spring|dragon boat|mid-autumn) festival"
            + "|neujahr(?:stag)?|karfreitag|(?:oster|pfingst)(?:sonn|mon)tag|ostern|pfingsten|(?<!mariä )himmelfahrt"
            + "|tag der (?:arbeit|deutschen einheit)|(?:1\\.|erster) mai|weihnacht(?:en|stag)|\\w*feiertag|stephanstag"
            + "|jour de l.an|pâques|pentecôte|assomption|toussaint|noël|fête (?:du travail|nationale)|año nuevo"
            + "|viernes santo|navidad|invent(?:ory|ur|aire)|stocktak(?:e|ing))\\b(?!['’]| eve| in (?!lieu))"
            + "|元旦|除夕|春节|清明节?|劳动节|端午节?|中秋节?|国庆节?");

    static final Pattern OBSERVANCE_NAME =
            compile("valentine|(?:mother|father|parent|grandparent|teacher|women|children|april fool)(?:s|'s|’s|s'"
                    + "|s’) day|halloween|^world .* day|^international (?!workers|labou?r).* day|groundhog|earth day"
                    + "|cinco de mayo|fête des (?:mères|pères)|día de(?: la madre|l padre)|妇女节|青年节|儿童节"
                    + "|tax day|flag day|daylight saving|clocks? (?:go|change)|(?:first|1st) day of (?:spring|summer"
                    + "|autumn|fall|winter)|solstice|equinox|muttertag|^vatertag$|valentinstag|nikolaus|volkstrauertag"
                    + "|totensonntag|advent\\b|zeitumstellung|sommerzeit|winterzeit|(?:frühlings|sommer|herbst"
                    + "|winter)(?:anfang|beginn)|情人节|母亲节|父亲节|教师节|植树节|愚人节|万圣节|平安夜"
                    + "|元宵节|七夕|重阳节|腊八|小年|小寒|大寒|立春|雨水|惊蛰|春分|谷雨|立夏"
                    + "|小满|芒种|夏至|小暑|大暑|立秋|处暑|白露|秋分|寒露|霜降|立冬|小雪|大雪|冬至");

    static final Pattern TERM_DATE = compile("\\b(?:begins?|\\w*beginn|starts?|ends|deadline|\\w*frist|registration"
            + "|rückmeld\\w+|exams?|prüfungen|klausur\\w*|vorlesungs\\w+|lectures?|classes|semester\\w*|orientation"
            + "|commencement|graduation|(?<!christmas |winter )(?:break|recess|vacation)|(?!weihnachts)\\w*ferien"
            + "|(?:school|easter|spring|summer|autumn) holidays"
            + "|(?:study|reading|careers?|visit|sports|info\\w*|move-in|welcome|last|first) day)\\b|注册|报到|开学|考试|选课");

    static final Pattern ACTIVITY =
            compile("\\b(?:events?|open|offenen|party|sale|fair(?! day)|tours?|workshops?|meetings?|film"
                    + "|concert|exhibition|\\w*(?:führung|ausstellung|vortrag|markt))\\b|开放日");

    private HolidayWords() {}

    static Pattern compile(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);
    }
}
