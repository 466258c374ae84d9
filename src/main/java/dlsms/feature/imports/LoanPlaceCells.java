package dlsms.feature.imports;

import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Seat;
import dlsms.core.seat.value.TextRule;
import dlsms.core.seat.value.TypedText;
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
    private final StoredLoans stored;
    private final TableRows cells;
    private final Map<String, List<LoanPlace>> places;
    private final Map<String, List<Seat>> seats;
    private final Map<String, Digits> labelsByArea = new HashMap<>();
    private final Map<String, String> areaNames = new HashMap<>();
    private final Map<String, Optional<String>> branchNames = new HashMap<>();

    /** @param before the place as it is stored, or as its first row describes it if it is new */
    record Found(LoanPlace before, LoanPlace after) {}

    LoanPlaceCells(ImportJob job, StoredLoans.Snapshot snapshot, StoredLoans stored, TableRows cells) {
        this.job = job;
        this.stored = stored;
        this.cells = cells;
        this.places =
                snapshot.places().stream().collect(Collectors.groupingBy(place -> TypedText.key(stored.label(place))));
        this.seats = snapshot.seats().stream().collect(Collectors.groupingBy(seat -> TypedText.key(seat.shown())));
        snapshot.places().stream()
                .collect(Collectors.groupingBy(place -> areaKey(place.branch(), place.area())))
                .forEach((area, there) -> {
                    areaNames.put(area, there.getFirst().area());
                    labelsByArea.put(
                            area, new Digits(there.stream().map(stored::label).map(TypedText::key)));
                });
    }

    private static String areaKey(String branch, String area) {
        return branch + "\n" + TypedText.key(area);
    }

    /** Returns the row's place, or reports a problem. */
    Optional<Found> read(SheetFile.Line line) {
        int problems = cells.problemCount();
        String typed = cells.required(line, LoanColumns.LABEL, TextRule.LABEL);
        String label = places.containsKey(TypedText.key(typed)) ? typed : Digits.repairedLabel(typed);
        Optional<Boolean> outOfOrder = cells.answer(line, LoanColumns.OUT_OF_ORDER);
        Optional<LoanPlace.Kind> kind = LoanColumns.kind(line.cell(LoanColumns.KIND));
        if (kind.isEmpty() && !line.cell(LoanColumns.KIND).isEmpty()) {
            cells.problem(
                    line, LoanColumns.KIND, "'" + line.cell(LoanColumns.KIND) + "' must be locker, carrel or seat");
        }
        List<LoanPlace> known = places.computeIfAbsent(TypedText.key(label), any -> new ArrayList<>());
        List<LoanPlace> fitting = known.stream()
                .filter(place -> isIn(line, place.branch(), stored.area(place)))
                .filter(place -> kind.isEmpty() || place.seat().isPresent() == (kind.get() == LoanPlace.Kind.SEAT))
                .filter(place -> kind.orElse(place.kind()) == place.kind()
                        || !line.cell(SeatTable.AREA).isEmpty())
                .toList();
        if (fitting.size() > 1) {
            cells.problem(
                    line, LoanColumns.LABEL, "'" + label + "' can be several places: add the branch, area and kind");
        }
        if (cells.problemCount() > problems) {
            return Optional.empty();
        }
        Optional<LoanPlace> before = fitting.stream().findFirst();
        if (before.isEmpty()) {
            before = newPlace(line, label, kind).map(place -> place.withOutOfOrder(outOfOrder.orElse(false)));
            before.ifPresent(known::add);
        }
        return before.map(place -> new Found(
                place,
                place.withKind(kind.orElse(place.kind())).withOutOfOrder(outOfOrder.orElse(place.outOfOrder()))));
    }

    private static boolean isIn(SheetFile.Line line, String branch, String area) {
        return KnownNames.fits(line.cell(SeatTable.BRANCH), branch) && KnownNames.fits(line.cell(SeatTable.AREA), area);
    }

    private Optional<LoanPlace> newPlace(SheetFile.Line line, String label, Optional<LoanPlace.Kind> kind) {
        if (line.cell(SeatTable.BRANCH).isEmpty() || line.cell(SeatTable.AREA).isEmpty()) {
            return refuse(line, LoanColumns.LABEL, "is a new place, which needs a branch and an area");
        }
        Optional<Seat> seat = seats.getOrDefault(TypedText.key(label), List.of()).stream()
                .filter(each -> isIn(line, each.branch(), each.area()))
                .min(Comparator.comparing(each -> each.details().retired()));
        if (kind.equals(Optional.of(LoanPlace.Kind.SEAT))) {
            return seat.map(found -> new LoanPlace(
                            0, found.branch(), found.area(), found.shown(), kind.get(), Optional.of(found.id()), false))
                    .or(() -> refuse(line, LoanColumns.LABEL, "is not a seat in this area: import the seats first"));
        }
        return seat.isPresent() && kind.isEmpty()
                ? refuse(line, LoanColumns.LABEL, "is also a seat: set the kind to seat, locker or carrel")
                : newLockerOrCarrel(line, label, kind.orElse(LoanPlace.Kind.LOCKER));
    }

    private Optional<LoanPlace> newLockerOrCarrel(SheetFile.Line line, String label, LoanPlace.Kind kind) {
        Optional<String> branch = branchNames.computeIfAbsent(
                line.cell(SeatTable.BRANCH),
                typed -> job.read(state -> state.places().namedBranch(typed)));
        if (branch.isEmpty()) {
            return refuse(line, SeatTable.BRANCH, "is not a branch: import the seats first");
        }
        String typed = TypedText.clean(cells.required(line, SeatTable.AREA, TextRule.AREA));
        String key = areaKey(branch.get(), typed);
        String area = areaNames.computeIfAbsent(key, any -> typed);
        Digits there = labelsByArea.getOrDefault(key, new Digits(Stream.empty()));
        Optional<String> damage =
                there.isKnown(label.replace(".", "")) ? there.problem(label, false) : there.problem(label);
        return damage.isPresent()
                ? refuse(line, LoanColumns.LABEL, damage.get())
                : Optional.of(new LoanPlace(0, branch.get(), area, label, kind, Optional.empty(), false));
    }

    private Optional<LoanPlace> refuse(SheetFile.Line line, Column column, String why) {
        cells.problem(line, column, "'" + line.cell(column) + "' " + why);
        return Optional.empty();
    }
}
