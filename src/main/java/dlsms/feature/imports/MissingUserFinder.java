package dlsms.feature.imports;

import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.feature.imports.people.PeopleTable;
import dlsms.feature.imports.table.ImportJob;
import dlsms.feature.imports.table.ImportQueue;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.SkippedRows;
import dlsms.feature.imports.table.Upload;
import dlsms.feature.imports.table.ValidatedRows;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SkippedRowsFile;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import java.util.List;

/** Finds the accounts that are missing from a university's list of people. Thread-safe. */
public final class MissingUserFinder {

    private static final PeopleTable TABLE = new PeopleTable();

    private final ImportQueue queue;

    public MissingUserFinder(ImportQueue queue) {
        this.queue = queue;
    }

    /**
     * Returns the accounts that are not in the file and can expire, ordered by number. Accounts whose expiry staff have
     * already scheduled are left out. Changes nothing.
     */
    public List<User> find(Call call, Upload upload) {
        return queue.preview(call, upload, MissingUserFinder::find);
    }

    private static List<User> find(ImportJob job) {
        return switch (job.readFile((file, encoding) -> Imports.read(TABLE, file, encoding))) {
            case SheetFile.Unreadable unreadable -> throw invalidFile(unreadable.message());
            case SheetFile.Table table -> findMissing(table, job.read(TABLE::existingRecords));
        };
    }

    /** Refuses a table with any invalid row, because that row's person would wrongly appear to be missing. */
    private static List<User> findMissing(SheetFile.Table table, List<User> existingUsers) {
        if (SkippedRowsFile.isSourceOf(table)) {
            throw invalidFile(
                    "this file has only the rows that an import has skipped, so it can't be the list of all people");
        }
        var skipped = new SkippedRows(false);
        skipped.recordShiftedRows(table);
        var rows = new ValidatedRows<>(TABLE, table, existingUsers, Calendars.NONE, skipped);
        List<ImportReport.Problem> problems = rows.cells().problems();
        if (!problems.isEmpty()) {
            throw invalidFile("row " + problems.getFirst().row() + ": "
                    + problems.getFirst().text());
        }
        if (existingUsers.stream().allMatch(user -> rows.rowOf(user) == 0)) {
            throw invalidFile("nobody in the table has an account, so it can't be the list of all people");
        }
        return existingUsers.stream()
                .filter(user -> user.canExpire() && !user.lifecycle().endedByStaff() && rows.rowOf(user) == 0)
                .toList();
    }

    private static FailureException invalidFile(String reason) {
        return Inputs.badValue("file", reason);
    }
}
