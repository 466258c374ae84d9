package dlsms.integration.sheet;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.CellText;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The user's instructions for reading a table. They take precedence over a {@link ProductMapping} and the usual titles.
 *
 * @param columns maps titles in the file to column names; an empty name means that the column is ignored
 * @param fixedValues the values for all rows, by column name
 * @param titleRow the number of the row that has the titles, or 0 to detect it
 * @param hasTitles false if no row has titles. The columns are then titled A, B, C, as in a spreadsheet
 */
public record Mapping(
        Map<String, String> columns,
        Map<String, String> fixedValues,
        List<Word> words,
        int titleRow,
        boolean hasTitles) {

    public static final Mapping NONE = new Mapping(Map.of(), Map.of(), List.of());

    /**
     * The maximum number of distinct values that {@link #wordsIn} lists for a column. A column with more values is left
     * out, because it holds data such as names, not a fixed set of words such as statuses.
     */
    private static final int LISTED_WORDS_MAX = 30;

    /** A substitution: cells of {@code column} that equal {@code word} are read as {@code meaning}. */
    public record Word(String column, String word, String meaning) {}

    public Mapping(Map<String, String> columns, Map<String, String> fixedValues, List<Word> words) {
        this(columns, fixedValues, words, 0, true);
    }

    /** Returns the refusal if the mapping exceeds a limit. */
    public Optional<String> exceededLimit() {
        if (columns.size() + fixedValues.size() + words.size() > FileLimit.MAPPING_ENTRIES.max()) {
            return Optional.of(FileLimit.MAPPING_ENTRIES.errorMessage());
        }
        return Stream.concat(
                        Stream.of(columns.keySet(), columns.values(), fixedValues.keySet(), fixedValues.values())
                                .flatMap(Collection::stream),
                        words.stream().flatMap(each -> Stream.of(each.column(), each.word(), each.meaning())))
                .filter(text -> text.length() > FileLimit.MAPPING_CHARS.max())
                .findAny()
                .map(any -> FileLimit.MAPPING_CHARS.errorMessage());
    }

    /**
     * Returns the table with the {@link Word} substitutions applied and the fixed values added to every row. The caller
     * must first remove rows that hold no data, such as totals.
     */
    public SheetFile.Table applyTo(SheetFile.Table table) {
        if (fixedValues.isEmpty() && words.isEmpty() && table.product().isEmpty()) {
            return table;
        }
        BinaryOperator<String> translator = wordTranslator(table);
        var values = new TreeMap<>(fixedValues);
        values.replaceAll((column, value) -> CellText.clean(value));
        return table.withEditedCells(
                Stream.concat(table.columns().stream(), values.keySet().stream())
                        .toList(),
                table.titles(),
                cells -> {
                    cells.replaceAll(translator);
                    cells.putAll(values);
                });
    }

    /** Lists each value with its replacement, for the columns that have only a few distinct values. */
    public List<Word> wordsIn(SheetFile.Table table) {
        Map<String, Set<String>> valuesByColumn = new LinkedHashMap<>();
        table.columns().forEach(column -> valuesByColumn.put(column, new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
        for (int index = 0; index < table.lines().size() && !valuesByColumn.isEmpty(); index++) {
            ReadBudget.throwIfInterrupted();
            Map<String, String> cells = table.lines().get(index).cells();
            valuesByColumn.forEach((column, values) -> values.add(cells.get(column)));
            valuesByColumn.values().removeIf(values -> values.size() > LISTED_WORDS_MAX);
        }
        BinaryOperator<String> translator = wordTranslator(table);
        return valuesByColumn.keySet().stream()
                .flatMap(column -> valuesByColumn.get(column).stream()
                        .filter(word -> word.length() <= FileLimit.MAPPING_CHARS.max())
                        .map(word -> new Word(column, word, translator.apply(column, word))))
                .toList();
    }

    /**
     * Returns a function that takes a column's name and a cell's text, and returns the text with the replacements
     * applied.
     */
    private BinaryOperator<String> wordTranslator(SheetFile.Table table) {
        Map<String, Map<String, String>> replacementsByColumn = new HashMap<>();
        words.forEach(each -> replacementsByColumn
                .computeIfAbsent(each.column(), any -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                .put(CellText.clean(each.word()), CellText.clean(each.meaning())));
        return (column, cell) -> Optional.ofNullable(
                        replacementsByColumn.getOrDefault(column, Map.of()).get(cell))
                .or(() -> table.product().map(product -> product.translate(column, cell)))
                .orElse(cell);
    }
}
