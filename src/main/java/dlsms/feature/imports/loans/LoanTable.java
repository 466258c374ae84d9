package dlsms.feature.imports.loans;

import dlsms.core.model.Loan;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Scope;
import dlsms.core.model.command.ImportLoans;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ChangeList;
import dlsms.feature.imports.table.DayRangeCells;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.SkippedRows;
import dlsms.integration.sheet.SheetFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares a spreadsheet of loan places and loans with the stored ones. Not thread-safe. */
final class LoanTable {

    private static final int LOANS_PER_PLACE_MAX = 100;

    private final SheetFile.Table table;
    private final StoredLoans.StateCopy stateCopy;
    private final StoredLoans storedLoans;
    private final CellReader cells;
    private final SkippedRows skippedRows;
    private final Map<Integer, Integer> firstRowOfPlace = new HashMap<>(); // by row
    private final LoanPlaceCells placeCells;
    private final LoanCells loanCells;
    private final ChangeList changes = new ChangeList();
    private final Map<LoanPlace, PlaceChange> changesByPlace = new LinkedHashMap<>();
    private final List<ImportReport.Conflict> conflicts = new ArrayList<>();

    /**
     * What the table changes at one place.
     *
     * @param row the number of the place's first row, or 0 if it has none
     * @param missing the numbers of the place's loans that the table lacks, and that an import may delete
     */
    record PlaceChange(int row, LoanPlace before, LoanPlace after, List<ImportLoans.Row> loans, List<Integer> missing) {

        PlaceChange(int row, LoanPlace before, LoanPlace after) {
            this(row, before, after, new ArrayList<>(), new ArrayList<>());
        }

        boolean hasEffect(boolean removeMissing) {
            return after.number() == 0
                    || !before.equals(after)
                    || !loans.isEmpty()
                    || removeMissing && !missing.isEmpty();
        }
    }

    LoanTable(ImportJob job, SheetFile.Table table, StoredLoans.StateCopy stateCopy, CellReader cells) {
        this.table = table;
        this.stateCopy = stateCopy;
        this.storedLoans = new StoredLoans(stateCopy);
        this.cells = cells;
        this.skippedRows = job.skippedRows();
        this.placeCells = new LoanPlaceCells(job, stateCopy, storedLoans, cells);
        this.loanCells = new LoanCells(table, stateCopy, storedLoans, cells);
    }

    /** Reads all rows. Must be called once, before {@link #report}. */
    List<PlaceChange> compare() {
        for (SheetFile.Line line : table.lines()) {
            ImportJob.checkCancelled();
            if (!cells.isSkipped(line)) {
                placeCells.read(line).ifPresent(place -> compare(line, place));
            }
        }
        if (table.columns().contains(DayRangeCells.LAST_DAY.name()) && skippedRows.canFindMissing()) {
            findMissing();
        }
        return List.copyOf(changesByPlace.values());
    }

    /**
     * Groups the rows of each place, so that they are skipped together if one is refused. A refusal identifies only the
     * place, not the loan that caused it.
     */
    void groupRowsByPlace() {
        firstRowOfPlace.forEach((row, first) -> skippedRows.addToGroup(row, first.toString()));
    }

    private void compare(SheetFile.Line line, LoanPlaceCells.ParsedPlace parsedPlace) {
        LoanPlace place = parsedPlace.before();
        PlaceChange change =
                changesByPlace.computeIfAbsent(place, any -> new PlaceChange(line.row(), place, parsedPlace.after()));
        firstRowOfPlace.put(line.row(), change.row());
        int problemCountBefore = cells.problemCount();
        Optional<LoanCells.ParsedLoan> parsed = loanCells.read(line, place);
        if (cells.problemCount() > problemCountBefore) {
            return;
        }
        cells.requireUnique(
                line,
                LoanColumns.LABEL,
                place + " " + parsed.map(each -> each.after().days()));
        if (!change.after().equals(parsedPlace.after())) {
            cells.reportProblem(
                    line.row(),
                    "",
                    "row " + change.row() + " gives this place another type, or differs in 'Out of order'");
        }
        if (change.loans().size() >= LOANS_PER_PLACE_MAX) {
            cells.reportProblem(line.row(), "", "a file has at most " + LOANS_PER_PLACE_MAX + " loans of one place");
        }
        Optional<String> leftOut = parsed.flatMap(each -> findOmissionReason(place, each));
        leftOut.ifPresent(
                why -> conflicts.add(new ImportReport.Conflict(line.row(), storedLoans.title(place), why, true)));
        recordChange(line, change, leftOut.isEmpty() ? parsed : Optional.empty());
    }

