package dlsms.feature.imports.table;

import dlsms.core.model.Scope;
import dlsms.core.model.value.TypedText;
import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Groups the rows that an import replaces as a unit: a place's week, date or set of rules. The file of skipped rows
 * must contain only complete units. A row with an unknown place or unknown days is therefore grouped with every unit
 * that it may belong to. Not thread-safe.
 */
public final class PlaceRowGroups {

    private final ImportJob job;
    private final List<Row> rows = new ArrayList<>();
    private final Map<Scope, Boolean> placeExists = new HashMap<>();
    private final Set<Integer> rowsWithUnknownPlace = new HashSet<>();
    private final Set<Integer> rowsWithUnknownDays = new HashSet<>();

    private record Row(int number, Scope place, Supplier<Stream<String>> days) {}

    public PlaceRowGroups(ImportJob job) {
        this.job = job;
    }

    /** @param days the keys that distinguish the row's units from the other units of its place */
    public void add(SheetFile.Line line, Supplier<Stream<String>> days) {
        if (job.skippedRows().isSkippingAllowed()) {
            rows.add(new Row(line.row(), placeOf(line), days));
        }
    }

    public static Scope placeOf(SheetFile.Line line) {
        return normalize(new Scope(line.cell(SeatTable.BRANCH), line.cell(SeatTable.AREA)));
    }

    /** Returns a key that is the same for all spellings of a place. */
    public static Scope normalize(Scope place) {
        return new Scope(TypedText.comparisonKey(place.branch()), TypedText.comparisonKey(place.area()));
    }

    public void markPlaceUnknown(SheetFile.Line line) {
        rowsWithUnknownPlace.add(line.row());
    }

    public void markDaysUnknown(SheetFile.Line line) {
        rowsWithUnknownDays.add(line.row());
    }

    /** Registers the groups. Call it after all rows have been read and their problems reported. */
    public void groupRows() {
        findUnknownPlaces();
        Set<String> daysWithUnknownPlace = new HashSet<>();
        Set<Scope> placesWithUnknownDays = new HashSet<>();
        for (Row row : rows) {
            if (rowsWithUnknownPlace.contains(row.number())) {
                row.days()
                        .get()
                        .takeWhile(any -> daysWithUnknownPlace.size() < SkippedRows.GROUP_MEMBERSHIPS_MAX)
                        .forEach(daysWithUnknownPlace::add);
            } else if (rowsWithUnknownDays.contains(row.number())) {
                placesWithUnknownDays.add(row.place());
            }
        }
        boolean mustGroupAll = rowsWithUnknownDays.stream().anyMatch(rowsWithUnknownPlace::contains);
        for (Row row : rows) {
            ImportJob.checkCancelled();
            row.days()
                    .get()
                    .forEach(days -> job.skippedRows()
                            .addToGroup(
                                    row.number(),
                                    (daysWithUnknownPlace.contains(days) ? "any place" : row.place()) + " " + days));
            if (mustGroupAll || placesWithUnknownDays.contains(row.place())) {
                job.skippedRows().addToGroup(row.number(), (mustGroupAll ? "any place" : row.place()) + " any days");
            }
        }
    }

    /**
     * Finds the rows whose place is unknown. These include an invalid row without a branch, which may continue an
     * earlier row, as happens with merged cells.
     */
    private void findUnknownPlaces() {
        boolean hasSeenBranch = false;
        for (Row row : rows) {
            Scope place = row.place();
            boolean isUnknown = place.branch().isEmpty()
                    ? !place.area().isEmpty()
                            || hasSeenBranch && job.skippedRows().hasProblem(row.number())
                    : !placeExists.computeIfAbsent(place, this::exists);
            if (isUnknown) {
                rowsWithUnknownPlace.add(row.number());
            }
            hasSeenBranch |= !place.branch().isEmpty();
        }
    }

    private boolean exists(Scope place) {
        return job.read(
                state -> state.places().find(place).filter(state::hasPlace).isPresent());
    }
}
