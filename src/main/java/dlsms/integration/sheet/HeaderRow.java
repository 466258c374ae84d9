package dlsms.integration.sheet;

import dlsms.integration.sheet.limits.ReadBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Interprets a row's cells as column titles. Columns are identified in this order: by the user's mapping, by the
 * built-in mapping for the product that exported the file, by their standard titles, and by their fallback titles.
 */
final class HeaderRow {

    private final List<String> titles;
    private final List<String> normalizedTitles;
    private final Optional<ProductMapping> product;
    private final SortedMap<Integer, String> columns = new TreeMap<>();
    private final Set<Integer> mappedPositions = new HashSet<>();
    private final Set<String> ignoredTitles = new HashSet<>();
    private final List<String> missingTitles;
    private final boolean hasKey;

    /** @param keyColumns a table must have at least one of these columns */
    HeaderRow(
            List<String> titles,
            List<Column> knownColumns,
            List<Column> keyColumns,
            Mapping mapping,
            List<ProductMapping> products) {
        this.titles = titles;
        this.normalizedTitles = titles.stream().map(Column::key).toList();
        this.product =
                products.stream().filter(each -> each.matches(normalizedTitles)).findFirst();
        applyMapping(Map.of(SkippedRowsFile.REASON_COLUMN_TITLE, ""));
        this.missingTitles = applyMapping(mapping.columns());
        product.ifPresent(productMapping -> {
            // Staff may have added a column whose title is a DL-SMS column name, such as student_id. That column takes
            // precedence over the one that the product's mapping would use.
            var productColumns = new HashMap<>(productMapping.columns());
            productColumns.replaceAll((title, name) -> positionsOf(name).stream()
                            .map(titles::get)
                            .allMatch(fileTitle ->
                                    productMapping.columns().keySet().stream().anyMatch(fileTitle::equalsIgnoreCase))
                    ? name
                    : "");
            applyMapping(productColumns);
        });
        recognizeColumns(knownColumns, Column::titles);
        recognizeColumns(knownColumns, Column::fallbackTitles);
        if (knownColumns.containsAll(WeekdayColumns.ALL)) {
            recognizeWeekdays(knownColumns);
        }
        knownColumns.stream()
                .filter(Column::isIgnoredIfAmbiguous)
                .map(Column::name)
                .forEach(this::ignoreIfAmbiguous);
        for (int position = 0; position < titles.size(); position++) {
            String name = columns.get(position);
            if (name == null
                    ? mappedPositions.contains(position)
                    : mapping.fixedValues().containsKey(name)) {
                columns.remove(position);
                ignoredTitles.add(titles.get(position));
            }
        }
        this.hasKey = product.isPresent()
                || WeekdayColumns.isGrid(columns.values())
                || !columns.isEmpty()
                        && keyColumns.stream()
                                .map(Column::name)
                                .anyMatch(name -> columns.containsValue(name)
                                        || mapping.fixedValues().containsKey(name));
    }

    /** Applies a mapping from titles to column names. Returns the mapping's titles that are missing from this row. */
    private List<String> applyMapping(Map<String, String> names) {
        Set<String> assignedNames = Set.copyOf(columns.values());
        List<String> absentTitles = new ArrayList<>();
        names.forEach((title, name) -> {
            List<Integer> positions = positionsOf(title);
            if (positions.isEmpty()) {
                absentTitles.add(title);
            }
            for (int position : positions) {
                if (mappedPositions.add(position) && !name.isEmpty() && !assignedNames.contains(name)) {
                    columns.put(position, name);
                }
            }
        });
        return absentTitles;
    }

    /**
     * Returns the positions of a title. Prefers exact matches, because titles such as "Seat" and "Seat #" are equal
     * after normalization.
     */
    private List<Integer> positionsOf(String title) {
        ReadBudget.throwIfInterrupted();
        String key = Column.key(title);
        boolean isExact = key.isEmpty() || titles.contains(title);
        return IntStream.range(0, titles.size())
                .filter(position -> isExact
                        ? titles.get(position).equals(title)
                        : normalizedTitles.get(position).equals(key))
                .boxed()
                .toList();
    }

