package dlsms.feature.imports;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.Scope;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.ErrorValues;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.TimeCells;
import dlsms.integration.sheet.WideRows;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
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
final class TableRows {

    private static final Set<String> YES = Set.of(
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

    private static final Set<String> NO = Set.of(
            "no", "n", "false", "f", "0", "off", "none", "nein", "falsch", "aus", "否", "无", "没有", "假", "错", "×", "✗",
            "✘", "☐", "-", "–", "—", "non", "faux", "falso", "não", "nee", "onwaar");

    /** Matches what a lookup formula gives for an empty cell. */
    private static final Pattern ZERO = Pattern.compile("0(?:[.,]0+)?");

    /** The text columns in which 0 can be meant, as for a ground floor. {@link PeopleTable} checks the groups. */
    private static final Set<String> NUMBERED = Set.of("area", "label", "key", "group");

    static final String ZERO_PROBLEM =
            "is what a lookup formula gives for an empty cell: correct it, or empty the cell";

    /** Unicode's replacement character, which marks bytes that could not be decoded. */
    private static final char BROKEN = '\ufffd';

    private final List<ImportReport.Problem> problems = new ArrayList<>();
    private final RowsByKey seen = new RowsByKey();
    private int problemCount;

    private final Calendars calendars;
    private final SkippedRows skipped;

    /** @param calendars the source of each place's time zone */
    TableRows(Calendars calendars) {
        this(calendars, new SkippedRows(false));
    }

    /** @param skipped receives all problems, and knows the shifted rows, which are the first problems */
    TableRows(Calendars calendars, SkippedRows skipped) {
        this.calendars = calendars;
        this.skipped = skipped;
        skipped.shifted().forEach(row -> problem(row, "", WideRows.PROBLEM));
    }

    /** Returns whether the row must not be read. It still counts for what is inferred from the whole table. */
    boolean isSkipped(SheetFile.Line line) {
        return skipped.has(line);
    }

    /** Declares that the rows with the same key can only be imported together. */
    void tie(SheetFile.Line line, String key) {
        skipped.tie(line.row(), key);
    }

    /** Returns the first {@link ImportReport#SHOWN_MAX} problems, ordered by row. */
    List<ImportReport.Problem> problems() {
        keepFirstProblems();
        return List.copyOf(problems);
    }

    int problemCount() {
        return problemCount;
    }

    void problem(SheetFile.Line line, Column column, String text) {
        String cell = line.cell(column);
        problem(line.row(), column.name(), ErrorValues.isError(cell) ? "'" + cell + "' " + ErrorValues.PROBLEM : text);
    }

    /** Reports a table-level problem. */
    void problem(String text) {
        problem(0, "", text);
    }

    void problem(int row, String column, String text) {
        problemCount += 1;
        problems.add(new ImportReport.Problem(row, column, ImportReport.shortened(text)));
        skipped.note(problems.getLast());
        if (problems.size() > 2 * ImportReport.SHOWN_MAX) {
            keepFirstProblems();
        }
    }

    private void keepFirstProblems() {
        problems.sort(Comparator.comparing(ImportReport.Problem::row));
        problems.subList(Math.min(ImportReport.SHOWN_MAX, problems.size()), problems.size())
                .clear();
    }

    /** Returns a cell's validated text, or empty if the cell is blank. */
    Optional<String> text(SheetFile.Line line, Column column, TextRule rule) {
        return text(line, column, rule::problem);
    }

    /** @param problemOf returns an error message for an invalid value, or empty for a valid value */
    Optional<String> text(SheetFile.Line line, Column column, Function<String, Optional<String>> problemOf) {
        return Optional.of(checked(line, column, problemOf.apply(line.cell(column))))
                .filter(cell -> !cell.isEmpty());
    }

    /** Returns a required cell's text, and reports a problem if the cell is empty or invalid. */
    String required(SheetFile.Line line, Column column, TextRule rule) {
        return checked(line, column, rule.problemIfRequired(line.cell(column)));
    }

    private String checked(SheetFile.Line line, Column column, Optional<String> problem) {
        String cell = line.cell(column);
        problem.or(() -> damage(column, cell).map(why -> "'" + cell + "' " + why))
                .ifPresent(text -> problem(line, column, text));
        return cell;
    }

    /** Returns the problem if a cell holds the result of a failed formula, or a letter that could not be decoded. */
    private static Optional<String> damage(Column column, String cell) {
        // An existing ID or card may look like an error value, so Digits checks these two columns.
        if (ErrorValues.isError(cell) && column != PeopleColumns.ID && column != PeopleColumns.CARD) {
            return Optional.of(ErrorValues.PROBLEM);
        }
        if (!NUMBERED.contains(column.name()) && ZERO.matcher(cell).matches()) {
            return Optional.of(ZERO_PROBLEM);
        }
        return cell.indexOf(BROKEN) < 0
                ? Optional.empty()
                : Optional.of("has a letter that can't be read: save the file once more");
    }

    /** Reads a required whole number, or reports a problem. */
    Optional<Integer> number(SheetFile.Line line, Column column, int min, int max) {
        String cell = line.cell(column);
        Optional<Integer> number = Optional.of(TypedText.clean(cell))
                .filter(text -> !text.matches("[1-9][0-9]*[.,]000")) // 1.000 can be one or a thousand
                .map(Digits::repairedNumber)
                .filter(text -> text.matches("[0-9]{1,9}"))
                .map(Integer::valueOf)
                .filter(value -> value >= min && value <= max);
        if (number.isEmpty()) {
            problem(line, column, "'" + cell + "' must be a number from " + min + " to " + max + ", in digits only");
        }
        return number;
    }

    Optional<Boolean> answer(SheetFile.Line line, Column column) {
        if (line.cell(column).isEmpty()) {
            return Optional.empty();
        }
        Optional<Boolean> answer = answer(line.cell(column));
        if (answer.isEmpty()) {
            problem(line, column, "'" + line.cell(column) + "' is neither yes nor no");
        }
        return answer;
    }

    /** Parses a cell as yes or no. Returns empty if it is neither. */
    static Optional<Boolean> answer(String cell) {
        String answer = TypedText.clean(cell).toLowerCase(Locale.ROOT);
        return YES.contains(answer) || NO.contains(answer) ? Optional.of(YES.contains(answer)) : Optional.empty();
    }

    /**
     * Parses a local date and time.
     *
     * @param isEnd whether a date without a time means the end of that day rather than its start
     */
    Optional<Instant> moment(SheetFile.Line line, Column column, Function<LocalDateTime, Instant> zone, boolean isEnd) {
        String cell = line.cell(column);
        Optional<Instant> moment = TimeCells.dateTime(cell, isEnd).map(zone);
        if (moment.isEmpty() && !cell.isEmpty()) {
            problem(line, column, "'" + cell + "' is no time, such as 2026-12-24 08:00");
        }
        return moment;
    }

    /** Returns the conversion from local time in the cell's time zone, or in the place's if the cell is empty. */
    Function<LocalDateTime, Instant> zone(SheetFile.Line line, Column column, Scope place) {
        String cell = line.cell(column);
        if (!cell.isEmpty()) {
            try {
                ZoneId named = ZoneId.of(cell);
                return time -> time.atZone(named).toInstant();
            } catch (DateTimeException e) {
                problem(line, column, "'" + cell + "' is not a time zone, such as Europe/Berlin");
            }
        }
        return zone(place)::instant;
    }

    private ZoneOffsets zone(Scope typed) {
        return calendars.all().stream()
                .map(OpeningHours::scope)
                .filter(place ->
                        TypedText.same(place.branch(), typed.branch()) && TypedText.same(place.area(), typed.area()))
                .findFirst()
                .map(calendars::at)
                .orElseGet(() ->
                        typed.area().isEmpty() ? calendars.at(typed) : calendars.at(new Scope(typed.branch(), "")))
                .zone();
    }

    /** Reports a problem if an earlier row has the same key. Empty keys are ignored. */
    void once(SheetFile.Line line, Column column, String key) {
        if (!key.isEmpty() && !ErrorValues.isError(line.cell(column))) {
            int before = seen.putIfAbsent(column.name() + "\n" + TypedText.key(key), line.row());
            if (before > 0) {
                problem(line, column, "'" + line.cell(column) + "' stands in row " + before + " already");
            }
        }
    }
}
