package dlsms.feature.imports;

import dlsms.core.rules.Decision;
import dlsms.core.rules.SeatRules;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatState;
import dlsms.integration.auth.OneTimeCodes;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Call;
import dlsms.service.Exports;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Imports and exports spreadsheets of people and seats. An import validates the whole file first. Thread-safe. */
public final class Imports {

    /** The number of rows in one log entry. */
    static final int PIECE = 500;

    private final Gateway gateway;
    private final RecentImports recent = new RecentImports();

    public Imports(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The kind of records in a table. */
    public enum Kind {
        PEOPLE(new PeopleTable()),
        SEATS(new SeatTable());

        private final ImportTable<?, ?> table;

        Kind(ImportTable<?, ?> table) {
            this.table = table;
        }
    }

    /**
     * An uploaded spreadsheet.
     *
     * @param encoding the character encoding of a text file; empty to detect it
     */
    public record Upload(Kind kind, byte[] file, String encoding) {}

    /** @param validateOnly whether to validate only, without changing anything */
    public CompletableFuture<Result<ImportReport>> take(Call call, Upload upload, boolean validateOnly) {
        return validateOnly ? read(call, upload, true) : recent.answer(call, upload, () -> read(call, upload, false));
    }

    private CompletableFuture<Result<ImportReport>> read(Call call, Upload upload, boolean validateOnly) {
        return encoding(upload.encoding())
                .then(encoding -> gateway.runAsync(() -> read(upload.kind().table, upload.file(), encoding))
                        .thenCompose(read -> take(call, upload.kind().table, read, validateOnly)));
    }

    static Result<Optional<Charset>> encoding(String name) {
        try {
            return Result.ok(Optional.of(name).filter(text -> !text.isEmpty()).map(Charset::forName));
        } catch (IllegalArgumentException e) {
            return Result.failed(
                    Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "encoding", "nobody knows the encoding " + name));
        }
    }

    /** Reads the table in a file, skipping remark lines such as totals. */
    static SheetFile read(ImportTable<?, ?> table, byte[] file, Optional<Charset> encoding) {
        return switch (table.reader().read(file, encoding)) {
            case SheetFile.Unreadable why -> why;
            case SheetFile.Table found ->
                table.unclear(found)
                        .<SheetFile>map(SheetFile.Unreadable::new)
                        .orElseGet(() -> found.without(table::isNote));
        };
    }

    private <W, R extends StateRecord> CompletableFuture<Result<ImportReport>> take(
            Call call, ImportTable<W, R> table, SheetFile read, boolean validateOnly) {
        return switch (read) {
            case SheetFile.Unreadable(String why, List<String> titles) ->
                CompletableFuture.completedFuture(Result.ok(ImportReport.unreadable(why)));
            case SheetFile.Table found ->
                gateway.read(call, SeatState::calendars)
                        .thenCompose(result -> result.then(
                                calendars -> gateway.runAsync(() -> ImportPreview.of(table, found, calendars))
                                        .thenCompose(preview -> dryRun(call, preview))))
                        .thenCompose(previewed -> previewed.then(preview -> validateOnly || !preview.isRight()
                                ? CompletableFuture.completedFuture(
                                        new Result.Ok<>(preview.report(), previewed.basis()))
                                : change(call, preview)));
        };
    }

    /** Computes what the import would change in the current state. */
    private <W, R extends StateRecord> CompletableFuture<Result<ImportPreview<W, R>>> dryRun(
            Call call, ImportPreview<W, R> preview) {
        return gateway.read(call, preview.table()::all)
                .thenCompose(known -> known.then(all -> decide(call, preview, List.of())
                        .thenCompose(result -> result.then(decisions -> gateway.runAsync(() -> new Result.Ok<>(
                                preview.with(
                                        all,
                                        decisions,
                                        preview.table().max(gateway.machine().policy())),
                                known.basis()))))));
    }

