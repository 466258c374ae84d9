package dlsms.feature.imports.table;

import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what an import would change, for its report. Not thread-safe. */
public final class ChangeList {

    private final List<ImportReport.Change> listedChanges = new ArrayList<>();
    private final Map<ImportReport.Kind, Integer> counts = new EnumMap<>(ImportReport.Kind.class);
    private int unchangedCount;

    /**
     * Records the differences between two versions of a record, and returns whether there are any.
     *
     * @param before the stored values by name; empty for a new record
     */
    public boolean compare(int row, String title, Map<String, String> before, Map<String, String> after) {
        if (before.equals(after)) {
            unchangedCount += 1;
            return false;
        }
        add(new ImportReport.Change(
                row,
                before.isEmpty() ? ImportReport.Kind.ADDED : ImportReport.Kind.CHANGED,
                title,
                describeChanges(before, after),
                "",
                changedFields(before, after)));
        return true;
    }

    public void addMissing(String title, Map<String, String> values) {
        add(new ImportReport.Change(
                0,
                ImportReport.Kind.MISSING,
                title,
                describeChanges(Map.of(), values),
                "",
                changedFields(Map.of(), values)));
    }

    private static List<ImportReport.Field> changedFields(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .map(name -> new ImportReport.Field(name, before.getOrDefault(name, ""), after.getOrDefault(name, "")))
                .toList();
    }

    private static String describeChanges(Map<String, String> before, Map<String, String> after) {
        return changedFields(before, after).stream()
                .map(ImportReport.Field::name)
                .map(name -> name + ": " + (before.containsKey(name) ? before.get(name) + " → " : "")
                        + after.getOrDefault(name, "not set"))
                .collect(Collectors.joining(", "));
    }

    private void add(ImportReport.Change change) {
        int kindCount = counts.merge(change.kind(), 1, Integer::sum);
        boolean isMissing = change.kind() == ImportReport.Kind.MISSING; // listed first, because it may be deleted
        listedChanges.add(isMissing ? Math.min(kindCount - 1, listedChanges.size()) : listedChanges.size(), change);
        if (listedChanges.size() > ImportReport.LISTED_MAX) {
            listedChanges.removeLast();
        }
    }

    public int count(ImportReport.Kind kind) {
        return counts.getOrDefault(kind, 0);
    }

    public ImportReport toReport(SheetFile.Table table, CellReader cells) {
        var total = new ImportReport.Counts(
                count(ImportReport.Kind.ADDED),
                count(ImportReport.Kind.CHANGED),
                unchangedCount,
                count(ImportReport.Kind.MISSING),
                cells.problemCount());
        return ImportReport.ofPreview(
                table.format(), table.ignoredTitles(), List.copyOf(listedChanges), total, cells.problems());
    }
}
