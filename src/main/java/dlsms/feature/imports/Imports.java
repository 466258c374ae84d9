package dlsms.feature.imports;

import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.hours.HoursImports;
import dlsms.feature.imports.loans.LoanImports;
import dlsms.feature.imports.people.PeopleTable;
import dlsms.feature.imports.reservations.ReservationImports;
import dlsms.feature.imports.rules.RuleImports;
import dlsms.feature.imports.seats.SeatTable;
import dlsms.feature.imports.table.ImportCodes;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportOptions;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.ImportTable;
import dlsms.feature.imports.table.TableImport;
import dlsms.feature.imports.table.Upload;
import dlsms.integration.auth.StrictMode;
import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.nio.charset.Charset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Imports spreadsheets of all kinds. Thread-safe. */
public final class Imports {

    private final Gateway gateway;
    private final ImportQueue queue;
    private final LoanImports loans;
    private final PeopleTable people;

    public Imports(Gateway gateway, ImportQueue queue, Supplier<Set<UserId>> notifiedOfLoanEnd, boolean isStrict) {
        this.gateway = gateway;
        this.queue = queue;
        this.loans = new LoanImports(notifiedOfLoanEnd);
        this.people = isStrict ? new PeopleTable(StrictMode.IMPORT_CODE_LIFETIME_DAYS) : new PeopleTable();
    }

    /** The kind of records in a table. */
    public enum Kind {
        PEOPLE,
        SEATS,
        OPENING_HOURS,
        BOOKING_RULES,
        LOANS,
        RESERVATIONS
    }

    private ImportTable tableFor(Kind kind, ImportJob job) {
        return switch (kind) {
            case PEOPLE -> job.read(people::forLibrary);
            case SEATS -> job.read(new SeatTable()::forLibrary);
            case OPENING_HOURS -> new HoursImports();
            case BOOKING_RULES -> new RuleImports(gateway);
            case LOANS -> loans;
            case RESERVATIONS -> new ReservationImports(gateway);
        };
    }

    /**
     * Starts an import. Any error prevents the whole import, unless the rows with errors can be skipped.
     *
     * @return waits for the report, so the caller can drop the file first; see {@link ImportQueue#submit}
     */
    public Supplier<ImportReport> start(Call call, Kind kind, Upload upload, ImportOptions options) {
        Supplier<ImportReport> report = queue.submit(
                call, kind.name(), upload, options, job -> new TableImport(job, tableFor(kind, job), options).run());
        return () -> withCodes(call, kind, report.get());
    }

    /** Completes the report of a retry, because the queue doesn't keep the one-time codes. */
    private ImportReport withCodes(Call call, Kind kind, ImportReport report) {
        return kind == Kind.PEOPLE && call.basis().isReplayed() && report.done()
                ? report.asImported(codes(call, call.requestId()))
                : report;
    }

    /**
     * Reads the table in a file, recognizing the columns by their titles rather than by a user-supplied mapping. Skips
     * lines that aren't data, such as totals.
     */
    public static SheetFile read(ImportTable table, byte[] file, Optional<Charset> encoding) {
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
    public List<ImportReport.AccountCode> codes(Call call, String importId) {
        Collection<User> users = gateway.read(call, state -> state.users());
        return Blocking.compute(() -> new ImportCodes(gateway, call.actor().user(), importId).codesFor(users.stream()));
    }
}