    private void recordChange(SheetFile.Line line, PlaceChange change, Optional<LoanCells.ParsedLoan> loan) {
        LoanPlace place = change.before();
        Optional<ImportLoans.Row> before =
                loan.flatMap(LoanCells.ParsedLoan::before).map(old -> storedLoans.toRow(place, old));
        Optional<ImportLoans.Row> after = loan.map(LoanCells.ParsedLoan::after);
        if (before.flatMap(ImportLoans.Row::key).isPresent()
                && after.flatMap(ImportLoans.Row::key).isEmpty()) {
            conflicts.add(new ImportReport.Conflict(
                    line.row(), storedLoans.title(place), "the key will no longer count as issued", false));
        }
        boolean isNewPlace = place.number() == 0 && change.row() == line.row();
        boolean isNew = isNewPlace || before.isEmpty() && after.isPresent() && place.equals(change.after());
        changes.compare(
                line.row(),
                storedLoans.title(place) + (isNewPlace ? " (new place)" : ""),
                isNew ? Map.of() : storedLoans.fields(place, before),
                storedLoans.fields(change.after(), after));
        if (!after.equals(before)) {
            after.ifPresent(change.loans()::add);
        }
    }

    private Optional<String> findOmissionReason(LoanPlace place, LoanCells.ParsedLoan loan) {
        ImportLoans.Row row = loan.after();
        if (loan.before().isEmpty()
                && row.key().isEmpty()
                && row.days().last().isBefore(stateCopy.localDate(place, stateCopy.now()))) {
            return Optional.of("the loan is over. If its key is still out, write 'issued' under 'Key issued'");
        }
        return loan.before()
                .filter(old ->
                        !old.canBeReimported() && !storedLoans.toRow(place, old).equals(row))
                .map(old -> "the loan was allocated, extended or ended here, or its key was returned or lost");
    }

    /** Finds the open loans that are missing from the table, but only in the areas that the table mentions. */
    private void findMissing() {
        Set<Scope> areas =
                changesByPlace.keySet().stream().map(storedLoans::area).collect(Collectors.toSet());
        for (LoanPlace place : stateCopy.places()) {
            for (Loan loan : storedLoans.loansAt(place)) {
                if (areas.contains(storedLoans.area(place))
                        && loan.isOpen(stateCopy.now())
                        && loan.canBeReimported()
                        && !loanCells.isMatched(loan)) {
                    recordMissing(place, loan);
                }
            }
        }
    }

    /** A loan is the only record that its key is out, so such a loan is listed for review and never deleted. */
    private void recordMissing(LoanPlace place, Loan loan) {
        if (loan.key().isOut()) {
            conflicts.add(new ImportReport.Conflict(
                    0, storedLoans.title(place), "a loan that the file lacks stays, because its key is out", false));
            return;
        }
        changes.addMissing(
                storedLoans.title(place), storedLoans.fields(place, Optional.of(storedLoans.toRow(place, loan))));
        changesByPlace
                .computeIfAbsent(place, any -> new PlaceChange(0, place, place))
                .missing()
                .add(loan.number());
    }

    ImportReport report() {
        List<ImportReport.Conflict> listedConflicts =
                conflicts.stream().limit(ImportReport.LISTED_MAX).toList();
        int leftOut = (int)
                conflicts.stream().filter(ImportReport.Conflict::isLeftOut).count();
        return changes.toReport(table, cells)
                .with(new ImportReport.Review(listedConflicts, conflicts.size(), leftOut, 0));
    }
}
