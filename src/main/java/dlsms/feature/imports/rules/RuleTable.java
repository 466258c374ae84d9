package dlsms.feature.imports.rules;

import dlsms.core.hours.ClockTime;
import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand.SetBookingRules;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.DayRangeCells;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.PeopleColumns;
import dlsms.feature.imports.table.PlaceRowGroups;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.feature.imports.table.TableSource;
import dlsms.feature.settings.BookingSettings;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.RemarkLines;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.integration.sheet.dates.TimeCells;
import dlsms.service.FailureException;
import dlsms.service.Problem;
import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A spreadsheet of booking rules. Each row sets one rule for a place, a group and some days. Not thread-safe. */
final class RuleTable {

    private static final Column RULE = Column.of("rule", "Regel", "规则");
    private static final Column VALUE = Column.of("value", "Wert", "值");
    private static final Column EXPLANATION = Column.of("explanation", "Erklärung", "Begründung", "说明");
    private static final Column WEEKDAYS = Column.of("weekdays", "Weekday", "Wochentage", "Wochentag", "星期");

    /**
     * The columns that define where, to whom and when a rule applies. The weekdays column is not listed, so that files
     * from release 0.4, which lack it, still count as having all of these columns.
     */
    private static final List<Column> TARGET_COLUMNS = List.of(
            SeatColumns.BRANCH, SeatColumns.AREA, PeopleColumns.GROUP, DayRangeCells.FIRST_DAY, DayRangeCells.LAST_DAY);

    static final TableSource SOURCE = new TableSource(
            "BOOKING_RULES",
            new SheetReader(
                    Stream.concat(TARGET_COLUMNS.stream(), Stream.of(RULE, VALUE, EXPLANATION, WEEKDAYS))
                            .toList(),
                    RULE),
            line -> RemarkLines.isRemark(line, RULE));

    private static final Map<String, BookingRule> RULES_BY_KEY =
            Stream.of(BookingRule.values()).collect(Collectors.toMap(rule -> Column.key(rule.field()), rule -> rule));

    private final ImportJob job;
    private final CellReader cells;
    private final DayRangeCells dates;
    private final PlaceRowGroups groups;
    private final Map<Scope, Scope> resolvedScopes = new HashMap<>();
    private final Map<Target, RuleSet> ruleSets = new LinkedHashMap<>();
    private boolean hasSeenBranch;
    private Optional<SheetFile.Line> previousLine = Optional.empty();

    /** The place, group and days to which a set of rules applies. */
    record Target(Scope scope, Optional<RuleTerms.Days> days, List<DayOfWeek> weekdays) {

        static Target of(BookingRules rules) {
            return new Target(rules.scope(), rules.terms().days(), rules.terms().weekdays());
        }

        String title(PlaceDirectory places) {
            return (scope.branch().isEmpty() ? "all seats" : places.title(scope))
                    + (scope.group().isEmpty() ? "" : ", group " + scope.group())
                    + days.map(range -> ", " + range.first() + " to " + range.last())
                            .orElse("")
                    + (weekdays.isEmpty() ? "" : ", on " + formatWeekdays(weekdays));
        }
    }

    /** @param row the number of the set's first row */
    record RuleSet(int row, SetBookingRules command) {}

    private RuleTable(SheetFile.Table table, ImportJob job, CellReader cells) {
        this.job = job;
        this.cells = cells;
        this.dates = new DayRangeCells(table, cells);
        this.groups = new PlaceRowGroups(job);
    }

    /** Returns the sets of rules in a table. Problems are reported to {@code cells}. */
    static Map<Target, RuleSet> read(SheetFile.Table table, ImportJob job, CellReader cells) {
        Optional<String> refusal = checkColumns(table);
        if (refusal.isPresent()) {
            cells.reportProblem(refusal.get());
            return Map.of();
        }
        var parser = new RuleTable(table, job, cells);
        for (SheetFile.Line line : table.lines()) {
            ImportJob.checkCancelled();
            if (!cells.isSkipped(line)
                    && parser.ruleSets.size() <= PlaceRecord.RECORD_NUMBER_MAX) { // the caller reports the limit
                parser.command(line).ifPresent(command -> parser.add(line, command));
            }
            parser.previousLine = Optional.of(line);
        }
        parser.groups.groupRows();
        return parser.ruleSets;
    }

