package dlsms.core.model;

import dlsms.core.hours.ClockTime;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.value.TextRule;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.MonthDay;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The formats of text-valued rules. Lists are stored with ", " between items. */
public enum RuleTextFormat {
    TIMES("a list of periods such as 08:00-13:00, 13:00-18:00"),
    DAYS_OF_YEAR("a list of months with their days, such as 04-01, 10-01"),
    NUMBERS_OF_DAYS("a list of numbers from 1 to 366, such as 14, 30"),
    GROUPS("a list of groups, such as doctoral, staff"),
    NETWORKS("a list of networks, such as 192.0.2.0/24, 2001:db8:7::/48"),
    PRESENCE("none, network, code or desk"),
    QUESTION("one line of at most " + TextRule.ROOM_QUESTION.maxLength() + " characters");

    /** The maximum number of items in a list. */
    public static final int ITEMS_MAX = 100;

    private static final Pattern DAY_OF_YEAR = Pattern.compile("[0-9]{1,2}-[0-9]{1,2}");

    private static final String SEPARATOR = ", ";
    private static final int SUSPENSION_DAYS_MAX = 366;
    private static final int NETWORK_CHARS_MAX = 50;
    private static final Pattern INPUT_SEPARATOR = Pattern.compile("[,;\\n\u3001]");
    private static final Pattern DASH = Pattern.compile("[-\u2010-\u2015~]");

    private final String expectedFormat;

    RuleTextFormat(String expectedFormat) {
        this.expectedFormat = expectedFormat;
    }

    /** Describes a valid value, for use in error messages. */
    public String expectedFormat() {
        return expectedFormat;
    }

    public boolean isList() {
        return this != PRESENCE && this != QUESTION;
    }

    /** Normalizes user input for storage. Returns empty if the input is not in this format. */
    public Optional<String> clean(String input) {
        if (this == QUESTION) {
            return normalizeItem(input.strip());
        }
        List<Optional<String>> items = INPUT_SEPARATOR
                .splitAsStream(Normalizer.normalize(input, Normalizer.Form.NFKC))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .limit(ITEMS_MAX + 1)
                .map(this::normalizeItem)
                .toList();
        boolean hasValidSize = this == PRESENCE ? items.size() == 1 : items.size() <= ITEMS_MAX;
        if (!hasValidSize || items.stream().anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        Stream<String> normalizedItems = items.stream().flatMap(Optional::stream);
        boolean isSortable = this == TIMES || this == DAYS_OF_YEAR;
        return Optional.of((isSortable ? normalizedItems.distinct().sorted() : normalizedItems)
                .collect(Collectors.joining(SEPARATOR)));
    }

    private Optional<String> normalizeItem(String item) {
        String lowerCase = item.toLowerCase(Locale.ROOT);
        return switch (this) {
            case TIMES -> parseSpan(item).map(OpenSpan::toString);
            case DAYS_OF_YEAR -> parseDayOfYear(item).map(day -> day.toString().substring(2));
            case NUMBERS_OF_DAYS ->
                Optional.of(item)
                        .filter(text ->
                                text.matches("[1-9][0-9]{0,2}") && Integer.parseInt(text) <= SUSPENSION_DAYS_MAX);
            case GROUPS ->
                Optional.of(Groups.normalizeName(item))
                        .filter(group -> TextRule.GROUP.validateRequired(group).isEmpty());
            case NETWORKS ->
                Optional.of(lowerCase)
                        .filter(text -> text.length() <= NETWORK_CHARS_MAX && text.matches("[0-9a-f.:/]+"));
            case PRESENCE -> PresenceRequirement.of(lowerCase).map(PresenceRequirement::field);
            case QUESTION ->
                Optional.of(item)
                        .filter(text -> TextRule.ROOM_QUESTION.problem(text).isEmpty());
        };
    }

    /** Splits a stored list into its items. */
    public static List<String> splitItems(String stored) {
        return stored.isEmpty() ? List.of() : List.of(stored.split(SEPARATOR));
    }

    /** Returns whether a stored list contains the item. */
    public static boolean hasItem(String stored, String item) {
        return !item.isEmpty() && stored.contains(item) && splitItems(stored).contains(item);
    }

    /** Reads an item of {@link #TIMES}. An end that is not later than the start is on the next day. */
    public static Optional<OpenSpan> parseSpan(String item) {
        String[] times = DASH.split(item, -1);
        OptionalInt from = ClockTime.parseMinutes(times[0]);
        OptionalInt until = times.length == 2 ? ClockTime.parseMinutes(times[1]) : OptionalInt.empty();
        return from.isPresent()
                        && until.isPresent()
                        && from.getAsInt() < Duration.ofDays(1).toMinutes()
                ? Optional.of(OpenSpan.of(from.getAsInt(), until.getAsInt()))
                : Optional.empty();
    }

    /** Reads an item of {@link #DAYS_OF_YEAR}. */
    public static Optional<MonthDay> parseDayOfYear(String item) {
        if (!DAY_OF_YEAR.matcher(item).matches()) {
            return Optional.empty();
        }
        String[] parts = item.split("-");
        try {
            return Optional.of(MonthDay.of(Integer.parseInt(parts[0]), Integer.parseInt(parts[1])));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
