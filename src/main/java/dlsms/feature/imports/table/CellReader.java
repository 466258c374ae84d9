package dlsms.feature.imports.table;

import dlsms.core.model.OpeningHours;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Excerpt;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.ExtraCellDetector;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.text.ErrorValues;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads the cells of a table and collects their problems. Not thread-safe. */
public final class CellReader {

    private static final Set<String> YES_WORDS = Set.of(
            "yes",
            "y",
            "true",
            "t",
            "1",
            "x",
            "on",
            "ja",
            "j",
            "wahr",
            "w",
            "an",
            "是",
            "有",
            "真",
            "对",
            "√",
            "✓",
            "✔",
            "☑",
            "oui",
            "vrai",
            "sí",
            "sì",
            "si",
            "verdadero",
            "vero",
            "sim",
            "verdadeiro",
            "waar");

    private static final Set<String> NO_WORDS = Set.of(
            "no", "n", "false", "f", "0", "off", "none", "nein", "falsch", "aus", "否", "无", "没有", "假", "错", "×", "✗",
            "✘", "☐", "-", "–", "—", "non", "faux", "falso", "não", "nee", "onwaar");

    /** Matches the zero that a lookup formula returns for an empty cell. */
    private static final Pattern ZERO = Pattern.compile("0(?:[.,]0+)?");

    /**
     * The text columns in which 0 is a valid value, such as area 0 for the ground floor.
     * {@link dlsms.feature.imports.people.PeopleTable} checks separately whether 0 is plausible as a group.
     */
    private static final Set<String> COLUMNS_ALLOWING_ZERO = Set.of("area", "label", "key", "group");

    /** Matches the API's name of a field, with which the message of a {@link TextRule} begins. */
    private static final Pattern FIELD_NAME = Pattern.compile("^[a-z_]+");

    private static final String EMPTY_CELL_MESSAGE = "this cell is empty, but every row needs it";

    public static final String ZERO_VALUE_MESSAGE =
            "is what a lookup formula gives for an empty cell: correct it, or empty the cell";

    /** Unicode's replacement character, which marks bytes that could not be decoded. */
    private static final char REPLACEMENT_CHARACTER = '\ufffd';

    private final List<ImportReport.Problem> problems = new ArrayList<>();
    private final RowsByKey firstRowByKey = new RowsByKey();
    private int problemCount;

    private final Calendars calendars;
    private final SkippedRows skippedRows;

    /** @param calendars the source of each place's time zone */
    public CellReader(Calendars calendars) {
        this(calendars, new SkippedRows(false));
    }

    /**
     * @param skippedRows receives all problems. It also supplies the rows that have more cells than there are column
     *     titles, for which this constructor reports a problem
     */
    CellReader(Calendars calendars, SkippedRows skippedRows) {
        this.calendars = calendars;
        this.skippedRows = skippedRows;
        skippedRows.remainingShiftedRows().forEach(row -> reportProblem(row, "", ExtraCellDetector.ERROR_MESSAGE));
    }

    /**
     * Returns whether the row must not be read. Skipped rows are still used to infer table-wide properties, such as the
     * date order.
     */
    public boolean isSkipped(SheetFile.Line line) {
        return skippedRows.contains(line);
    }

    /** Declares that the rows with the same key can only be imported together. */
    public void addToGroup(SheetFile.Line line, String key) {
        skippedRows.addToGroup(line.row(), key);
    }

    /** Returns the first {@link ImportReport#LISTED_MAX} problems, ordered by row. */
    public List<ImportReport.Problem> problems() {
        keepFirstProblems();
        return List.copyOf(problems);
    }

    public int problemCount() {
        return problemCount;
    }

    public void reportProblem(SheetFile.Line line, Column column, String text) {
        String cell = line.cell(column);
        reportProblem(
                line.row(),
                column.name(),
                ErrorValues.isError(cell) ? "'" + cell + "' " + ErrorValues.ERROR_MESSAGE : text);
    }

    /** Reports a required cell that is empty, or quotes its value before {@code why}. */
    public void reportBadValue(SheetFile.Line line, Column column, String why) {
        String cell = line.cell(column);
        reportProblem(line, column, cell.isEmpty() ? EMPTY_CELL_MESSAGE : "'" + cell + "' " + why);
    }

    /** Reports a table-level problem. */
    public void reportProblem(String text) {
        reportProblem(0, "", text);
    }

    public void reportProblem(int row, String column, String text) {
        problemCount += 1;
        problems.add(new ImportReport.Problem(row, column, Excerpt.of(text)));
        skippedRows.recordProblem(problems.getLast());
        if (problems.size() > 2 * ImportReport.LISTED_MAX) {
            keepFirstProblems();
        }
    }

    private void keepFirstProblems() {
        problems.sort(Comparator.comparing(ImportReport.Problem::row));
        problems.subList(Math.min(ImportReport.LISTED_MAX, problems.size()), problems.size())
                .clear();
    }

    /** Returns a cell's validated text, or empty if the cell is blank. */
    public Optional<String> readText(SheetFile.Line line, Column column, TextRule rule) {
        return readText(line, column, rule::problem);
    }

    /** @param validator returns an error message for an invalid value, or empty for a valid value */
    public Optional<String> readText(SheetFile.Line line, Column column, Function<String, Optional<String>> validator) {
        return Optional.of(validate(line, column, validator.apply(line.cell(column))))
                .filter(cell -> !cell.isEmpty());
    }