    /**
     * Checks that the table has a value column. If any of the {@link #TARGET_COLUMNS} is missing, unrecognized columns
     * are an error too. Such a column may hold the place, group or days, and ignoring it would apply the rules too
     * widely.
     */
    private static Optional<String> checkColumns(SheetFile.Table table) {
        if (!table.columns().contains(VALUE.name())) {
            return Optional.of("the column 'value' is missing: match a column to it");
        }
        boolean isComplete = TARGET_COLUMNS.stream().map(Column::name).allMatch(table.columns()::contains);
        if (isComplete) {
            return Optional.empty();
        }
        return table.lines().stream()
                .flatMap(line -> line.unknownCells().keySet().stream())
                .findFirst()
                .map(title -> "the unknown column '" + title + "' may say where the rules apply: match or ignore it");
    }

    private Optional<SetBookingRules> command(SheetFile.Line line) {
        int problemCountBefore = cells.problemCount();
        var values = new TreeMap<BookingRule, Integer>();
        var texts = new TreeMap<BookingRule, String>();
        BookingRule rule = RULES_BY_KEY.get(Column.key(line.cell(RULE)));
        if (rule == null) {
            cells.reportBadValue(line, RULE, "is not the name of a rule, such as minutes_max");
        } else if (rule.kind() == BookingRule.Kind.TEXT) {
            texts.put(rule, cells.readText(line, VALUE, any -> Optional.empty()).orElse(""));
        } else {
            number(line, rule).ifPresent(value -> values.put(rule, value));
        }
        String explanation =
                cells.readText(line, EXPLANATION, TextRule.EXPLANATION).orElse("");
        int problemsBeforeDays = cells.problemCount();
        var terms = new RuleTerms(texts, readDays(line), readWeekdays(line), explanation);
        if (cells.problemCount() > problemsBeforeDays) {
            groups.markDaysUnknown(line);
        }
        var input = new SetBookingRules(readScope(line), values, terms);
        groups.add(
                line,
                () -> Stream.of(
                        TypedText.comparisonKey(input.scope().group()) + " " + terms.days() + terms.weekdays()));
        return cells.problemCount() == problemCountBefore ? validate(line, input) : Optional.empty();
    }

    private Optional<SetBookingRules> validate(SheetFile.Line line, SetBookingRules input) {
        try {
            return Optional.of(BookingSettings.validate(input));
        } catch (FailureException e) {
            cells.reportProblem(line.row(), "", Problem.of(e.failure()).text());
            return Optional.empty();
        }
    }

    private Optional<Integer> number(SheetFile.Line line, BookingRule rule) {
        String cell = line.cell(VALUE);
        if (rule.kind() == BookingRule.Kind.NUMBER) {
            return cells.number(line, VALUE, rule.min(), rule.max());
        }
        boolean isFlag = rule.kind() == BookingRule.Kind.FLAG;
        Optional<Integer> value = isFlag
                ? CellReader.parseBoolean(cell).map(yes -> yes ? 1 : 0)
                : TimeCells.parseMinutes(cell).stream().boxed().findFirst();
        if (value.isEmpty()) {
            cells.reportProblem(
                    line, VALUE, "'" + cell + "' must be " + (isFlag ? "yes or no" : "a time, such as 08:00"));
        }
        return value;
    }

    private Optional<RuleTerms.Days> readDays(SheetFile.Line line) {
        return line.cell(DayRangeCells.FIRST_DAY).isEmpty()
                        && line.cell(DayRangeCells.LAST_DAY).isEmpty()
                ? Optional.empty()
                : dates.readDate(line, DayRangeCells.FIRST_DAY)
                        .flatMap(first -> dates.readLastDay(line, Optional.of(first))
                                .map(last -> new RuleTerms.Days(first, last)));
    }

    private List<DayOfWeek> readWeekdays(SheetFile.Line line) {
        String cell = line.cell(WEEKDAYS);
        if (cell.isEmpty()) {
            return List.of();
        }
        List<DayOfWeek> days = TimeCells.parseWeekdays(cell);
        if (days.isEmpty()) {
            cells.reportProblem(line, WEEKDAYS, "'" + cell + "' must be days of the week, such as Saturday, Sunday");
        }
        return days;
    }

    private static String formatWeekdays(List<DayOfWeek> weekdays) {
        return weekdays.stream()
                .map(day -> day.getDisplayName(TextStyle.FULL, Locale.ENGLISH))
                .collect(Collectors.joining(", "));
    }

    private Scope readScope(SheetFile.Line line) {
        int problemCountBefore = cells.problemCount();
        String branch = line.cell(SeatColumns.BRANCH);
        if (branch.isEmpty() && hasSeenBranch) { // as with merged cells
            cells.reportProblem(
                    line, SeatColumns.BRANCH, "repeat the library in each row, and put rules for all seats first");
        } else {
            previousLine
                    .flatMap(lineAbove -> findMergedCell(lineAbove, line))
                    .ifPresent(column -> cells.reportProblem(
                            line, column, "repeat this cell in each row, or put the more general rules first"));
        }
        hasSeenBranch |= !branch.isEmpty();
        if (cells.problemCount() > problemCountBefore) {
            groups.markPlaceUnknown(line);
            groups.markDaysUnknown(line);
        }
        return new Scope(
                branch,
                cells.readText(line, SeatColumns.AREA, any -> Optional.empty()).orElse(""),
                cells.readText(line, PeopleColumns.GROUP, TextRule.GROUP).orElse(""));
    }

