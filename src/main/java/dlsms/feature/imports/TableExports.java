package dlsms.feature.imports;

import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.LibraryState;
import dlsms.feature.imports.hours.HoursImports;
import dlsms.feature.imports.loans.LoanImports;
import dlsms.feature.imports.people.PeopleTable;
import dlsms.feature.imports.reservations.ReservationExport;
import dlsms.feature.imports.reservations.ReservationImports;
import dlsms.feature.imports.rules.RuleImports;
import dlsms.feature.imports.seats.SeatTable;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.RecordTable;
import dlsms.integration.sheet.SheetWriter;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.CallTimeouts;
import dlsms.service.Exports;
import dlsms.service.Gateway;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Exports records as spreadsheets that can be imported again: as an Excel workbook, or else as CSV. Thread-safe. */
public record TableExports(Gateway gateway, ImportQueue queue) {

    public byte[] people(Call call, boolean asExcel) {
        byte[] file = export(call, state -> rowsOf(new PeopleTable(), state), asExcel);
        Exports.audit(gateway, call, Optional.empty());
        return file;
    }

    public byte[] seats(Call call, boolean asExcel) {
        return export(call, state -> rowsOf(new SeatTable().forLibrary(state), state), asExcel);
    }

    public byte[] openingHours(Call call, boolean asExcel) {
        return export(call, state -> HoursImports.export(state, gateway.now()), asExcel);
    }

    public byte[] bookingRules(Call call, boolean asExcel) {
        return export(call, RuleImports::export, asExcel);
    }

    public byte[] loans(Call call, boolean asExcel) {
        byte[] file = export(call, state -> LoanImports.export(state, gateway.now()), asExcel);
        Exports.audit(gateway, call, "loans");
        return file;
    }

    public byte[] reservations(Call call, ReservationExport.Days days, boolean asExcel) {
        byte[] file = queue.export(call, job -> new ReservationImports(gateway).export(job, days, asExcel));
        Exports.audit(gateway, call.withTimeout(CallTimeouts.MAX), "reservations");
        return file;
    }

    /** @param copy copies the records on the main loop's thread, and leaves building the rows to its supplier */
    private byte[] export(Call call, Function<LibraryState, Supplier<Iterable<List<String>>>> copy, boolean asExcel) {
        Supplier<Iterable<List<String>>> rows = gateway.read(call, copy);
        return Blocking.compute(() -> SheetWriter.write(rows.get(), asExcel));
    }

    private static <R extends StateRecord> Supplier<Iterable<List<String>>> rowsOf(
            RecordTable<?, R> table, LibraryState state) {
        List<R> existing = table.existingRecords(state);
        Calendars calendars = state.calendars();
        return () -> {
            // Skip erased accounts: they are removed soon, and importing their rows would then create new accounts.
            List<R> records = existing.stream()
                    .filter(record -> !(record instanceof User user && user.isErasedPlaceholder()))
                    .toList();
            Stream<List<String>> header = records.stream()
                    .limit(1)
                    .map(first -> table.toExportedCells(first, calendars).stream()
                            .map(RecordTable.Cell::column)
                            .toList());
            Stream<List<String>> rows = records.stream()
                    .map(record -> table.toExportedCells(record, calendars).stream()
                            .map(RecordTable.Cell::text)
                            .toList());
            return Stream.concat(header, rows)::iterator;
        };
    }
}
