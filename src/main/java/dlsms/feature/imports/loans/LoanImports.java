package dlsms.feature.imports.loans;

import dlsms.core.model.LoanLimits;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.feature.imports.loans.LoanTable.PlaceChange;
import dlsms.feature.imports.table.CellReader;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportProgress;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.TableSource;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Call;
import dlsms.service.Exports;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Imports and exports lockers, carrels and their loans. An import validates the whole file first. Thread-safe. */
public record LoanImports(Gateway gateway, ImportQueue queue) {

    private static final int ROWS_MAX = LoanLimits.LOAN_PLACES_MAX + LoanLimits.LOANS_MAX;

    /** Each refused place costs another decision on the main loop, so the check stops after this many. */
    private static final int REFUSALS_MAX = 100;

    /** @param removeMissing whether to delete the loans that the report lists as missing */
    public CompletableFuture<Result<ImportReport>> importFile(
            Call call, Upload upload, boolean validateOnly, boolean removeMissing) {
        TableSource source = LoanColumns.SOURCE;
        return Inputs.check(gateway.checkLevel(Behaviour.LOAN_IMPORTS))
                .then(valid -> queue.submit(
                        call,
                        source.kind(),
                        upload,
                        List.of(removeMissing),
                        validateOnly,
                        job -> source.runImport(job, file -> importFile(job, file, validateOnly, removeMissing))));
    }

    private ImportReport importFile(ImportJob job, SheetFile.Table file, boolean validateOnly, boolean removeMissing) {
        if (file.lines().size() > ROWS_MAX) {
            return ImportReport.unreadable("a table of loans has at most " + ROWS_MAX + " rows");
        }
        StoredLoans.Snapshot snapshot = job.read(this::snapshot);
        var cells = job.newCellReader(snapshot.calendars());
        var table = new LoanTable(job, file, snapshot, cells);
        List<PlaceChange> changes = table.compare().stream()
                .filter(each -> each.hasEffect(removeMissing))
                .toList();
        checkLimits(snapshot, changes, cells);
        if (cells.problemCount() == 0) {
            table.groupRowsByPlace();
            checkRules(job, changes, removeMissing, cells);
        }
        ImportReport report = table.report();
        if (validateOnly || !report.isValid()) {
            return report;
        }
        int done = 0;
        while (done < changes.size()) {
            job.reportProgress(ImportProgress.Step.WRITING, done, changes.size());
            ImportLoans command = batch(changes, done, removeMissing);
            job.write(command, command.toString());
            done += command.items().size();
        }
        return report.done(List.of());
    }

    private static void checkLimits(StoredLoans.Snapshot snapshot, List<PlaceChange> changes, CellReader cells) {
        long places =
                changes.stream().filter(each -> each.after().number() == 0).count();
        if (snapshot.places().size() + places > LoanLimits.LOAN_PLACES_MAX) {
            cells.reportProblem(Refusal.limitReached("loanPlacesMax", LoanLimits.LOAN_PLACES_MAX)
                    .text());
        }
        long loans = changes.stream()
                .flatMap(each -> each.loans().stream())
                .filter(row -> row.loan() == 0)
                .count();
        if (snapshot.loans().size() + loans > LoanLimits.LOANS_MAX) {
            cells.reportProblem(
                    Refusal.limitReached("loansMax", LoanLimits.LOANS_MAX).text());
        }
    }

    private static void checkRules(ImportJob job, List<PlaceChange> changes, boolean removeMissing, CellReader cells) {
        int done = 0;
        while (done < changes.size() && cells.problemCount() < REFUSALS_MAX) {
            job.reportProgress(ImportProgress.Step.CHECKING, done, changes.size());
            ImportLoans command = batch(changes, done, removeMissing);
            if (job.decide(command).outcome() instanceof Outcome.Rejected why) {
                done += why.item().orElseThrow(() -> new ImportJob.Stopped(new Failure.Rejected(why)));
                PlaceChange refused = changes.get(done - 1);
                cells.reportProblem(
                        refused.row(),
                        "",
                        refusalText(why, !removeMissing && !refused.missing().isEmpty()));
            } else {
                done += command.items().size();
            }
        }
    }

    private static String refusalText(Outcome.Rejected why, boolean keepsMissingLoan) {
        if (why.refusal() == Refusal.PLACE_IN_USE) {
            return "this place belongs to an allocation or was just added, so an import can't change it";
        }
        return why.text()
                + (keepsMissingLoan ? ". It has a loan that the file lacks: end it, or remove missing loans" : "");
    }

    /** Returns the command for the next places. The changes of one place are never split. */
    private static ImportLoans batch(List<PlaceChange> changes, int from, boolean removeMissing) {
        List<ImportLoans.Item> items = new ArrayList<>();
        int records = 0;
        for (int index = from; index < changes.size() && records < ImportJob.BATCH_ROWS; index++) {
            PlaceChange change = changes.get(index);
            items.add(
                    new ImportLoans.Item(change.after(), change.loans(), removeMissing ? change.missing() : List.of()));
            records += 1 + change.loans().size() + change.missing().size();
        }
        return new ImportLoans(items);
    }

    /** @param excel true for an Excel workbook, false for CSV */
    public CompletableFuture<Result<byte[]>> export(Call call, boolean excel) {
        return gateway.read(call, this::snapshot)
                .thenCompose(result -> gateway.runAsync(
                        () -> result.map(all -> SheetWriter.write(new StoredLoans(all).rows(), excel))))
                .thenCompose(file -> Exports.audit(gateway, call, "loans", file));
    }

    private StoredLoans.Snapshot snapshot(LibraryState state) {
        return StoredLoans.Snapshot.of(state, gateway.now());
    }
}
