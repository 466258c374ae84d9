package dlsms.core.rules;

import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.value.UserId;
import java.util.Optional;

/** Renews calendar addresses, and records exports of personal data. */
final class PrivacyRules {

    /** The audit log's text for an export of all accounts, which changes no record. */
    private static final String ACCOUNTS_EXPORTED = "export of all accounts";

    private PrivacyRules() {}

    static Decision decide(RuleContext context, PrivacyCommand command) {
        return switch (command) {
            case PrivacyCommand.RenewCalendar(UserId user) ->
                context.actor().mayActFor(user)
                        ? UserRules.changed(
                                context, user, Cause.CALENDAR_RENEWED, before -> withRenewedCalendar(context, before))
                        : Decision.of(Refusal.NOT_ALLOWED.rejected());
            case PrivacyCommand.NoteExport(Optional<UserId> user) ->
                user.map(id -> UserRules.changed(context, id, Cause.DATA_EXPORTED, same -> same))
                        .orElseGet(() -> Decision.of(
                                new Outcome.Done(), new SeatEvent.OperationExecuted(ACCOUNTS_EXPORTED, "")));
        };
    }

    private static User withRenewedCalendar(RuleContext context, User user) {
        return user.with(user.standing().with(user.standing().access().withRenewedCalendar(context.now())));
    }
}
