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
 * The meaning of a row's cells as column titles. Each column is taken from the first of these that provides it: the
 * user's mapping, the product's mapping, the usual titles, the fallback titles.
 */
final class TitleRow {

    private final List<String> titles;
    private final List<String> keys;
    private final Optional<ProductMapping> product;
    private final SortedMap<Integer, String> columns = new TreeMap<>();
    private final Set<Integer> mapped = new HashSet<>();
    private final Set<String> leftOut = new HashSet<>();
    private final List<String> absent;

    TitleRow(List<String> titles, List<Column> known, Mapping mapping, List<ProductMapping> products) {
        this.titles = titles;
        this.keys = titles.stream().map(Column::key).toList();
        this.product = products.stream().filter(each -> each.fits(keys)).findFirst();
        assign(Map.of(SkippedRowsFile.REASON_TITLE, ""));
        this.absent = assign(mapping.columns());
        product.ifPresent(found -> {
            // Staff may have added a column under its own name, such as student_id.
            var stored = new HashMap<>(found.columns());
            stored.replaceAll((title, name) -> placesOf(name).stream()
                            .map(titles::get)
                            .allMatch(own -> found.columns().keySet().stream().anyMatch(own::equalsIgnoreCase))
                    ? name
                    : "");
            assign(stored);
        });
        recognize(known, Column::titles);
        recognize(known, Column::vague);
        if (known.containsAll(WeekdayColumns.ALL)) {
            recognizeWeekdays();
        }
        known.stream().filter(Column::isIgnoredIfAmbiguous).map(Column::name).forEach(this::ignoreIfAmbiguous);
        for (int place = 0; place < titles.size(); place++) {
            String name = columns.get(place);
            if (name == null ? mapped.contains(place) : mapping.fixed().containsKey(name)) {
                columns.remove(place);
                leftOut.add(titles.get(place));
            }
        }
    }

    /** Applies a mapping from titles to names, and returns those of its titles that the row lacks. */
    private List<String> assign(Map<String, String> names) {
        Set<String> taken = Set.copyOf(columns.values());
        List<String> lacking = new ArrayList<>();
        names.forEach((title, name) -> {
            List<Integer> places = placesOf(title);
            if (places.isEmpty()) {
                lacking.add(title);
            }
            for (int place : places) {
                if (mapped.add(place) && !name.isEmpty() && !taken.contains(name)) {
                    columns.put(place, name);
                }
            }
        });
        return lacking;
    }

    /** Prefers the exact title, because "Seat" and "Seat #" have the same key. */
    private List<Integer> placesOf(String title) {
        ReadBudget.stopIfInterrupted();
        String key = Column.key(title);
        boolean isExact = key.isEmpty() || titles.contains(title);
        return IntStream.range(0, titles.size())
                .filter(place -> isExact
                        ? titles.get(place).equals(title)
                        : keys.get(place).equals(key))
                .boxed()
                .toList();
    }

    private void recognize(List<Column> known, Function<Column, Set<String>> accepted) {
        Set<String> taken = Set.copyOf(columns.values());
        IntStream.range(0, keys.size())
                .filter(place -> !mapped.contains(place))
                .forEach(place -> known.stream()
                        .filter(column -> accepted.apply(column).contains(keys.get(place)))
                        .findFirst()
                        .filter(column -> !taken.contains(column.name()))
                        .ifPresent(column -> columns.putIfAbsent(place, column.name())));
    }

    private void recognizeWeekdays() {
        Set<String> taken = Set.copyOf(columns.values());
        WeekdayColumns.in(titles).forEach((place, name) -> {
            if (!mapped.contains(place) && !taken.contains(name)) {
                columns.putIfAbsent(place, name);
            }
        });
    }

    private void ignoreIfAmbiguous(String name) {
        if (Collections.frequency(columns.values(), name) > 1) {
            columns.entrySet().removeIf(each -> each.getValue().equals(name) && !mapped.contains(each.getKey()));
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
    Set<String> leftOut() {
        return leftOut;
    }

    Optional<ProductMapping> product() {
        return product;
    }

    /** Returns each title with its column's name, or with an empty string. */
    SequencedMap<String, String> names() {
        var names = new LinkedHashMap<String, String>();
        IntStream.range(0, titles.size())
                .forEach(place -> names.putIfAbsent(titles.get(place), columns.getOrDefault(place, "")));
        names.remove("");
        return names;
    }

    /** Returns what to add to the description of the file's format. */
    String remarks() {
        return product.map(found -> ", exported by " + found.name()).orElse("")
                + (absent.isEmpty() ? "" : ", mapped but not in the file: '" + String.join("', '", absent) + "'");
    }

    /** Returns the refusal if a column occurs twice, unless a mapping joins different titles. */
    Optional<String> duplicate() {
        for (String name : new LinkedHashSet<>(columns.values())) {
            List<Integer> places = columns.keySet().stream()
                    .filter(place -> columns.get(place).equals(name))
                    .toList();
            boolean isJoined = mapped.containsAll(places)
                    && places.stream().map(keys::get).distinct().count() == places.size();
            if (places.size() > 1 && !isJoined) {
                return Optional.of("two columns are titled as '" + name + "': "
                        + places.stream()
                                .map(place -> "'" + titles.get(place) + "'")
                                .collect(Collectors.joining(" and "))
                        + ". Give those that mean something else another title");
            }
        }
        return Optional.empty();
    }
}
