package dlsms.feature.imports;

import dlsms.core.seat.User;
import dlsms.core.seat.state.Calendars;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SkippedRowsFile;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Finds the accounts that are missing from a university's list of people. Thread-safe. */
public final class MissingPeople {

    private static final PeopleTable TABLE = new PeopleTable();

    private final ImportQueue queue;

    public MissingPeople(ImportQueue queue) {
        this.queue = queue;
    }

    /**
     * Returns the accounts that are not in the file and can be ended, ordered by number. Accounts that staff have
     * already ended are left out. Changes nothing.
     */
    public CompletableFuture<Result<List<User>>> find(Call call, Upload upload) {
        return queue.preview(call, upload, MissingPeople::find);
    }

    private static List<User> find(ImportJob job) {
        return switch (job.readFile((file, encoding) -> Imports.read(TABLE, file, encoding))) {
            case SheetFile.Unreadable unreadable -> throw bad(unreadable.why());
            case SheetFile.Table table -> missing(table, job.read(TABLE::all));
        };
    }

    /** Refuses a table with any invalid row, because that row's person would wrongly appear to be missing. */
    private static List<User> missing(SheetFile.Table table, List<User> known) {
        if (SkippedRowsFile.isSourceOf(table)) {
            throw bad("this file has only the rows that an import has skipped, so it can't be the list of all people");
        }
        var skipped = new SkippedRows(false);
        skipped.findShifted(table);
        var rows = new CheckedRows<>(TABLE, table, known, Calendars.NONE, skipped);
        List<ImportReport.Problem> problems = rows.cells().problems();
        if (!problems.isEmpty()) {
            throw bad("row " + problems.getFirst().row() + ": "
                    + problems.getFirst().text());
        }
        if (known.stream().allMatch(user -> rows.rowOf(user) == 0)) {
            throw bad("nobody in the table has an account, so it can't be the list of all people");
        }
        return known.stream()
                .filter(user -> user.canEnd() && !user.life().endedByStaff() && rows.rowOf(user) == 0)
                .toList();
    }

    private static ImportJob.Stopped bad(String why) {
        return new ImportJob.Stopped(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "file", why));
    }
}
