package dlsms.integration.sheet.dates;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Names of weekdays and months in English, German and Chinese, with common abbreviations. {@link DateTranslator} has
 * the other languages.
 */
public final class DayNames {

    private static final Map<String, DayOfWeek> WEEKDAYS = indexByName(
            DayOfWeek.values(),
            "monday mon mo montag mondays montags 星期一 周一 週一 礼拜一 一",
            "tuesday tue tues tu di dienstag tuesdays dienstags 星期二 周二 週二 礼拜二 二",
            "wednesday wed weds we mi mittwoch wednesdays mittwochs 星期三 周三 週三 礼拜三 三",
            "thursday thu thur thurs th do donnerstag thursdays donnerstags 星期四 周四 週四 礼拜四 四",
            "friday fri fr freitag fridays freitags 星期五 周五 週五 礼拜五 五",
            "saturday sat sa samstag sonnabend saturdays samstags 星期六 周六 週六 礼拜六 六",
            "sunday sun su so sonntag sundays sonntags 星期日 星期天 周日 周天 週日 礼拜日 礼拜天 日");

    private static final Map<String, Month> MONTHS = indexByName(
            Month.values(),
            "january jan januar jänner jän",
            "february feb februar febr",
            "march mar märz mär mrz maerz",
            "april apr",
            "may mai",
            "june jun juni",
            "july jul juli",
            "august aug",
            "september sep sept",
            "october oct oktober okt",
            "november nov",
            "december dec dezember dez");

    /** A regular expression for the name of a month. */
    public static final String MONTH_REGEX = "(?:"
            + MONTHS.keySet().stream().sorted(DayNames::compareLongestFirst).collect(Collectors.joining("|")) + ")";

    /**
     * A regular expression for a weekday next to a date. Single characters are excluded, because they have other
     * meanings in a date.
     */
    private static final String WEEKDAY_REGEX = "(?:"
            + WEEKDAYS.keySet().stream()
                    .filter(name -> name.length() > 1)
                    .sorted(DayNames::compareLongestFirst)
                    .collect(Collectors.joining("|"))
            + ")";

    private static final Pattern ADJACENT_WEEKDAY = Pattern.compile(
            "^(" + WEEKDAY_REGEX + ")(?:[.,]\\s*|\\s+|(?=[0-9]))(?=.*[0-9])|(?<=[0-9日])[\\s,]*[(（]?\\s*("
                    + WEEKDAY_REGEX + ")\\.?\\s*[)）]?$",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

    private DayNames() {}

    /** A date string split into the date itself and its weekday, if any. */
    record DateAndWeekday(String date, Optional<DayOfWeek> weekday) {}

    private static int compareLongestFirst(String one, String other) {
        return other.length() - one.length();
    }

    private static <T> Map<String, T> indexByName(T[] values, String... names) {
        var found = new TreeMap<String, T>();
        for (int index = 0; index < values.length; index++) {
            for (String name : List.of(names[index].split(" "))) {
                found.put(name, values[index]);
            }
        }
        return found;
    }

    /** Parses the name of a weekday. Returns empty if the name is unknown. */
    static Optional<DayOfWeek> parseWeekday(String text) {
        return Optional.ofNullable(WEEKDAYS.get(normalizeName(text)))
                .or(() -> DateTranslator.parseWeekday(text.strip()));
    }

    /** Parses the name of a month. Returns empty if the name is unknown. */
    static Optional<Month> parseMonth(String text) {
        return Optional.ofNullable(MONTHS.get(normalizeName(text)));
    }

    private static String normalizeName(String text) {
        return text.strip().replaceAll("\\.$", "").toLowerCase(Locale.ROOT);
    }

    /** Splits off a weekday that precedes or follows a date. */
    static DateAndWeekday splitWeekday(String text) {
        var found = ADJACENT_WEEKDAY.matcher(text);
        if (!found.find()) {
            return new DateAndWeekday(text, Optional.empty());
        }
        String name = found.group(1) == null ? found.group(2) : found.group(1);
        return new DateAndWeekday(
                (text.substring(0, found.start()) + text.substring(found.end())).strip(), parseWeekday(name));
    }
}
