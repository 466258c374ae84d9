package dlsms.feature.imports;

import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.command.ImportLoans;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.feature.imports.LoanTable.PlaceChange;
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
record LoanImports(Gateway gateway, ImportQueue queue) {

    private static final int ROWS_MAX = LoanLimits.LOAN_PLACES_MAX + LoanLimits.LOANS_MAX;

    /** Each refused place costs another decision on the main loop, so the check stops after this many. */
    private static final int REFUSALS_MAX = 100;

    /** @param removeMissing whether to delete the loans that the report lists as missing */
    CompletableFuture<Result<ImportReport>> take(
            Call call, Upload upload, boolean validateOnly, boolean removeMissing) {
        TableSource source = LoanColumns.SOURCE;
        return Inputs.check(gateway.tooNew(Behaviour.LOAN_IMPORTS))
                .then(valid -> queue.submit(
                        call,
                        source.kind(),
                        upload,
                        List.of(removeMissing),
                        validateOnly,
                        job -> source.take(job, file -> take(job, file, validateOnly, removeMissing))));
    }

    private ImportReport take(ImportJob job, SheetFile.Table file, boolean validateOnly, boolean removeMissing) {
        if (file.lines().size() > ROWS_MAX) {
            return ImportReport.unreadable("a table of loans has at most " + ROWS_MAX + " rows");
        }
        StoredLoans.Snapshot snapshot = job.read(this::snapshot);
        var cells = job.cells(snapshot.calendars());
        var table = new LoanTable(job, file, snapshot, cells);
        List<PlaceChange> changes = table.compare().stream()
                .filter(each -> each.hasEffect(removeMissing))
                .toList();
        checkLimits(snapshot, changes, cells);
        if (cells.problemCount() == 0) {
            table.tiePlaces();
            checkRules(job, changes, removeMissing, cells);
        }
        ImportReport report = table.report();
        if (validateOnly || !report.isValid()) {
            return report;
        }
        int done = 0;
        while (done < changes.size()) {
            job.at(ImportProgress.Step.WRITING, done, changes.size());
            ImportLoans command = batch(changes, done, removeMissing);
            job.write(command, command.toString());
            done += command.items().size();
        }
        return report.done(List.of());
    }

    private static void checkLimits(StoredLoans.Snapshot snapshot, List<PlaceChange> changes, TableRows cells) {
        long places =
                changes.stream().filter(each -> each.after().number() == 0).count();
        if (snapshot.places().size() + places > LoanLimits.LOAN_PLACES_MAX) {
            cells.problem(Refusal.limitReached("loanPlacesMax", LoanLimits.LOAN_PLACES_MAX)
                    .text());
        }
        long loans = changes.stream()
                .flatMap(each -> each.loans().stream())
                .filter(row -> row.loan() == 0)
                .count();
        if (snapshot.loans().size() + loans > LoanLimits.LOANS_MAX) {
            cells.problem(Refusal.limitReached("loansMax", LoanLimits.LOANS_MAX).text());
        }
    }

    private static void checkRules(ImportJob job, List<PlaceChange> changes, boolean removeMissing, TableRows cells) {
        int done = 0;
        while (done < changes.size() && cells.problemCount() < REFUSALS_MAX) {
            job.at(ImportProgress.Step.CHECKING, done, changes.size());
            ImportLoans command = batch(changes, done, removeMissing);
            if (job.decide(command).outcome() instanceof Outcome.Rejected why) {
                done += why.item().orElseThrow(() -> new ImportJob.Stopped(new Failure.Rejected(why)));
                PlaceChange refused = changes.get(done - 1);
                cells.problem(
                        refused.row(),
                        "",
                        text(why, !removeMissing && !refused.missing().isEmpty()));
            } else {
                done += command.items().size();
            }
        }
    }

    private static String text(Outcome.Rejected why, boolean keepsMissingLoan) {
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
        for (int at = from; at < changes.size() && records < ImportJob.BATCH_ROWS; at++) {
            PlaceChange change = changes.get(at);
            items.add(
                    new ImportLoans.Item(change.after(), change.loans(), removeMissing ? change.missing() : List.of()));
            records += 1 + change.loans().size() + change.missing().size();
        }
        return new ImportLoans(items);
    }

    /** @param excel true for an Excel workbook, false for CSV */
    CompletableFuture<Result<byte[]>> export(Call call, boolean excel) {
        return gateway.read(call, this::snapshot)
                .thenCompose(result ->
                        gateway.runAsync(() -> result.map(all -> SheetWriter.file(new StoredLoans(all).rows(), excel))))
                .thenCompose(file -> Exports.recorded(gateway, call, "loans", file));
    }

    private StoredLoans.Snapshot snapshot(SeatState state) {
        return StoredLoans.Snapshot.of(state, gateway.now());
    }
}