    /**
     * Runs the rules on one batch of rows at a time, so that a long list does not delay reservations.
     *
     * @param before the decisions on the earlier batches
     */
    private <W, R extends StateRecord> CompletableFuture<Result<List<Decision>>> decide(
            Call call, ImportPreview<W, R> preview, List<Decision> before) {
        List<List<W>> pieces = pieces(preview.rows());
        if (before.size() == pieces.size()) {
            return CompletableFuture.completedFuture(Result.ok(before));
        }
        var rules = new SeatRules(gateway.machine().policy());
        SeatCommand command = preview.table().command(pieces.get(before.size()));
        return gateway.read(call, state -> rules.decide(state, call.actor(), gateway.now(), command))
                .thenCompose(result -> result.then(decision -> decide(
                        call,
                        preview,
                        Stream.concat(before.stream(), Stream.of(decision)).toList())));
    }

    private static <W> List<List<W>> pieces(List<W> rows) {
        return IntStream.iterate(0, from -> from < rows.size(), from -> from + PIECE)
                .mapToObj(from -> rows.subList(from, Math.min(from + PIECE, rows.size())))
                .toList();
    }

    private <W, R extends StateRecord> CompletableFuture<Result<ImportReport>> change(
            Call call, ImportPreview<W, R> preview) {
        String request = call.requestId().isEmpty() ? UUID.randomUUID().toString() : call.requestId();
        byte[] secret = gateway.machine().cluster().map(Cluster::tokenSecret).orElseThrow();
        return gateway.runAsync(() -> preview.prepare(new OneTimeCodes(secret), request))
                .thenCompose(prepared -> write(call, request, preview.table(), pieces(prepared.rows()))
                        .thenApply(result -> result.map(done -> preview.report().done(prepared.codes()))));
    }

    /** Writes the batches one after the other. After a failure, importing the same file again applies the rest. */
    private <W, R extends StateRecord> CompletableFuture<Result<Outcome.Imported>> write(
            Call call, String request, ImportTable<W, R> table, List<List<W>> pieces) {
        if (pieces.isEmpty()) {
            return CompletableFuture.completedFuture(Result.ok(new Outcome.Imported(0, 0)));
        }
        List<W> piece = pieces.getFirst();
        String id = UUID.nameUUIDFromBytes((request + piece).getBytes(StandardCharsets.UTF_8))
                .toString();
        return gateway.propose(call.as(id), table.command(piece), Outcome.Imported.class, imported -> imported)
                .thenCompose(result -> result.then(imported -> pieces.size() == 1
                        ? CompletableFuture.completedFuture(new Result.Ok<>(imported, result.basis()))
                        : write(call, request, table, pieces.subList(1, pieces.size()))));
    }

    /**
     * Exports all records as a spreadsheet.
     *
     * @param excel true for an Excel workbook, false for CSV
     */
    public CompletableFuture<Result<byte[]>> export(Call call, Kind kind, boolean excel) {
        return export(call, kind.table, excel)
                .thenCompose(file -> kind == Kind.PEOPLE
                        ? Exports.recorded(gateway, call, Optional.empty(), file)
                        : CompletableFuture.completedFuture(file));
    }

    private record ExportData<R>(List<R> records, Calendars calendars) {}

    private <W, R extends StateRecord> CompletableFuture<Result<byte[]>> export(
            Call call, ImportTable<W, R> table, boolean excel) {
        return gateway.read(call, state -> new ExportData<>(table.all(state), state.calendars()))
                .thenCompose(result -> result.then(
                        known -> gateway.runAsync(() -> new Result.Ok<>(file(table, known, excel), result.basis()))));
    }

    private static <W, R extends StateRecord> byte[] file(ImportTable<W, R> table, ExportData<R> known, boolean excel) {
        List<List<String>> rows = new ArrayList<>();
        // Skip erased accounts: they are removed soon, and importing their rows would then create new accounts.
        known.records().stream()
                .filter(record -> !(record instanceof User user && user.isNobody()))
                .forEach(record -> {
                    List<ImportTable.Cell> cells = table.cells(record, known.calendars());
                    if (rows.isEmpty()) {
                        rows.add(cells.stream().map(ImportTable.Cell::column).toList());
                    }
                    rows.add(cells.stream().map(ImportTable.Cell::text).toList());
                });
        return SheetWriter.file(rows, excel);
    }
}