    /** Returns a required cell's text, and reports a problem if the cell is empty or invalid. */
    public String readRequiredText(SheetFile.Line line, Column column, TextRule rule) {
        if (line.cell(column).isBlank()) {
            reportProblem(line, column, EMPTY_CELL_MESSAGE);
            return "";
        }
        return validate(line, column, rule.validateRequired(line.cell(column)));
    }

    private String validate(SheetFile.Line line, Column column, Optional<String> problem) {
        String cell = line.cell(column);
        problem.map(text -> FIELD_NAME.matcher(text).replaceFirst("the text"))
                .or(() -> findCorruption(column, cell).map(why -> "'" + cell + "' " + why))
                .ifPresent(text -> reportProblem(line, column, text));
        return cell;
    }

    /** Returns the problem if a cell holds the result of a failed formula, or a letter that could not be decoded. */
    private static Optional<String> findCorruption(Column column, String cell) {
        // Exempt the ID and card columns, because a real ID or card number may look like a spreadsheet's error value.
        // MangledNumbers checks those two columns instead.
        if (ErrorValues.isError(cell) && column != PeopleColumns.STUDENT_ID && column != PeopleColumns.CARD) {
            return Optional.of(ErrorValues.ERROR_MESSAGE);
        }
        if (!COLUMNS_ALLOWING_ZERO.contains(column.name()) && ZERO.matcher(cell).matches()) {
            return Optional.of(ZERO_VALUE_MESSAGE);
        }
        return cell.indexOf(REPLACEMENT_CHARACTER) < 0
                ? Optional.empty()
                : Optional.of("has a damaged letter: type it again");
    }

    /** Reads a required whole number, or reports a problem. */
    public Optional<Integer> number(SheetFile.Line line, Column column, int min, int max) {
        String cell = line.cell(column);
        Optional<Integer> number = Optional.of(TypedText.clean(cell))
                .filter(text -> !text.matches("[1-9][0-9]*[.,]000")) // 1.000 can be one or a thousand
                .map(MangledNumbers::repairNumber)
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(Integer::valueOf)
                .filter(value -> value >= min && value <= max);
        if (number.isEmpty()) {
            reportProblem(
                    line,
                    column,
                    (cell.isEmpty() ? "this cell" : "'" + cell + "'") + " must be a number from " + min + " to " + max
                            + ", in digits only");
        }
        return number;
    }

    public Optional<Boolean> parseBoolean(SheetFile.Line line, Column column) {
        if (line.cell(column).isEmpty()) {
            return Optional.empty();
        }
        Optional<Boolean> answer = parseBoolean(line.cell(column));
        if (answer.isEmpty()) {
            reportProblem(line, column, "'" + line.cell(column) + "' is neither yes nor no");
        }
        return answer;
    }

    /** Parses a cell as yes or no. Returns empty if it is neither. */
    public static Optional<Boolean> parseBoolean(String cell) {
        String answer = TypedText.clean(cell).toLowerCase(Locale.ROOT);
        return YES_WORDS.contains(answer) || NO_WORDS.contains(answer)
                ? Optional.of(YES_WORDS.contains(answer))
                : Optional.empty();
    }

    /**
     * Returns a function that converts local times to instants. It uses the time zone named in the cell or, if the cell
     * is empty, the place's time zone. Without either, the function reports a problem.
     */
    public Function<LocalDateTime, Instant> readZone(SheetFile.Line line, Column column, Scope place) {
        String cell = line.cell(column);
        if (!cell.isEmpty()) {
            try {
                ZoneId zoneId = ZoneId.of(cell);
                return time -> time.atZone(zoneId).toInstant();
            } catch (DateTimeException e) {
                reportProblem(line, column, "'" + cell + "' is not a time zone, such as Europe/Berlin");
            }
        }
        return time -> {
            Scope scope = storedScopeOf(place);
            if (!calendars.hasZone(scope)) {
                reportProblem(line, column, "local times need a time zone, such as Europe/Berlin");
            }
            return calendars.at(scope).zone().toInstant(time);
        };
    }

    private Scope storedScopeOf(Scope input) {
        return calendars.all().stream()
                .map(OpeningHours::scope)
                .filter(place -> TypedText.areEquivalent(place.branch(), input.branch())
                        && TypedText.areEquivalent(place.area(), input.area()))
                .findFirst()
                .orElseGet(() -> input.area().isEmpty() ? input : storedScopeOf(new Scope(input.branch(), "")));
    }

    /** Reports a problem if an earlier row has the same key. Empty keys are ignored. */
    public void requireUnique(SheetFile.Line line, Column column, String key) {
        if (!key.isEmpty() && !ErrorValues.isError(line.cell(column))) {
            int earlierRow = firstRowByKey.putIfAbsent(column.name() + "\n" + TypedText.comparisonKey(key), line.row());
            if (earlierRow > 0) {
                reportProblem(line, column, "'" + line.cell(column) + "' is already in row " + earlierRow);
            }
        }
    }

    /** Returns when the day begins in the time zone of account dates. */
    public OffsetDateTime startOfDay(LocalDate day) {
        return calendars.accountZone().withOffset(day.atStartOfDay());
    }
}
