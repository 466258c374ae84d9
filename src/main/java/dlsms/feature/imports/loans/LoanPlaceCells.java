package dlsms.feature.imports.loans;

import dlsms.core.model.LoanPlace;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.value.TextRule;
import dlsms.core.model.value.TypedText;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.MangledNumbers;
import dlsms.feature.imports.table.PlaceCells;
import dlsms.feature.imports.table.SeatColumns;
import dlsms.integration.sheet.Column;
import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the loan place that a row refers to, or describes a new one. Not thread-safe. */
final class LoanPlaceCells {

    private final ImportJob job;
    private final StoredLoans storedLoans;
    private final CellReader cells;
    private final Map<String, List<LoanPlace>> placesByLabel;
    private final Map<String, List<Seat>> seatsByLabel;
    private final Map<String, MangledNumbers> labelCheckersByArea = new HashMap<>();
    private final Map<String, String> areaNames = new HashMap<>();
    private final Map<String, Optional<String>> branchNames = new HashMap<>();

    /** @param before the stored place; for a new place, the place as described by the first row that mentions it */
    record ParsedPlace(LoanPlace before, LoanPlace after) {}

    LoanPlaceCells(ImportJob job, StoredLoans.StateCopy snapshot, StoredLoans storedLoans, CellReader cells) {
        this.job = job;
        this.storedLoans = storedLoans;
        this.cells = cells;
        this.placesByLabel = snapshot.places().stream()
                .collect(Collectors.groupingBy(place -> TypedText.comparisonKey(storedLoans.label(place))));
        this.seatsByLabel = snapshot.seats().stream()
                .collect(Collectors.groupingBy(seat -> TypedText.comparisonKey(seat.displayName())));
        snapshot.places().stream()
                .collect(Collectors.groupingBy(place -> areaKey(place.branch(), place.area())))
                .forEach((area, inArea) -> {
                    areaNames.put(area, inArea.getFirst().area());
                    labelCheckersByArea.put(
                            area,
                            new MangledNumbers(
                                    inArea.stream().map(storedLoans::label).map(TypedText::comparisonKey)));
                });
    }

    private static String areaKey(String branch, String area) {
        return branch + "\n" + TypedText.comparisonKey(area);
    }

    /** Returns the row's place, or reports a problem. */
    Optional<ParsedPlace> read(SheetFile.Line line) {
        int problemCountBefore = cells.problemCount();
        String input = cells.readRequiredText(line, LoanColumns.LABEL, TextRule.LABEL);
        String label =
                placesByLabel.containsKey(TypedText.comparisonKey(input)) ? input : MangledNumbers.repairLabel(input);
        Optional<Boolean> outOfOrder = cells.parseBoolean(line, LoanColumns.OUT_OF_ORDER);
        Optional<LoanPlace.Kind> kind = LoanColumns.parseKind(line.cell(LoanColumns.KIND));
        if (kind.isEmpty() && !line.cell(LoanColumns.KIND).isEmpty()) {
            cells.reportProblem(
                    line, LoanColumns.KIND, "'" + line.cell(LoanColumns.KIND) + "' must be locker, carrel or seat");
        }
        List<LoanPlace> candidates =
                placesByLabel.computeIfAbsent(TypedText.comparisonKey(label), any -> new ArrayList<>());
        List<LoanPlace> matches = candidates.stream()
                .filter(place -> PlaceCells.matches(line, storedLoans.area(place), job.places()))
                .filter(place -> kind.isEmpty() || place.seat().isPresent() == (kind.get() == LoanPlace.Kind.SEAT))
                .filter(place -> kind.orElse(place.kind()) == place.kind()
                        || !line.cell(SeatColumns.AREA).isEmpty())
                .toList();
        if (matches.size() > 1) {
            cells.reportProblem(
                    line, LoanColumns.LABEL, "'" + label + "' matches several places: add the library, area and type");
        }
        if (cells.problemCount() > problemCountBefore) {
            return Optional.empty();
        }
        Optional<LoanPlace> before = matches.stream().findFirst();
        if (before.isEmpty()) {
            before = newPlace(line, label, kind).map(place -> place.withOutOfOrder(outOfOrder.orElse(false)));
            before.ifPresent(candidates::add);
        }
        return before.map(place -> new ParsedPlace(
                place,
                place.withKind(kind.orElse(place.kind())).withOutOfOrder(outOfOrder.orElse(place.outOfOrder()))));
    }

    private Optional<LoanPlace> newPlace(SheetFile.Line line, String label, Optional<LoanPlace.Kind> kind) {
        if (line.cell(SeatColumns.BRANCH).isEmpty()
                || line.cell(SeatColumns.AREA).isEmpty()) {
            return refuse(line, LoanColumns.LABEL, "is a new place, which needs a library and an area");
        }
        Optional<Seat> seat = seatsByLabel.getOrDefault(TypedText.comparisonKey(label), List.of()).stream()
                .filter(each -> PlaceCells.matches(line, Scope.of(each), job.places()))
                .min(Comparator.comparing(each -> each.details().retired()));
        if (kind.equals(Optional.of(LoanPlace.Kind.SEAT))) {
            return seat.map(found -> new LoanPlace(
                            0,
                            found.branch(),
                            found.area(),
                            found.displayName(),
                            kind.get(),
                            Optional.of(found.id()),
                            false))
                    .or(() -> refuse(line, LoanColumns.LABEL, "is not a seat in this area: import the seats first"));
        }
        return seat.isPresent() && kind.isEmpty()
                ? refuse(line, LoanColumns.LABEL, "is also a seat: set the type to seat, locker or carrel")
                : newLockerOrCarrel(line, label, kind.orElse(LoanPlace.Kind.LOCKER));
    }

    private Optional<LoanPlace> newLockerOrCarrel(SheetFile.Line line, String label, LoanPlace.Kind kind) {
        Optional<String> branch = branchNames.computeIfAbsent(
                line.cell(SeatColumns.BRANCH),
                input -> job.read(state -> state.places().findBranch(input)));
        if (branch.isEmpty()) {
            return refuse(line, SeatColumns.BRANCH, "is not a known library: import the seats first");
        }
        String input = TypedText.clean(cells.readRequiredText(line, SeatColumns.AREA, TextRule.AREA));
        String key = areaKey(branch.get(), input);
        String area = areaNames.computeIfAbsent(key, any -> input);
        MangledNumbers inArea = labelCheckersByArea.getOrDefault(key, new MangledNumbers(Stream.empty()));
        Optional<String> corruption =
                inArea.isKnown(label.replace(".", "")) ? inArea.findProblem(label, false) : inArea.findProblem(label);
        return corruption.isPresent()
                ? refuse(line, LoanColumns.LABEL, corruption.get())
                : Optional.of(new LoanPlace(0, branch.get(), area, label, kind, Optional.empty(), false));
    }

    private Optional<LoanPlace> refuse(SheetFile.Line line, Column column, String why) {
        cells.reportProblem(line, column, "'" + line.cell(column) + "' " + why);
        return Optional.empty();
    }
}
