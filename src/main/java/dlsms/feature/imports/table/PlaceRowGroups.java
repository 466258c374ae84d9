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
 * Groups the rows that must be imported or skipped together. An import replaces each of these units as a whole: a
 * place's weekly hours, its hours on one date, or one of its sets of rules. If only part of a unit were skipped,
 * importing the skipped rows later would overwrite the other part.
 *
 * <p>A row whose place or days are unknown is grouped with every unit that the row may belong to. Not thread-safe.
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

    /**
     * @param days supplies keys for the days that the row applies to, such as a date or "week". Rows with the same
     *     place and the same key are grouped
     */
    public void add(SheetFile.Line line, Supplier<Stream<String>> days) {
        if (job.skippedRows().isSkippingAllowed()) {
            rows.add(new Row(line.row(), placeOf(line), days));
        }
    }

    public static Scope placeOf(SheetFile.Line line) {
        return normalize(new Scope(line.cell(SeatColumns.BRANCH), line.cell(SeatColumns.AREA)));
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
     * Finds the rows whose place is unknown. An invalid row with an empty branch cell also counts as unknown, because
     * the cell may have been merged with the branch cell of an earlier row.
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