    private void recognizeColumns(List<Column> knownColumns, Function<Column, Set<String>> acceptedTitles) {
        Set<String> assignedNames = Set.copyOf(columns.values());
        IntStream.range(0, normalizedTitles.size())
                .filter(position -> !mappedPositions.contains(position))
                .forEach(position -> knownColumns.stream()
                        .filter(column -> acceptedTitles.apply(column).contains(normalizedTitles.get(position)))
                        .findFirst()
                        .filter(column -> !assignedNames.contains(column.name()))
                        .ifPresent(column -> columns.putIfAbsent(position, column.name())));
    }

    private void recognizeWeekdays(List<Column> knownColumns) {
        Set<String> assignedNames = Set.copyOf(columns.values());
        WeekdayColumns.detect(titles, knownColumns)
                .forEach((name, positions) -> positions.all().stream()
                        .filter(position -> !mappedPositions.contains(position) && !assignedNames.contains(name))
                        .forEach(position -> {
                            columns.putIfAbsent(position, name);
                            if (positions.isPair()) {
                                mappedPositions.add(position); // allows the cells to be joined
                            }
                        }));
    }

    private void ignoreIfAmbiguous(String name) {
        if (Collections.frequency(columns.values(), name) > 1) {
            columns.entrySet()
                    .removeIf(each -> each.getValue().equals(name) && !mappedPositions.contains(each.getKey()));
        }
    }

    /** Returns whether the row names a column that the table needs, so that the rows below it can be read. */
    boolean hasKey() {
        return hasKey;
    }

    /** Returns how many of the titles in the user's mapping the row lacks. */
    int missingTitleCount() {
        return missingTitles.size();
    }

    List<String> titles() {
        return titles;
    }

    /** Returns the names of the recognized columns, by position. */
    SortedMap<Integer, String> columns() {
        return columns;
    }

    /** Returns the titles of the columns that are ignored on purpose. */
    Set<String> ignoredTitles() {
        return ignoredTitles;
    }

    Optional<ProductMapping> product() {
        return product;
    }

    /** Maps each title to the name of its column, or to an empty string if the title is not assigned to a column. */
    SequencedMap<String, String> namesByTitle() {
        var names = new LinkedHashMap<String, String>();
        IntStream.range(0, titles.size())
                .forEach(position -> names.putIfAbsent(titles.get(position), columns.getOrDefault(position, "")));
        names.remove("");
        return names;
    }

    /** Returns a suffix for the format description, naming the product and any mapped titles that are missing. */
    String describeMapping() {
        return product.map(productMapping -> ", exported by " + productMapping.name())
                        .orElse("")
                + (missingTitles.isEmpty()
                        ? ""
                        : ", mapped but not in the file: '" + String.join("', '", missingTitles) + "'");
    }

    /**
     * Returns an error if several of the file's columns have the same meaning. This is allowed only if their titles
     * differ and a mapping explicitly assigns all of them to the same column.
     */
    Optional<String> checkDuplicates() {
        for (String name : new LinkedHashSet<>(columns.values())) {
            List<Integer> positions = columns.keySet().stream()
                    .filter(position -> columns.get(position).equals(name))
                    .toList();
            boolean isJoined = mappedPositions.containsAll(positions)
                    && positions.stream().map(normalizedTitles::get).distinct().count() == positions.size();
            if (positions.size() > 1 && !isJoined) {
                return Optional.of("several columns have the same meaning: "
                        + positions.stream()
                                .map(position -> "'" + titles.get(position) + "'")
                                .collect(Collectors.joining(" and "))
                        + ". Ignore or rename all but one of them");
            }
        }
        return Optional.empty();
    }
}
