package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.command.SeatCommand;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Imports lists of users and seats atomically, adding new records and updating existing ones. */
final class ImportRules {

    private final Policy policy;

    ImportRules(Policy policy) {
        this.policy = policy;
    }

    Decision users(RuleContext context, SeatCommand.ImportUsers command) {
        var list = new UserImport(context, policy, command.codeDays());
        return each(context, command.users(), list::take)
                .orElseGet(() -> list.changes().decision(List.of()));
    }

    Decision seats(RuleContext context, SeatCommand.ImportSeats command) {
        var list = new SeatImport(context, policy);
        return each(context, command.seats(), list::take).orElseGet(list::decision);
    }

    /** Applies the rows in order. Returns the first refusal, or empty if all rows were accepted. */
    private static <R> Optional<Decision> each(
            RuleContext context, List<R> rows, Function<R, Optional<Outcome.Rejected>> take) {
        int number = 0;
        for (R row : rows) {
            number += 1;
            Optional<Outcome.Rejected> refused = take.apply(row);
            if (refused.isPresent()) {
                return Optional.of(Decision.of(refused.get().ofItem(number)));
            }
        }
        return Optional.empty();
    }
}
