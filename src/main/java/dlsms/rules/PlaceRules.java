package dlsms.rules;

import dlsms.seat.Cause;
import dlsms.seat.Level;
import dlsms.seat.PlaceDetails;
import dlsms.seat.PlaceRecord;
import dlsms.seat.PlaceTable;
import dlsms.seat.Refusal;
import dlsms.seat.Scope;
import dlsms.seat.SeatCommand;
import java.util.Optional;

/** Changes what is said of the library, its branches and areas. */
final class PlaceRules {

    private PlaceRules() {}

    static Decision change(RuleContext context, SeatCommand.ChangePlace command) {
        return context.at(
                command.scope(),
                // Below level 2 nothing could be said of the whole library.
                scope -> scope.branch().isEmpty() && !context.isFrom(Level.TWO)
                        ? Decision.of(Refusal.BRANCH_UNKNOWN.rejected())
                        : change(context, Cause.PLACE_CHANGED, command.change(), scope));
    }

    static Decision change(RuleContext context, Cause cause, PlaceDetails.Change change, Scope scope) {
        PlaceTable<PlaceDetails> details = context.state().places().details();
        Optional<PlaceDetails> before = details.get(scope);
        return details.numberFor(scope)
                .map(number -> change.of(before.orElse(PlaceDetails.none(number, scope))))
                .map(after -> Decision.set(cause, before, after, after.isEmpty()))
                .orElseGet(() -> Decision.of(Refusal.limitReached("placeDetailsMax", PlaceRecord.NUMBERS_MAX)));
    }
}
