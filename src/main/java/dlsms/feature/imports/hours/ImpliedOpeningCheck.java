package dlsms.feature.imports.hours;

import dlsms.feature.imports.table.CellReader;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.dates.OpeningHoursCells;
import dlsms.integration.sheet.dates.TimeCells;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects rows that have no opening times although another cell suggests that the place is open. */
final class ImpliedOpeningCheck {

    private static final Pattern TIME = pattern("[0-9][:.h点][0-9]|[0-9]\\s*(?:uhr|[ap]\\.?m)");

    /** Matches a time of day within a sentence, but not a date such as "24.12.". */
    private static final Pattern TIME_IN_TEXT = pattern("[0-9]:[0-9]{2}|[0-9]\\s*(?:uhr|[ap]\\.?m)\\b|[0-9]点");

    private static final Pattern OPEN_WORD = pattern("(?<!not |nicht )\\b(?:open|offen|geöffnet)\\b|(?<!不|未)(?:开放|开馆)");

    private static final Pattern OPEN_TITLE = pattern("open|offen|geöffnet|开放|开馆");
    private static final Pattern CLOSED_TITLE = pattern("clos|geschlossen|schließ|schliess|闭馆|休馆|关闭");

    private ImpliedOpeningCheck() {}

    private static Pattern pattern(String text) {
        return Pattern.compile(text, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE | Pattern.UNICODE_CHARACTER_CLASS);
    }

    /** Checks a row whose time cells are empty. Returns an error message, or empty if the row really means "closed". */
    static Optional<String> check(SheetFile.Line line) {
        String reason = line.cell(HoursColumns.REASON);
        Optional<String> suspectReason = Optional.of(reason)
                .filter(text -> OPEN_WORD.matcher(text).find()
                        || TIME_IN_TEXT.matcher(text).find());
        return Stream.concat(
                        suspectReason.stream(),
                        line.unknownCells().entrySet().stream()
                                .filter(other -> isTime(other.getValue()) || indicatesOpen(other))
                                .map(other -> other.getKey() + ": " + other.getValue()))
                .findFirst()
                .map(text -> "there is no time, but '" + text + "': write times of opening, or closed");
    }

    private static boolean isTime(String cell) {
        return TIME.matcher(cell).find()
                && (OpeningHoursCells.isOpeningTimes(cell)
                        || TimeCells.parseMinutes(cell).isPresent());
    }

    private static boolean indicatesOpen(Map.Entry<String, String> other) {
        Optional<Boolean> answer = CellReader.parseBoolean(other.getValue());
        return OPEN_WORD.matcher(other.getValue()).find()
                || answer.filter(yes -> (yes ? OPEN_TITLE : CLOSED_TITLE)
                                .matcher(other.getKey())
                                .find())
                        .isPresent();
    }
}
