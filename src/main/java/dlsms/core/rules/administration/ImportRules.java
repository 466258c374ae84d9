package dlsms.core.rules.administration;

import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.accounts.UserImport;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Imports lists of users and seats atomically, adding new records and updating existing ones. */
public final class ImportRules {

    private final Policy policy;

    public ImportRules(Policy policy) {
        this.policy = policy;
    }

    public Decision importUsers(RuleContext context, LibraryCommand.ImportUsers command) {
        var importer = new UserImport(context, policy, command.codeDays());
        return applyRows(command.users(), importer::applyRow)
                .orElseGet(() -> importer.changes().toDecision(List.of()));
    }

    public Decision importSeats(RuleContext context, LibraryCommand.ImportSeats command) {
        var importer = new SeatImport(context, policy);
        return applyRows(command.seats(), importer::applyRow).orElseGet(importer::decision);
    }

    /** Applies the rows in order. Returns the first refusal, or empty if all rows were accepted. */
    private static <R> Optional<Decision> applyRows(List<R> rows, Function<R, Optional<Outcome.Rejected>> applyRow) {
        int rowNumber = 0;
        for (R row : rows) {
            rowNumber += 1;
            Optional<Outcome.Rejected> refusal = applyRow.apply(row);
            if (refusal.isPresent()) {
                return Optional.of(Decision.of(refusal.get().withItem(rowNumber)));
            }
        }
        return Optional.empty();
    }
}
