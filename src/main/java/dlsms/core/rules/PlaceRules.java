package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.PlaceTable;
import dlsms.core.seat.value.Behaviour;
import java.util.Optional;
import java.util.function.UnaryOperator;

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
        Decision decision = changed(context, cause, change::of, scope);
        return context.has(Behaviour.AUDITED_LIBRARY_DETAILS)
                        && !change.library().isEmpty()
                ? audited(decision)
                : decision;
    }

    /** Marks the library's details as audited. Older values get an event of their own, so that the log has them too. */
    private static Decision audited(Decision decision) {
        if (!(decision.outcome() instanceof Outcome.Changed(PlaceDetails unmarked))
                || unmarked.isAudited()
                || decision.events().isEmpty()) {
            return decision;
        }
        var event = (SeatEvent.Changed) decision.events().getFirst();
        Optional<PlaceDetails> before = event.before().map(PlaceDetails.class::cast);
        Optional<PlaceDetails> older =
                before.filter(old -> !old.library().isEmpty()).map(PlaceDetails::audited);
        return Decision.set(event.cause(), older.or(() -> before), unmarked.audited(), false)
                .after(older.stream()
                        .<SeatEvent>map(marked -> SeatEvent.Changed.updated(Cause.PLACE_CHANGED, before.get(), marked))
                        .toList());
    }

    static Decision changed(RuleContext context, Cause cause, UnaryOperator<PlaceDetails> change, Scope scope) {
        PlaceTable<PlaceDetails> details = context.state().places().details();
        Optional<PlaceDetails> before = details.get(scope);
        return details.numberFor(scope)
                .map(number -> change.apply(before.orElse(PlaceDetails.none(number, scope))))
                .map(after -> after.localNames().size() > PlaceDetails.NAMES_MAX
                        ? Decision.of(Refusal.limitReached("placeNamesMax", PlaceDetails.NAMES_MAX))
                        : Decision.set(cause, before, after, after.isEmpty()))
                .orElseGet(() -> Decision.of(Refusal.limitReached("placeDetailsMax", PlaceRecord.NUMBERS_MAX)));
    }
}
