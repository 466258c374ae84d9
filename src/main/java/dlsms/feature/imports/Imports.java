package dlsms.feature.imports;

import dlsms.core.model.Scope;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.feature.imports.people.PeopleTable;
import dlsms.feature.imports.table.ImportCodes;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.ImportTable;
import dlsms.feature.imports.table.SeatTable;
import dlsms.feature.imports.table.TableImport;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.auth.StrictMode;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Call;
import dlsms.service.Exports;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Imports and exports spreadsheets of people and seats. An import validates the whole file first. Thread-safe. */
public final class Imports {

    private final Gateway gateway;
    private final ImportQueue queue;
    private final PeopleTable people;

    public Imports(Gateway gateway, ImportQueue queue) {
        this(gateway, queue, false);
    }

    Imports(Gateway gateway, ImportQueue queue, boolean isStrict) {
        this.gateway = gateway;
        this.queue = queue;
        this.people = isStrict ? new PeopleTable(StrictMode.IMPORT_CODE_LIFETIME_DAYS) : new PeopleTable();
    }

    /** The kind of records in a table. */
    public enum Kind {
        PEOPLE,
        SEATS
    }

    private ImportTable<?, ?> tableFor(Kind kind) {
        return kind == Kind.PEOPLE ? people : new SeatTable();
    }

    /** @param validateOnly whether to validate only, without changing anything */
    public CompletableFuture<Result<ImportReport>> importFile(
            Call call, Kind kind, Upload upload, boolean validateOnly) {
        return queue.submit(
                        call,
                        kind.name(),
                        upload,
                        validateOnly,
                        job -> importFile(job, job.read(tableFor(kind)::forLibrary), validateOnly))
                .thenCompose(result -> kind == Kind.PEOPLE && result.basis().replayed()
                        ? result.thenRead(report -> codes(call, call.requestId())
                                .thenApply(
                                        codes -> codes.map(found -> report.done() ? report.asImported(found) : report)))
                        : CompletableFuture.completedFuture(result));
    }

    private ImportReport importFile(ImportJob job, ImportTable<?, ?> table, boolean validateOnly) {
        return table.source()
                .runImport(
                        job,
                        file -> table.checkTable(file)
                                .map(ImportReport::ofUnreadableFile)
                                .orElseGet(() -> {
                                    var rows = new TableImport<>(job, table.forFile(file, today(job)), file);
                                    ImportReport report = rows.preview(
                                            table.recordsMax(gateway.machine().policy()));
                                    return validateOnly || !report.isValid()
                                            ? report
                                            : report.asImported(
                                                    rows.write(new ImportCodes(gateway, job.user(), job.id())));
                                }));
    }

    private LocalDate today(ImportJob job) {
        return job.read(
                state -> state.calendars().at(Scope.ALL).toLocal(gateway.now()).toLocalDate());
    }

    /**
     * Reads the table in a file, recognizing the columns by their titles rather than by a user-supplied mapping. Skips
     * lines that aren't data, such as totals.
     */
    public static SheetFile read(ImportTable<?, ?> table, byte[] file, Optional<Charset> encoding) {
        return switch (table.source().read(file, encoding, Mapping.NONE)) {
            case SheetFile.Unreadable why -> why;
            case SheetFile.Table found ->
                table.checkTable(found)
                        .<SheetFile>map(SheetFile.Unreadable::new)
                        .orElseGet(() -> Mapping.NONE.applyTo(found));
        };
    }

    /**
     * Returns the unused one-time codes that one of the caller's imports created. The import may have run on any node.
     */
    public CompletableFuture<Result<List<ImportReport.AccountCode>>> codes(Call call, String importId) {
        return gateway.read(call, state -> List.copyOf(state.users()))
                .thenCompose(result -> gateway.runAsync(() -> result.map(
                        users -> new ImportCodes(gateway, call.actor().user(), importId).codesFor(users.stream()))));
    }

    /**
     * Exports all records as a spreadsheet.
     *
     * @param asExcel true for an Excel workbook, false for CSV
     */
    public CompletableFuture<Result<byte[]>> export(Call call, Kind kind, boolean asExcel) {
        return export(call, tableFor(kind), asExcel)
                .thenCompose(file -> kind == Kind.PEOPLE
                        ? Exports.audit(gateway, call, Optional.empty(), file)
                        : CompletableFuture.completedFuture(file));
    }

    private record ExportData<R extends StateRecord>(ImportTable<?, R> table, List<R> records, Calendars calendars) {}

    private <W, R extends StateRecord> CompletableFuture<Result<byte[]>> export(
            Call call, ImportTable<W, R> table, boolean asExcel) {
        return gateway.read(
                        call,
                        state -> new ExportData<>(
                                table.forLibrary(state), table.existingRecords(state), state.calendars()))
                .thenCompose(result -> result.then(
                        data -> gateway.runAsync(() -> new Result.Ok<>(writeFile(data, asExcel), result.basis()))));
    }

    private static <R extends StateRecord> byte[] writeFile(ExportData<R> data, boolean asExcel) {
        ImportTable<?, R> table = data.table();
        // Skip erased accounts: they are removed soon, and importing their rows would then create new accounts.
        List<R> records = data.records().stream()
                .filter(record -> !(record instanceof User user && user.isErasedPlaceholder()))
                .toList();
        Stream<List<String>> header = records.stream()
                .limit(1)
                .map(first -> table.toCells(first, data.calendars()).stream()
                        .map(ImportTable.Cell::column)
                        .toList());
        Stream<List<String>> rows = records.stream()
                .map(record -> table.toCells(record, data.calendars()).stream()
                        .map(ImportTable.Cell::text)
                        .toList());
        return SheetWriter.write(Stream.concat(header, rows)::iterator, asExcel);
    }
}