    /** Finds a cell that may be merged with the one above. Reading it as empty would apply the rule too widely. */
    private static Optional<Column> findMergedCell(SheetFile.Line lineAbove, SheetFile.Line line) {
        List<Column> changedColumns = Stream.concat(TARGET_COLUMNS.stream(), Stream.of(WEEKDAYS))
                .filter(column -> !line.cell(column).equals(lineAbove.cell(column)))
                .toList();
        return changedColumns.stream().map(line::cell).allMatch(String::isEmpty)
                ? changedColumns.stream().findFirst()
                : Optional.empty();
    }

    /** Adds a row's rule to the earlier rows of the same target. */
    private void add(SheetFile.Line line, SetBookingRules rule) {
        Scope scope = resolvedScopes.computeIfAbsent(
                rule.scope(),
                input -> job.read(state -> state.places().find(input).orElse(input)));
        var target = new Target(scope, rule.terms().days(), rule.terms().weekdays());
        cells.requireUnique(line, RULE, target + Column.key(line.cell(RULE)));
        RuleSet existingSet = ruleSets.getOrDefault(target, new RuleSet(line.row(), rule));
        var values = new TreeMap<>(existingSet.command().values());
        values.putAll(rule.values());
        var texts = new TreeMap<>(existingSet.command().terms().texts());
        texts.putAll(rule.terms().texts());
        List<String> explanations = Stream.of(existingSet.command(), rule)
                .map(each -> each.terms().explanation())
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
        if (explanations.size() > 1) {
            cells.reportProblem(
                    line, EXPLANATION, "an earlier row for " + target.title(job.places()) + " has another explanation");
        }
        var terms = new RuleTerms(
                texts, target.days(), target.weekdays(), explanations.isEmpty() ? "" : explanations.getFirst());
        ruleSets.put(target, new RuleSet(existingSet.row(), new SetBookingRules(scope, values, terms)));
    }

    /** Returns the rules and their explanation by name, for the preview. */
    static Map<String, String> fields(Map<BookingRule, Integer> values, RuleTerms terms) {
        Map<String, String> fields = valueCells(values, terms);
        if (!terms.explanation().isEmpty()) {
            fields.put(EXPLANATION.name(), terms.explanation());
        }
        return fields;
    }

    private static Map<String, String> valueCells(Map<BookingRule, Integer> values, RuleTerms terms) {
        Map<String, String> all = new LinkedHashMap<>();
        values.forEach((rule, value) -> all.put(
                rule.field(),
                switch (rule.kind()) {
                    case TIME_OF_DAY -> ClockTime.format(value);
                    case FLAG -> value > 0 ? "yes" : "no";
                    case NUMBER, TEXT -> value.toString();
                }));
        terms.texts().forEach((rule, text) -> all.put(rule.field(), text));
        return all;
    }

    /**
     * Returns the column titles and rows of an export. The last column, for weekdays, is included only if some rule is
     * limited to certain weekdays.
     */
    static List<List<String>> toExportRows(List<BookingRules> all, PlaceDirectory places) {
        List<List<String>> rows = new ArrayList<>(List.of(SOURCE.reader().columnNames()));
        var generalFirst = Comparator.comparing(BookingRules::scope)
                .thenComparing(ruleSet -> ruleSet.terms().days().isPresent())
                .thenComparing(ruleSet -> !ruleSet.terms().weekdays().isEmpty());
        for (BookingRules ruleSet : all.stream().sorted(generalFirst).toList()) {
            Scope scope = ruleSet.scope();
            RuleTerms terms = ruleSet.terms();
            String first = terms.days().map(days -> days.first().toString()).orElse("");
            String last = terms.days().map(days -> days.last().toString()).orElse("");
            valueCells(ruleSet.values(), terms)
                    .forEach((rule, value) -> rows.add(List.of(
                            places.branchName(scope.branch()),
                            places.areaName(scope),
                            scope.group(),
                            first,
                            last,
                            rule,
                            value,
                            terms.explanation(),
                            formatWeekdays(terms.weekdays()))));
        }
        boolean hasWeekdays =
                all.stream().anyMatch(ruleSet -> !ruleSet.terms().weekdays().isEmpty());
        return hasWeekdays
                ? rows
                : rows.stream().map(row -> row.subList(0, row.size() - 1)).toList();
    }
}
