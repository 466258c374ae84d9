package dlsms.feature.imports.loans;

import dlsms.core.model.LoanLimits;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.feature.imports.loans.LoanTable.PlaceChange;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.DisplacedCounter;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportOptions;
import dlsms.feature.imports.table.ImportPlan;
import dlsms.feature.imports.table.ImportProgress;
import dlsms.feature.imports.table.ImportTable;
import dlsms.feature.imports.table.TableSource;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Imports and exports lockers, carrels and their loans. Thread-safe. */
public final class LoanImports implements ImportTable {

    private static final int ROWS_MAX = LoanLimits.LOAN_PLACES_MAX + LoanLimits.LOANS_MAX;

    /**
     * Validation stops after this many refused places, because each refusal requires another dry run on the main loop.
     */
    private static final int REFUSALS_MAX = 100;

    private final Supplier<Set<UserId>> notifiedOfEnd;

    /** @param notifiedOfEnd finds the users who were last told that a loan of theirs ends, or has ended */
    public LoanImports(Supplier<Set<UserId>> notifiedOfEnd) {
        this.notifiedOfEnd = notifiedOfEnd;
    }

    @Override
    public TableSource source() {
        return LoanColumns.SOURCE;
    }

    @Override
    public Optional<String> checkTable(SheetFile.Table file) {
        return file.lines().size() > ROWS_MAX
                ? Optional.of("a table of loans has at most " + ROWS_MAX + " rows")
                : Optional.empty();
    }

    @Override
    public ImportPlan plan(ImportJob job, SheetFile.Table file, ImportOptions options) {
        boolean removeMissing = options.removeMissing();
        StoredLoans.StateCopy snapshot = job.read(state -> StoredLoans.StateCopy.of(state, job.now()));
        var cells = job.newCellReader(snapshot.calendars());
        var table = new LoanTable(job, file, snapshot, cells);
        List<PlaceChange> changes = table.compare().stream()
                .filter(each -> each.hasEffect(removeMissing))
                .toList();
        checkLimits(snapshot, changes, cells);
        boolean changesLoans = changes.stream().anyMatch(each -> !each.loans().isEmpty());
        if (changesLoans && cells.problemCount() == 0 && snapshot.level().has(Behaviour.IMPORTED_LOAN_NOTICES)) {
            LoanGains.markRows(snapshot, changes, removeMissing, notifiedOfEnd.get());
        }
        var displaced = new DisplacedCounter();
        int batchRows = ImportJob.BATCH_ROWS;
        if (cells.problemCount() == 0) {
            table.groupRowsByPlace();
            displaced = checkRules(job, changes, removeMissing, batchRows, cells);
        }
        if (cells.problemCount() == 0 && displaced.hasMoves()) {
            batchRows = Integer.MAX_VALUE;
            displaced = checkRules(job, changes, removeMissing, batchRows, cells);
        }
        List<ImportLoans> commands = new ArrayList<>();
        for (int from = 0;
                from < changes.size();
                from += commands.getLast().items().size()) {
            commands.add(buildBatch(changes, from, removeMissing, batchRows));
        }
        return ImportPlan.of(
                table.report().with(displaced.counts()),
                commands,
                command -> command.items().size());
    }

    private static void checkLimits(StoredLoans.StateCopy snapshot, List<PlaceChange> changes, CellReader cells) {
        long newPlaceCount =
                changes.stream().filter(each -> each.after().number() == 0).count();
        if (snapshot.places().size() + newPlaceCount > LoanLimits.LOAN_PLACES_MAX) {
            cells.reportProblem(Refusal.limitReached("loanPlacesMax", LoanLimits.LOAN_PLACES_MAX)
                    .text());
        }
        long newLoanCount = changes.stream()
                .flatMap(each -> each.loans().stream())
                .filter(row -> row.loan() == 0)
                .count();
        if (snapshot.loans().size() + newLoanCount > LoanLimits.LOANS_MAX) {
            cells.reportProblem(
                    Refusal.limitReached("loansMax", LoanLimits.LOANS_MAX).text());
        }
    }

    private static DisplacedCounter checkRules(
            ImportJob job, List<PlaceChange> changes, boolean removeMissing, int batchRows, CellReader cells) {
        var displaced = new DisplacedCounter();
        int doneCount = 0;
        while (doneCount < changes.size() && cells.problemCount() < REFUSALS_MAX) {
            job.reportProgress(ImportProgress.Step.CHECKING, doneCount, changes.size());
            ImportLoans command = buildBatch(changes, doneCount, removeMissing, batchRows);
            Decision decision = job.dryRun(command);
            if (decision.outcome() instanceof Outcome.Rejected rejection) {
                doneCount += rejection.item().orElseThrow(() -> new FailureException(new Failure.Rejected(rejection)));
                PlaceChange refusedChange = changes.get(doneCount - 1);
                cells.reportProblem(
                        refusedChange.row(),
                        "",
                        refusalText(
                                rejection,
                                !removeMissing && !refusedChange.missing().isEmpty()));
            } else {
                displaced.add(job, decision);
                doneCount += command.items().size();
            }
        }
        return displaced;
    }

    private static String refusalText(Outcome.Rejected rejection, boolean keepsMissingLoan) {
        if (rejection.refusal() == Refusal.PLACE_IN_USE) {
            return "this place belongs to an allocation or was just added, so an import can't change it";
        }
        return rejection.text()
                + (keepsMissingLoan ? ". It has a loan that the file lacks: end it, or remove missing loans" : "");
    }

    /**
     * Returns the command for the next batch of places, starting at index {@code from}. The changes to one place are
     * never split across batches.
     */
    private static ImportLoans buildBatch(List<PlaceChange> changes, int from, boolean removeMissing, int rowsMax) {
        List<ImportLoans.Item> items = new ArrayList<>();
        int recordCount = 0;
        for (int index = from; index < changes.size() && recordCount < rowsMax; index++) {
            PlaceChange change = changes.get(index);
            items.add(
                    new ImportLoans.Item(change.after(), change.loans(), removeMissing ? change.missing() : List.of()));
            recordCount += 1 + change.loans().size() + change.missing().size();
        }
        return new ImportLoans(items);
    }

    /** Copies all loan places and loans from the state. The supplier turns them into rows, on another thread. */
    public static Supplier<Iterable<List<String>>> export(LibraryState state, Instant now) {
        StoredLoans.StateCopy snapshot = StoredLoans.StateCopy.of(state, now);
        return () -> new StoredLoans(snapshot).toExportRows();
    }
}
