package dlsms.core.rules.accounts;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.TermsOfUse;
import dlsms.core.model.User;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LendingCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.settings.PlaceRules;

/**
 * Rules for setting and accepting the terms of use. Also defines which commands require the user to have accepted the
 * terms.
 */
public final class TermsRules {

    private TermsRules() {}

    static Decision set(RuleContext context, PrivacyCommand.SetTerms command) {
        TermsOfUse before = context.state().terms();
        boolean isRequired = !command.text().isEmpty() || !command.url().isEmpty();
        boolean isNewVersion = isRequired && !(command.correction() && before.isRequired());
        // If the command leaves out the translations, the stored ones are normally kept. They are dropped if a new
        // version changes the text. Otherwise a user could accept the new text after reading a translation of the old
        // text.
        boolean keepsTranslations = command.translations().isEmpty()
                && !command.text().isEmpty()
                && (!isNewVersion || command.text().equals(before.text()));
        var after = new TermsOfUse(
                isNewVersion ? before.version() + 1 : before.version(),
                command.text(),
                command.url(),
                keepsTranslations
                        ? before.storedTranslations()
                        : TermsOfUse.encodeTranslations(command.translations()));
        return PlaceRules.change(context, Cause.TERMS_SET, after.toChange(), Scope.ALL);
    }

    static Decision accept(RuleContext context, int version, String language) {
        TermsOfUse terms = context.state().terms();
        boolean hasText = language.isEmpty() || terms.translations().containsKey(language);
        if (!terms.isRequired() || terms.version() != version || !hasText) {
            return Decision.of(Refusal.TERMS_CHANGED.rejected());
        }
        UserId id = context.actor().user();
        if (!context.hasAccount(id)) {
            return Decision.of(Refusal.ACCOUNT_UNKNOWN.rejected());
        }
        User user = context.state().user(id).orElseThrow();
        if (terms.isAcceptedBy(user)) {
            return Decision.of(new Outcome.Changed(user.withoutSecrets()));
        }
        AccountAccess access =
                user.details().access().with(new TermsOfUse.Acceptance(version, context.now(), language));
        return UserRules.updateUser(
                context,
                id,
                Cause.TERMS_ACCEPTED,
                before -> before.with(before.details().with(access)));
    }

    /**
     * Returns whether the actor must have accepted the terms of use. This applies to commands by which users request
     * something new for themselves.
     */
    public static boolean requiresAcceptance(LibraryCommand command, UserId actor) {
        return switch (command) {
            case LibraryCommand.Reserve reserve -> reserve.user().equals(actor);
            case LibraryCommand.ReserveSeveral several -> several.user().equals(actor);
            case LibraryCommand.ReserveAny any -> any.criteria().user().equals(actor);
            case LibraryCommand.SitDown sitDown -> sitDown.user().equals(actor);
            case LibraryCommand.JoinWaitlist join -> join.user().equals(actor);
            case DrawCommand.EnterDraw enter -> enter.criteria().user().equals(actor);
            case PartyCommand.AnswerInvitation answer ->
                answer.accepted() && answer.guest().equals(actor);
            case AllocationCommand.Accept accept -> accept.user().equals(actor);
            case AllocationCommand.Apply _, LoanCommand.ExtendLoan _ -> true;
            // Users can always use, change and give up what they already have.
            case LibraryCommand.ReservationScoped _, PresenceCommand _, LendingCommand _ -> false;
            case ChangeReservations _, LibraryCommand.LeaveWaitlist _, DrawCommand.LeaveDraw _ -> false;
            // These commands process existing waitlist and draw entries. Acceptance was checked when the entries were
            // created.
            case LibraryCommand.Tick _, DrawCommand.ServeDraw _ -> false;
            case LibraryCommand.Register _,
                    LibraryCommand.AccountScoped _,
                    LibraryCommand.MessageSettingsCommand _,
                    PrivacyCommand _ -> false;
            case MessagingCommand _,
                    NameRetentionCommand _,
                    LibraryCommand.StaffOnly _,
                    LibraryCommand.StaffOrOperatorOnly _ -> false;
        };
    }
}
