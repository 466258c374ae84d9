package dlsms.integration.sheet;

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
 * product's mapping, by their standard titles, and by their fallback titles.
 */
final class HeaderRow {

    private final List<String> titles;
    private final List<String> keys;
    private final Optional<ProductMapping> product;
    private final SortedMap<Integer, String> columns = new TreeMap<>();
    private final Set<Integer> mappedPositions = new HashSet<>();
    private final Set<String> ignoredTitles = new HashSet<>();
    private final List<String> missingTitles;

    HeaderRow(List<String> titles, List<Column> knownColumns, Mapping mapping, List<ProductMapping> products) {
        this.titles = titles;
        this.keys = titles.stream().map(Column::key).toList();
        this.product = products.stream().filter(each -> each.matches(keys)).findFirst();
        applyMapping(Map.of(SkippedRowsFile.REASON_TITLE, ""));
        this.missingTitles = applyMapping(mapping.columns());
        product.ifPresent(found -> {
            // Staff may have added a column under its own name, such as student_id.
            var stored = new HashMap<>(found.columns());
            stored.replaceAll((title, name) -> positionsOf(name).stream()
                            .map(titles::get)
                            .allMatch(own -> found.columns().keySet().stream().anyMatch(own::equalsIgnoreCase))
                    ? name
                    : "");
            applyMapping(stored);
        });
        recognize(knownColumns, Column::titles);
        recognize(knownColumns, Column::fallbackTitles);
        if (knownColumns.containsAll(WeekdayColumns.ALL)) {
            recognizeWeekdays();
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
    }

    /** Applies a mapping from titles to names, and returns those of its titles that the row lacks. */
    private List<String> applyMapping(Map<String, String> names) {
        Set<String> taken = Set.copyOf(columns.values());
        List<String> missing = new ArrayList<>();
        names.forEach((title, name) -> {
            List<Integer> positions = positionsOf(title);
            if (positions.isEmpty()) {
                missing.add(title);
            }
            for (int position : positions) {
                if (mappedPositions.add(position) && !name.isEmpty() && !taken.contains(name)) {
                    columns.put(position, name);
                }
            }
        });
        return missing;
    }

    /** Returns the positions of a title. Prefers exact matches, because "Seat" and "Seat #" have the same key. */
    private List<Integer> positionsOf(String title) {
        ReadBudget.throwIfInterrupted();
        String key = Column.key(title);
        boolean isExact = key.isEmpty() || titles.contains(title);
        return IntStream.range(0, titles.size())
                .filter(position -> isExact
                        ? titles.get(position).equals(title)
                        : keys.get(position).equals(key))
                .boxed()
                .toList();
    }

    private void recognize(List<Column> knownColumns, Function<Column, Set<String>> accepted) {
        Set<String> taken = Set.copyOf(columns.values());
        IntStream.range(0, keys.size())
                .filter(position -> !mappedPositions.contains(position))
                .forEach(position -> knownColumns.stream()
                        .filter(column -> accepted.apply(column).contains(keys.get(position)))
                        .findFirst()
                        .filter(column -> !taken.contains(column.name()))
                        .ifPresent(column -> columns.putIfAbsent(position, column.name())));
    }

    private void recognizeWeekdays() {
        Set<String> taken = Set.copyOf(columns.values());
        WeekdayColumns.detect(titles).forEach((position, name) -> {
            if (!mappedPositions.contains(position) && !taken.contains(name)) {
                columns.putIfAbsent(position, name);
            }
        });
    }

    private void ignoreIfAmbiguous(String name) {
        if (Collections.frequency(columns.values(), name) > 1) {
            columns.entrySet()
                    .removeIf(each -> each.getValue().equals(name) && !mappedPositions.contains(each.getKey()));
        }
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

    /** Returns each title with its column's name, or with an empty string. */
    SequencedMap<String, String> namesByTitle() {
        var names = new LinkedHashMap<String, String>();
        IntStream.range(0, titles.size())
                .forEach(position -> names.putIfAbsent(titles.get(position), columns.getOrDefault(position, "")));
        names.remove("");
        return names;
    }

    /** Returns a suffix for the format description, naming the product and any mapped titles that are missing. */
    String remarks() {
        return product.map(found -> ", exported by " + found.name()).orElse("")
                + (missingTitles.isEmpty()
                        ? ""
                        : ", mapped but not in the file: '" + String.join("', '", missingTitles) + "'");
    }

    /** Returns an error if a column occurs twice. A mapping may, however, join different titles into one column. */
    Optional<String> checkDuplicates() {
        for (String name : new LinkedHashSet<>(columns.values())) {
            List<Integer> positions = columns.keySet().stream()
                    .filter(position -> columns.get(position).equals(name))
                    .toList();
            boolean isJoined = mappedPositions.containsAll(positions)
                    && positions.stream().map(keys::get).distinct().count() == positions.size();
            if (positions.size() > 1 && !isJoined) {
                return Optional.of("two columns are titled as '" + name + "': "
                        + positions.stream()
                                .map(position -> "'" + titles.get(position) + "'")
                                .collect(Collectors.joining(" and "))
                        + ". Give those that mean something else another title");
            }
        }
        return Optional.empty();
    }
}
