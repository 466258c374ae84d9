package dlsms.integration.sheet.calendar;

import static dlsms.integration.sheet.calendar.HolidayWords.compile;

import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the words of an event's title that may name another place, by removing those that are known not to. */
final class ClosureTitles {

    private static final Pattern CLAUSE_END = compile("[,;:(\\[（【，：|]| [-–—] ");

    /** Matches the part of a clause that says what is closed and to whom, or which library is meant. */
    private static final Pattern SUBJECT = compile("^.*(?:(?:" + HolidayWords.IS_CLOSED + ")(?:(?: to | next |\\?).*)?"
            + "|(?:librar|bibliot)\\w*(?: (?:of|de|für) .*)?|馆)");

    /** Matches a phrase that says why or when, such as "due to flooding". It ends before the name of a library. */
    private static final Pattern REASON = compile("(?:\\b(?:for|due to|because|in observance|on|over|from|until|between"
            + "|wegen|aufgrund|am|ab|vo[mn]|bis|über|zwischen|pour|por)\\b|因).*?(?= \\w+ librar| \\w*bibliot|$)"
            + "|\\b(?:\\w+ day|day (?:after|before))\\b");

    /** Matches a library's own reasons to close. A remark after one of them names no region. */
    private static final Pattern WORKS =
            compile("\\b(?:invent(?:ory|ur|aire)|stocktak\\w+|staff (?:training|development)"
                    + "|maintenance|renovations?|refurbishment|cleaning|umbau|umzug|betriebsausflug)\\b");

    private static final Pattern NEUTRAL_WORDS = compile(HolidayWords.HOLIDAY_NAME + "|" + HolidayWords.CLOSURE + "|"
            + WORKS + "|\\b(?:librar(?:y|ies)|(?:universitäts|hochschul)?bibliothek(?:en)?|bibliothèques?"
            + "|bibliotecas?|ub|bu|we|universi\\w+|campus(?! " + HolidayWords.HOLIDAY_NAME + ")"
            + "|buildings?|branch(?:es)?|locations|standorte|the"
            + "|all|both|our|whole|entire|is|are|will|be|remains?|in|of|to|and|die|der|alle|gesamte|ist|sind"
            + "|bleib(?:t|en)|an|und|de|la?|exceptionnelle|(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?"
            + "|sun|to)(?:day)?|day|\\w*tag|mittwoch|heute|ganztägig|(?:jan|feb|m[aä]r|apr|ma[iy]|ju[nl]|aug"
            + "|sep|o[ck]t|nov|de[cz])(?:\\w*ber|r?uary?|ch|il|ust|[eiytz])?|(?<!library )\\d+(?:st|nd|rd|th"
            + "|am|pm)?|(?:first|second)(?= christmas| easter)|erster|zweiter|early|late|spring|summer|autumn|fall"
            + "|winter|annual|break|recess"
            + "|holidays?|weekend|(?:new year.?s|christmas) eve|heiligabend|silvester|fronleichnam"
            + "|allerheiligen|observed|observance|substitute|lieu|off|gesetzlicher|bundesweit|nation(?:al"
            + "|wide)|international|indigenous|martin luther|dr|st|christi|lundi|jeudi|jour|día|after"
            + "|jahreswechsel)\\b|图书馆|全馆|[寒暑]假|假期|期间|通知|调休|上班|休|[第共]?[\\d一两三五七]+[年月日天]");

    /** The names of countries, except those that calendars also use for regions of the United States. */
    private static final Set<String> COUNTRIES = Stream.of(Locale.getISOCountries())
            .filter(code -> !Set.of("GE", "PR", "GU", "VI", "AS", "MP").contains(code))
            .map(code -> Locale.of("", code))
            .flatMap(country -> Stream.of(Locale.ENGLISH, Locale.GERMAN).map(country::getDisplayCountry))
            .map(ClosureTitles::unknownWords)
            .collect(Collectors.toUnmodifiableSet());

