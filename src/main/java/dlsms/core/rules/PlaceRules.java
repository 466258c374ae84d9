package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.PlaceTable;
import dlsms.core.seat.value.Behaviour;
import java.util.Optional;

/** Changes the names and details of the library, its branches and its areas. */
final class PlaceRules {

    private PlaceRules() {}

    static Decision change(RuleContext context, SeatCommand.ChangePlace command) {
        return context.at(
                command.scope(),
                // Below level 2 only branches and areas have details.
                scope -> scope.branch().isEmpty() && !context.has(Behaviour.LIBRARY_DETAILS)
                        ? Decision.of(Refusal.BRANCH_UNKNOWN.rejected())
                        : change(context, Cause.PLACE_CHANGED, command.change(), scope));
    }

    static Decision change(RuleContext context, Cause cause, PlaceDetails.Change change, Scope scope) {
        PlaceTable<PlaceDetails> details = context.state().places().details();
        Optional<PlaceDetails> before = details.get(scope);
        return details.numberFor(scope)
                .map(number -> change.of(before.orElse(PlaceDetails.none(number, scope))))
                .map(after -> after.localNames().size() > PlaceDetails.NAMES_MAX
                        ? Decision.of(Refusal.limitReached("placeNamesMax", PlaceDetails.NAMES_MAX))
                        : Decision.set(cause, before, after, after.isEmpty()))
                .orElseGet(() -> Decision.of(Refusal.limitReached("placeDetailsMax", PlaceRecord.NUMBERS_MAX)));
    }
}
