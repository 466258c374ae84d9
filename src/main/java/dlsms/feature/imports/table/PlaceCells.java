package dlsms.feature.imports.table;

import static dlsms.feature.imports.table.SeatColumns.AREA;
import static dlsms.feature.imports.table.SeatColumns.BRANCH;

import dlsms.core.model.Scope;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.value.TypedText;
import dlsms.integration.sheet.SheetFile;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Replaces the names in a table's branch and area columns by the places' ids, which is what imports work with. The name
 * of an unknown place stays as it is.
 */
public final class PlaceCells {

    private final SheetFile.Table table;
    private final PlaceDirectory places;
    private final Map<Scope, Scope> idsByCells = new HashMap<>();
    private final Set<String> remarks = new LinkedHashSet<>();
    private Optional<String> problem = Optional.empty();

    /** @param table a table whose mapping has been applied */
    public PlaceCells(SheetFile.Table table, ImportJob job) {
        boolean hasBranches = table.columns().contains(BRANCH.name());
        this.table = table;
        this.places = hasBranches ? job.places() : PlaceDirectory.EMPTY;
        if (hasBranches) {
            table.lines().forEach(this::resolveRow);
        }
    }

    private static Scope cellsOf(SheetFile.Line line) {
        return new Scope(line.cell(BRANCH), line.cell(AREA));
    }

    private void resolveRow(SheetFile.Line line) {
        ImportJob.checkCancelled();
        Scope cells = cellsOf(line);
        if (cells.branch().isEmpty() || idsByCells.containsKey(cells)) {
            return;
        }
        resolve(line, new Scope(cells.branch(), ""), cells.branch()).ifPresent(branch -> {
            Optional<Scope> area = cells.area().isEmpty()
                    ? Optional.empty()
                    : resolve(line, new Scope(branch.branch(), cells.area()), cells.area());
            idsByCells.put(cells, area.orElse(new Scope(branch.branch(), cells.area())));
        });
    }

    private Optional<Scope> resolve(SheetFile.Line line, Scope input, String cell) {
        List<Scope> matches = places.findByName(input);
        if (matches.size() > 1 && problem.isEmpty()) {
            problem = Optional.of(
                    "row " + line.row() + ": several places are called '" + cell + "'. Rename one, or write "
                            + matches.stream().map(places::name).collect(Collectors.joining("' or '", "'", "'")));
        }
        Optional<Scope> place = matches.stream().findFirst();
        places.findRenamed(input)
                .ifPresent(renamed -> remarks.add("'" + cell + "' "
                        + (place.equals(Optional.of(renamed))
                                ? "read as '"
                                : "read as the place that has this name now, not as '")
                        + places.name(renamed) + "'"));
        return place;
    }

    /** Returns why the table can't be imported, if it has a name that several places share. */
    Optional<String> problem() {
        return problem;
    }

    /** Returns the table with ids, and with a remark on how the original names of renamed places were read. */
    public SheetFile.Table withIds() {
        SheetFile.Table withIds =
                idsByCells.entrySet().stream().allMatch(each -> each.getKey().equals(each.getValue()))
                        ? table
                        : table.map(line -> with(line, idsByCells.getOrDefault(cellsOf(line), cellsOf(line))));
        return remarks.isEmpty() ? withIds : withIds.withRemark(SheetFile.formatList(remarks));
    }

    private static SheetFile.Line with(SheetFile.Line line, Scope cells) {
        return line.with(BRANCH, cells.branch()).with(AREA, cells.area());
    }

    /** Returns the line with the places' names in place of their ids, for quoting it in a problem. */
    public static SheetFile.Line withNames(SheetFile.Line line, PlaceDirectory places) {
        Scope ids = cellsOf(line);
        return with(line, new Scope(places.branchName(ids.branch()), places.areaName(ids)));
    }

    /**
     * Returns whether a line with ids can refer to this area. An empty cell matches any place. Without a branch, the
     * area cell still holds the name as it was written.
     */
    public static boolean matches(SheetFile.Line line, Scope area, PlaceDirectory places) {
        Scope cells = cellsOf(line);
        if (cells.branch().isEmpty()) {
            return cells.area().isEmpty()
                    || places.findByName(new Scope(area.branch(), cells.area())).contains(area);
        }
        return TypedText.areEquivalent(cells.branch(), area.branch())
                && (cells.area().isEmpty() || TypedText.areEquivalent(cells.area(), area.area()));
    }
}
