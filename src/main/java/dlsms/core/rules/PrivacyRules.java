package dlsms.core.rules;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.AccountSecurity;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.RevokedSessions;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.function.UnaryOperator;

/** Renews calendar addresses, ends single sessions, and records exports of personal data. */
final class PrivacyRules {

    private PrivacyRules() {}

    static Decision decide(RuleContext context, PrivacyCommand command) {
        return switch (command) {
            case PrivacyCommand.SetTerms set -> TermsRules.set(context, set);
            case PrivacyCommand.AcceptTerms(int version, String language) ->
                TermsRules.accept(context, version, language);
            case PrivacyCommand.RenewCalendar(UserId user) ->
                changeAccess(
                        context, user, Cause.CALENDAR_RENEWED, access -> access.withRenewedCalendar(context.now()));
            case PrivacyCommand.EndSession end ->
                changeAccess(
                        context,
                        end.user(),
                        end.until().isPresent() && context.actor().user().equals(end.user())
                                ? Cause.OWN_SESSION_ENDED
                                : Cause.SESSION_ENDED,
                        access -> ended(access, end, context.now()));
            case PrivacyCommand.NoteExport export ->
                export.user()
                        .map(id -> UserRules.changed(context, id, Cause.DATA_EXPORTED, same -> same))
                        .orElseGet(() -> Decision.of(
                                new Outcome.Done(),
                                new SeatEvent.OperationExecuted("export of " + export.subject(), "")));
        };
    }

    private static AccountAccess ended(AccountAccess access, PrivacyCommand.EndSession end, Instant now) {
        AccountSecurity security = access.security();
        return end.until()
                .map(until -> access.with(
                        security.with(security.revoked().with(new RevokedSessions.Session(end.signIn(), until), now))))
                .orElseGet(() -> access.withEndedSession(end.signIn(), now));
    }

    private static Decision changeAccess(
            RuleContext context, UserId id, Cause cause, UnaryOperator<AccountAccess> change) {
        if (!context.actor().mayActFor(id)) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return UserRules.changed(
                context,
                id,
                cause,
                user -> user.with(
                        user.standing().with(change.apply(user.standing().access()))));
    }
}