    /** Matches a letter that English, German, French, Spanish and Chinese don't have. */
    private static final Pattern LETTER_OF_UNKNOWN_LANGUAGE = Pattern.compile("[\\p{L}&&[^\\x00-\\xffœŒ\\p{IsHan}]]");

    private final Pattern branch;
    private final Set<String> otherBranches;

    ClosureTitles(HolidayFile.Window window) {
        // Chinese has no spaces between words.
        String letter = "[\\w&&\\P{IsHan}]";
        String name = window.branchNames().isEmpty()
                ? "(?!)"
                : window.branchNames().stream()
                        .sorted(Comparator.comparing(String::length).reversed())
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|", "(?:", ")"));
        this.branch = compile("(?<!" + letter + ")(?:\\w+bibliothek )?" + name + "(?!" + letter + ")");
        this.otherBranches = window.otherBranches().stream()
                .map(other -> unknownWords(other.toLowerCase(Locale.ROOT)))
                .filter(words -> !words.isEmpty())
                .collect(Collectors.toSet());
    }

    /** Returns whether the title names a facility or another library, or says that something unknown is closed. */
    boolean namesOtherPlace(String title) {
        String text = branch.matcher(title).replaceAll(" library ");
        return HolidayWords.FACILITY.matcher(text).find()
                || CLAUSE_END.splitAsStream(text).anyMatch(this::isAboutOtherPlace);
    }

    private boolean isAboutOtherPlace(String clause) {
        var subject = SUBJECT.matcher(clause);
        return subject.find() && !unknownWords(withoutReason(subject.group())).isEmpty()
                || otherBranches.contains(unknownWords(clause.toLowerCase(Locale.ROOT)));
    }

    /** Returns whether a clause of the title has a word for a closure, and says no more than when and why. */
    boolean isPlainClosure(String title) {
        return CLAUSE_END
                .splitAsStream(title)
                .anyMatch(clause -> HolidayWords.CLOSURE.matcher(clause).find() && isPlain(withoutReason(clause)));
    }

    /** Returns whether the title is a holiday or an inventory, unlike "Library Christmas" or "Christmas break". */
    boolean isHoliday(String title) {
        // A break that is named after a holiday counts as a school break.
        var name = HolidayWords.HOLIDAY_NAME.matcher(title);
        return name.find()
                && !HolidayWords.TERM_DATE.matcher(name.replaceAll("school")).find()
                && isPlain(title)
                && CLAUSE_END
                        .splitAsStream(branch.matcher(title).replaceAll(" "))
                        .filter(SUBJECT.asPredicate().and(HolidayWords.HOLIDAY_NAME.asPredicate()))
                        .allMatch(WORKS.asPredicate());
    }

    /** Returns whether the title is no more than one of a library's own reasons to close, such as "Inventory". */
    boolean isWorks(String title) {
        return WORKS.matcher(title).find() && isPlain(title);
    }

    /** Returns whether the text has only neutral words. */
    boolean isPlain(String text) {
        String words = unknownWords(branch.matcher(text).replaceAll(" "));
        return words.isEmpty() || COUNTRIES.contains(words);
    }

    /**
     * There is no list of all regions, so any unknown name in a remark is taken for one, unless it is a country. That
     * works only in the languages whose other words are known.
     */
    boolean namesRegion(String text) {
        return !WORKS.matcher(text).find()
                && !LETTER_OF_UNKNOWN_LANGUAGE.matcher(text).find()
                && HolidayWords.REMARK
                        .matcher(branch.matcher(text).replaceAll(" "))
                        .results()
                        .map(remark -> remark.group(1))
                        .map(remark ->
                                remark.length() == 2 ? remark : unknownWords(withoutReason(remark))) // "ON" is Ontario
                        .anyMatch(
                                words -> words.chars().anyMatch(Character::isUpperCase) && !COUNTRIES.contains(words));
    }

    private static String withoutReason(String text) {
        return REASON.matcher(text).replaceAll(" ");
    }

    private static String unknownWords(String text) {
        return NEUTRAL_WORDS
                .matcher(text)
                .replaceAll(" ")
                .replaceAll("(?U)[^\\w?]+", " ")
                .strip();
    }
}
