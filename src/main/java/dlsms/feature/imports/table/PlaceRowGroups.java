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
        if (job.skipped().isAllowed()) {
            rows.add(new Row(line.row(), placeOf(line), days));
        }
    }

    public static Scope placeOf(SheetFile.Line line) {
        return key(new Scope(line.cell(SeatTable.BRANCH), line.cell(SeatTable.AREA)));
    }

    /** Returns a key that is the same for all spellings of a place. */
    public static Scope key(Scope place) {
        return new Scope(TypedText.key(place.branch()), TypedText.key(place.area()));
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
        Set<String> daysOfAnyPlace = new HashSet<>();
        Set<Scope> placesOfAnyDays = new HashSet<>();
        for (Row row : rows) {
            if (rowsWithUnknownPlace.contains(row.number())) {
                row.days()
                        .get()
                        .takeWhile(any -> daysOfAnyPlace.size() < SkippedRows.GROUP_MEMBERSHIPS_MAX)
                        .forEach(daysOfAnyPlace::add);
            } else if (rowsWithUnknownDays.contains(row.number())) {
                placesOfAnyDays.add(row.place());
            }
        }
        boolean groupsAll = rowsWithUnknownDays.stream().anyMatch(rowsWithUnknownPlace::contains);
        for (Row row : rows) {
            ImportJob.checkCancelled();
            row.days()
                    .get()
                    .forEach(days -> job.skipped()
                            .addToGroup(
                                    row.number(),
                                    (daysOfAnyPlace.contains(days) ? "any place" : row.place()) + " " + days));
            if (groupsAll || placesOfAnyDays.contains(row.place())) {
                job.skipped().addToGroup(row.number(), (groupsAll ? "any place" : row.place()) + " any days");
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
                    ? !place.area().isEmpty() || hasSeenBranch && job.skipped().hasProblem(row.number())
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
