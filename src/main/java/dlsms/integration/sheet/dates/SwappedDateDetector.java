package dlsms.integration.sheet.dates;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects dates whose day and month were swapped by a spreadsheet. A spreadsheet that expects the day first converts
 * the US date 11/3/2026 to 11 March, but leaves 11/16/2026 as text. In such a table, all dates left as text have a day
 * above 12, and all converted dates have a day of 12 or less.
 *
 * <p>Also detects dates that may begin with a two-digit year. Not thread-safe.
 */
public final class SwappedDateDetector {

    /** Matches the date at the start of a cell: three parts, or a serial number. */
    private static final Pattern LEADING_DATE =
            Pattern.compile("(?:([0-9]{1,4}[-/.]\\w{1,3}[-/.][0-9]{1,4})|([0-9]{5})(?:[.,][0-9]+)?)(?=$|[ ,T])");

    /** Matches dates such as 11/3/2026, whose meaning depends on the spreadsheet's language. */
    private static final Pattern UNCONVERTED_DATE = Pattern.compile("[0-9]{1,2}[-/][0-9]{1,2}[-/][0-9]{2,4}");

    private static final Pattern SHORT_YEAR_DATE = Pattern.compile("[0-9]{2}/[0-9]{1,2}/[0-9]{2}");

    private static final int MONTHS_PER_YEAR = 12;
    private static final int YEARS_PER_CENTURY = 100;

    /**
     * The tolerance for dates that were corrected by hand. A table is reported as having swapped days and months even
     * if up to one in this many converted dates can't be the result of a swap.
     */
    private static final int DATES_PER_OUTLIER = 10;

    /** The maximum number of distinct dates that are examined. This covers more than fifty years. */
    private static final int DISTINCT_DATES_MAX = 20_000;

    private final Map<String, Integer> firstRowByDate = new LinkedHashMap<>();

    public void add(String cell, int row) {
        Matcher date = LEADING_DATE.matcher(cell);
        if (firstRowByDate.size() < DISTINCT_DATES_MAX && date.lookingAt()) {
            firstRowByDate.putIfAbsent(date.group(1) == null ? date.group(2) : date.group(1), row);
        }
    }

    /** Returns the refusal if day and month of some dates may have been swapped. */
    public Optional<String> findSwapError() {
        List<String> dateTexts = firstRowByDate.keySet().stream()
                .filter(UNCONVERTED_DATE.asMatchPredicate())
                .toList();
        if (DateCells.inferOrder(dateTexts) == DateCells.Order.UNKNOWN
                || dateTexts.stream().anyMatch(DateCells::isAmbiguous)) {
            return Optional.empty();
        }
        Set<Integer> years = dateTexts.stream()
                .flatMap(text -> DateCells.parseDate(text).stream())
                .map(date -> date.getYear() % YEARS_PER_CENTURY)
                .collect(Collectors.toSet());
        List<String> swappableDates = new ArrayList<>();
        int unswappableCount = 0;
        for (String cell : firstRowByDate.keySet()) {
            Optional<LocalDate> date =
                    UNCONVERTED_DATE.matcher(cell).matches() ? Optional.empty() : DateCells.parseDate(cell);
            if (date.isPresent() && date.get().getDayOfMonth() != date.get().getMonthValue()) {
                if (canBeSwapped(date.get(), years)) {
                    swappableDates.add(cell);
                } else {
                    unswappableCount += 1;
                }
            }
        }
        if (swappableDates.isEmpty()
                || unswappableCount * DATES_PER_OUTLIER > swappableDates.size() + unswappableCount) {
            return Optional.empty();
        }
        return Optional.of("a spreadsheet may have swapped day and month: " + describe(swappableDates.getFirst())
                + ", but " + describe(dateTexts.getFirst()) + ", which it could not convert. Import the original file"
                + " without saving it in a spreadsheet, or check the dates and write them all like 2026-12-24");
    }

    /**
     * Returns a warning if dates such as 26/11/03 may begin with the year. Years usually vary less than days, so this
     * is suspected if the first part has no more distinct values than the last part.
     */
    public String yearFirstWarning() {
        List<String> dateTexts = firstRowByDate.keySet().stream()
                .filter(SHORT_YEAR_DATE.asMatchPredicate())
                .toList();
        long distinctFirstParts =
                dateTexts.stream().map(text -> text.substring(0, 2)).distinct().count();
        long distinctLastParts = dateTexts.stream()
                .map(text -> text.substring(text.length() - 2))
                .distinct()
                .count();
        if (distinctFirstParts > distinctLastParts || DateCells.inferOrder(dateTexts) != DateCells.Order.DAY_FIRST) {
            return "";
        }
        return DateCells.parseDate(dateTexts.getFirst(), DateCells.Order.DAY_FIRST)
                .map(date -> ", with '" + dateTexts.getFirst() + "' read as " + date
                        + " (if the year comes first, write it with four digits)")
                .orElse("");
    }

    /**
     * Returns whether a spreadsheet could have produced this date by reading its parts in the wrong order. Besides day
     * and month, the year can be affected: a spreadsheet that expects the year first reads 11/3/26 as 26 March 2011.
     */
    private static boolean canBeSwapped(LocalDate date, Set<Integer> textYears) {
        return date.getDayOfMonth() <= MONTHS_PER_YEAR
                || textYears.contains(date.getDayOfMonth()) && !textYears.contains(date.getYear() % YEARS_PER_CENTURY);
    }

    private String describe(String date) {
        return "row " + firstRowByDate.get(date) + " has '" + date + "'";
    }
}
