package dlsms.core.rules;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.TermsOfUse;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.UserId;

/** Sets and accepts the terms of use, and lists the commands that need them. */
final class TermsRules {

    private TermsRules() {}

    static Decision set(RuleContext context, PrivacyCommand.SetTerms command) {
        TermsOfUse before = context.state().terms();
        boolean isRequired = !command.text().isEmpty() || !command.url().isEmpty();
        boolean isNewVersion = isRequired && !(command.correction() && before.isRequired());
        // Clients of 0.4 send no translations. Nobody may accept a new text by reading a translation of the old one.
        boolean keepsTranslations = command.translations().isEmpty()
                && !command.text().isEmpty()
                && (!isNewVersion || command.text().equals(before.text()));
        var after = new TermsOfUse(
                isNewVersion ? before.version() + 1 : before.version(),
                command.text(),
                command.url(),
                keepsTranslations ? before.storedTranslations() : TermsOfUse.stored(command.translations()));
        return PlaceRules.change(context, Cause.TERMS_SET, after.change(), Scope.ALL);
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
            return Decision.of(new Outcome.Changed(user.withoutHash()));
        }
        AccountAccess access =
                user.standing().access().with(new TermsOfUse.Acceptance(version, context.now(), language));
        return UserRules.changed(
                context,
                id,
                Cause.TERMS_ACCEPTED,
                before -> before.with(before.standing().with(access)));
    }

    /** Returns whether the actor asks for something new for themselves with this command. */
    static boolean areNeededFor(SeatCommand command, UserId actor) {
        return switch (command) {
            case SeatCommand.Reserve reserve -> reserve.user().equals(actor);
            case SeatCommand.ReserveSeveral several -> several.user().equals(actor);
            case SeatCommand.ReserveAny any -> any.wish().user().equals(actor);
            case SeatCommand.SitDown sitDown -> sitDown.user().equals(actor);
            case SeatCommand.JoinWaitlist join -> join.user().equals(actor);
            case DrawCommand.EnterDraw enter -> enter.wish().user().equals(actor);
            case PartyCommand.AnswerInvitation answer ->
                answer.accepted() && answer.guest().equals(actor);
            case AllocationCommand.Accept accept -> accept.user().equals(actor);
            case AllocationCommand.Apply _, LoanCommand.ExtendLoan _ -> true;
            // Users can always use, change and give up what they already have.
            case SeatCommand.OfReservation _, PresenceCommand _, LendingCommand _ -> false;
            case SeatCommand.LeaveWaitlist _, DrawCommand.LeaveDraw _ -> false;
            // Offers and draws serve entries that were checked when they were made.
            case SeatCommand.Tick _, DrawCommand.ServeDraw _ -> false;
            case SeatCommand.Register _, SeatCommand.OfAccount _, SeatCommand.OwnMessages _, PrivacyCommand _ -> false;
            case MessagingCommand _, NamesCommand _, SeatCommand.ForStaff _, SeatCommand.ForOperators _ -> false;
        };
    }
}
