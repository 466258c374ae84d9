package dlsms.core.rules.accounts;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountSecurity;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.RevokedSessions;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.function.UnaryOperator;

/** Regenerates calendar feed URLs, ends individual sessions, and records exports of personal data. */
public final class PrivacyRules {

    private PrivacyRules() {}

    public static Decision decide(RuleContext context, PrivacyCommand command) {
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
                        access -> withSessionEnded(access, end, context.now()));
            case PrivacyCommand.NoteExport export ->
                export.user()
                        .map(id -> UserRules.updateUser(context, id, Cause.DATA_EXPORTED, same -> same))
                        .orElseGet(() -> Decision.of(
                                new Outcome.Done(),
                                new LibraryEvent.OperationExecuted("export of " + export.describeExport(), "")));
        };
    }

    private static AccountAccess withSessionEnded(AccountAccess access, PrivacyCommand.EndSession end, Instant now) {
        AccountSecurity security = access.security();
        return end.until()
                .map(until -> access.with(security.with(
                        security.revokedSessions().with(new RevokedSessions.Session(end.signIn(), until), now))))
                .orElseGet(() -> access.withEndedSession(end.signIn(), now));
    }

    private static Decision changeAccess(
            RuleContext context, UserId id, Cause cause, UnaryOperator<AccountAccess> change) {
        if (!context.actor().mayActFor(id)) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return UserRules.updateUser(
                context,
                id,
                cause,
                user -> user.with(
                        user.details().with(change.apply(user.details().access()))));
    }
}
