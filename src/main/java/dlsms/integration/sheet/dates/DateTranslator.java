package dlsms.integration.sheet.dates;

import com.ibm.icu.text.DateFormat;
import com.ibm.icu.text.DateFormatSymbols;
import com.ibm.icu.text.SimpleDateFormat;
import com.ibm.icu.util.ULocale;
import dlsms.integration.sheet.text.CellText;
import java.text.Normalizer;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates dates and weekdays from the languages that ICU knows. All words of a date must be from one language: a
 * month, a weekday, and words such as "de" or "à" from its date formats. ICU's own parser would need to be told the
 * language and the format.
 */
final class DateTranslator {

    private static final int DATE_CHARS_MAX = 100;
    private static final int YEAR_DIGITS = 4;

    private static final Pattern NUMBER = Pattern.compile("\\p{Nd}+");
    private static final Pattern NON_LETTER = Pattern.compile("[^\\p{L}\\p{M}]");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}.-]{3,30}");

    /** Matches Excel's form with a short year, such as 03-nov.-26. */
    private static final Pattern SHORT_YEAR_DATE = Pattern.compile("[0-9]{1,2}-[^0-9]+-[0-9]{2}");

    /** Matches the literal text in an ICU date pattern: in quotes, or without ASCII letters. */
    private static final Pattern LITERAL = Pattern.compile("'[^']*'|[^'A-Za-z]+");

    private DateTranslator() {}

    /** Loads the languages when they are first needed, because that takes a moment. */
    private static final class VocabularyHolder {
        static final List<Vocabulary> LANGUAGES = Stream.of(ULocale.getAvailableLocales())
                .filter(locale -> locale.getCountry().isEmpty())
                .map(Vocabulary::of)
                .distinct()
                .toList();
    }

    /**
     * The words that a language uses in dates, normalized by {@link #lettersOnly}. The values of {@code amPmMarkers}
     * are "am" and "pm".
     */
    private record Vocabulary(
            Map<String, Month> months,
            Map<String, DayOfWeek> weekdays,
            Map<String, String> amPmMarkers,
            Set<String> fillerWords) {

        static Vocabulary of(ULocale baseLocale) {
            ULocale locale = baseLocale.setKeywordValue("calendar", "gregorian");
            var symbols = new DateFormatSymbols(locale);
            var language = new Vocabulary(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());
            for (int context : List.of(DateFormatSymbols.FORMAT, DateFormatSymbols.STANDALONE)) {
                for (int width : List.of(DateFormatSymbols.WIDE, DateFormatSymbols.ABBREVIATED)) {
                    language.add(symbols.getMonths(context, width), symbols.getWeekdays(context, width));
                }
            }
            for (int style : List.of(DateFormat.FULL, DateFormat.LONG, DateFormat.MEDIUM)) {
                if (DateFormat.getDateTimeInstance(style, DateFormat.SHORT, locale)
                        instanceof SimpleDateFormat format) {
                    LITERAL.matcher(format.toPattern())
                            .results()
                            .forEach(text -> language.fillerWords.add(lettersOnly(text.group())));
                }
            }
            language.fillerWords.add(lettersOnly(symbols.getEras()[1]));
            language.amPmMarkers.put(lettersOnly(symbols.getAmPmStrings()[0]), "am");
            language.amPmMarkers.put(lettersOnly(symbols.getAmPmStrings()[1]), "pm");
            language.fillerWords.removeAll(language.amPmMarkers.keySet()); // in Arabic, the era looks like pm
            language.fillerWords.remove("");
            language.weekdays.remove("");
            return language;
        }

        /** @param weekdayNames the names from index 1, starting with Sunday */
        private void add(String[] monthNames, String[] weekdayNames) {
            for (Month month : Month.values()) {
                String name = monthNames[month.ordinal()];
                if (NUMBER.matcher(name).find()) { // such as 11月
                    fillerWords.add(lettersOnly(name));
                } else {
                    months.put(lettersOnly(name), month);
                }
            }
            for (DayOfWeek day : DayOfWeek.values()) {
                weekdays.put(lettersOnly(weekdayNames[day.plus(1).getValue()]), day);
            }
        }

        /**
         * Returns the English names of the weekdays that the letters can stand for. The result includes an empty string
         * if the letters consist only of filler words, such as "de".
         */
        Stream<String> findWeekdays(String letters) {
            return Stream.concat(
                    weekdays.entrySet().stream()
                            .filter(day ->
                                    removeEachOccurrence(day.getKey(), letters).anyMatch(this::isOnlyFillerWords))
                            .map(day -> day.getValue() + " "),
                    isOnlyFillerWords(letters) ? Stream.of("") : Stream.empty());
        }

        private boolean isOnlyFillerWords(String letters) {
            boolean[] isReached = new boolean[letters.length() + 1];
            isReached[0] = true;
            for (int index = 0; index < letters.length(); index++) {
                for (String filler : isReached[index] ? fillerWords : Set.<String>of()) {
                    if (letters.startsWith(filler, index)) {
                        isReached[index + filler.length()] = true;
                    }
                }
            }
            return isReached[letters.length()];
        }
    }

    /** Returns all English translations of a date that includes a year. The dates are not validated. */
    static List<String> translateToEnglish(String text) {
        String letters = text.length() > DATE_CHARS_MAX ? "" : lettersOnly(text);
        List<MatchResult> matches =
                letters.isEmpty() ? List.of() : NUMBER.matcher(text).results().toList();
        List<String> numbers =
                matches.stream().map(each -> toAsciiDigits(each.group())).toList();
        if (numbers.stream().noneMatch(number -> number.length() == YEAR_DIGITS)
                && !SHORT_YEAR_DATE.matcher(text).matches()) {
            return List.of();
        }
        return switch (numbers.size()) {
            case 2 ->
                translateWithMonthName(
                        letters, numbers.getFirst().length() == YEAR_DIGITS ? numbers.reversed() : numbers);
            case 3 -> {
                String numericPart = text.substring(
                        matches.getFirst().start(), matches.getLast().end());
                String date = numericPart.contains("/") || numericPart.contains("-")
                        ? numericPart
                        : String.join(".", numbers);
                yield collectFromAllLanguages(
                        language -> language.findWeekdays(letters).map(weekday -> weekday + date));
            }
            default -> List.of();
        };
    }

    private static List<String> translateWithMonthName(String letters, List<String> dayAndYear) {
        return collectFromAllLanguages(language -> language.months().entrySet().stream()
                .filter(month -> letters.contains(month.getKey()))
                .flatMap(month -> removeEachOccurrence(month.getKey(), letters)
                        .flatMap(language::findWeekdays)
                        .map(weekday -> weekday + dayAndYear.getFirst() + " " + month.getValue() + " "
                                + dayAndYear.getLast())));
    }

    /** Returns the weekday with this name, unless the name means different days in different languages. */
    static Optional<DayOfWeek> parseWeekday(String name) {
        return WORD.matcher(name).matches() ? findUniqueMeaning(name, Vocabulary::weekdays) : Optional.empty();
    }

    /** Translates a word to "am" or "pm", or returns empty if it doesn't clearly mean either. */
    static Optional<String> parseAmPm(String word) {
        return lettersOnly(word).isEmpty() || NUMBER.matcher(word).find()
                ? Optional.empty()
                : findUniqueMeaning(word, Vocabulary::amPmMarkers);
    }

    private static <T> Optional<T> findUniqueMeaning(String word, Function<Vocabulary, Map<String, T>> meanings) {
        String letters = lettersOnly(word);
        List<T> matches = collectFromAllLanguages(
                language -> Stream.ofNullable(meanings.apply(language).get(letters)));
        return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
    }

    private static <T> List<T> collectFromAllLanguages(Function<Vocabulary, Stream<T>> interpret) {
        return VocabularyHolder.LANGUAGES.stream().flatMap(interpret).distinct().toList();
    }

    /** Returns one copy of the text for each occurrence of the word, with that occurrence removed. */
    private static Stream<String> removeEachOccurrence(String word, String text) {
        List<String> remainders = new ArrayList<>();
        for (int index = text.indexOf(word);
                index >= 0 && index < text.length();
                index = text.indexOf(word, index + 1)) {
            remainders.add(text.substring(0, index) + text.substring(index + word.length()));
        }
        return remainders.stream();
    }

    private static String lettersOnly(String text) {
        return NON_LETTER
                .matcher(CellText.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    private static String toAsciiDigits(String digits) {
        return digits.codePoints()
                .mapToObj(digit -> Integer.toString(Character.getNumericValue(digit)))
                .collect(Collectors.joining());
    }
}
