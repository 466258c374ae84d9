package dlsms.feature.imports;

import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.value.TypedText;
import dlsms.integration.sheet.SheetFile;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Finds the accounts that are missing from a university's list of people. Thread-safe. */
public final class MissingPeople {

    private static final PeopleTable TABLE = new PeopleTable();

    private final Gateway gateway;

    public MissingPeople(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns the accounts that are not in the file and can be ended, ordered by number. Accounts that staff have
     * already ended are left out. Changes nothing.
     */
    public CompletableFuture<Result<List<User>>> find(Call call, byte[] file, String encoding) {
        return Imports.encoding(encoding)
                .then(charset -> gateway.read(call, TABLE::all)
                        .thenCompose(result -> result.then(
                                known -> gateway.runAsync(() -> missing(Imports.read(TABLE, file, charset), known)))));
    }

    private static Result<List<User>> missing(SheetFile file, List<User> known) {
        return switch (file) {
            case SheetFile.Unreadable unreadable -> bad(unreadable.why());
            case SheetFile.Table table -> missing(ImportPreview.of(TABLE, table, Calendars.NONE), known);
        };
    }

    /** Refuses a table with any invalid row, because that row's person would wrongly appear to be missing. */
    private static Result<List<User>> missing(ImportPreview<SeatCommand.UserRow, User> read, List<User> known) {
        List<ImportReport.Problem> problems =
                read.with(known, List.of(), Integer.MAX_VALUE).report().problems();
        if (!problems.isEmpty()) {
            return bad("row " + problems.getFirst().row() + ": "
                    + problems.getFirst().text());
        }
        Set<String> listed =
                read.rows().stream().map(row -> TypedText.key(row.studentId())).collect(Collectors.toSet());
        if (known.stream().noneMatch(user -> listed.contains(TypedText.key(user.studentId())))) {
            return bad("nobody in the table has an account, so it can't be the list of all people");
        }
        return Result.ok(known.stream()
                .filter(user -> user.canEnd() && !user.life().endedByStaff())
                .filter(user -> !listed.contains(TypedText.key(user.studentId())))
                .toList());
    }

    private static Result<List<User>> bad(String why) {
        return Result.failed(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "file", why));
    }
}
