package dlsms.core.rules.administration;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.rules.accounts.AddedGroups;
import dlsms.core.rules.accounts.CredentialRules;
import dlsms.core.rules.accounts.UserRules;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.Stays;
import dlsms.core.rules.waitlist.OfferRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Changes an account, and ends the offers of a user who is blocked, and their reservations if staff ask for that. */
public final class UserChangeRules {

    private UserChangeRules() {}

    public static Decision change(RuleContext context, LibraryCommand.ChangeUser command) {
        // Staff can't block or demote themselves, so somebody can always restore rights.
        if (context.actor().user().equals(command.user()) && command.change().blocksOrDemotes()) {
            return Decision.of(Refusal.OWN_ACCOUNT.rejected());
        }
        if (command.change()
                .studentId()
                .filter(id -> context.state().isStudentIdTaken(id, command.user()))
                .isPresent()) {
            return Decision.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (command.change().assignment().stream()
                .flatMap(assignment -> assignment.branches().stream())
                .anyMatch(each -> context.state().places().findBranch(each).isEmpty())) {
            return Decision.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        UserChange change = UserRules.withResolvedBranchNames(context, command.change());
        Optional<Outcome.Rejected> refusal =
                context.state().user(command.user()).flatMap(user -> CredentialRules.check(context, user, change));
        if (refusal.isPresent()) {
            return Decision.of(refusal.get());
        }
        if (context.state().user(command.user()).stream()
                .anyMatch(user ->
                        !UserRules.holdersOfNewCard(context, user, change).isEmpty())) {
            return Decision.of(Refusal.CARD_TAKEN.rejected());
        }
        List<Reservation> cancelled = reservationsToCancel(context, command);
        int cancelledMax = context.state().policy().duePerTickMax();
        if (cancelled.size() > cancelledMax) {
            return Decision.of(Refusal.limitReached("duePerTickMax", cancelledMax));
        }
        // Unlinking ends all sessions, because the person who was linked by mistake may be signed in.
        Decision changed = UserRules.updateUser(context, command.user(), Cause.USER_CHANGED, before -> {
            User after =
                    AddedGroups.afterChangeByStaff(context, before, UserRules.applyChange(context, change, before));
            return change.unlink() ? context.signOutEverywhere(after) : after;
        });
        List<LibraryEvent> events = new ArrayList<>(changed.events());
        changed.events().forEach(event -> events.addAll(expireOffersIfBlocked(context, event)));
        cancelled.forEach(open -> events.add(
                LibraryEvent.Changed.updated(ErasureRules.causeOfEnd(open), open, Stays.vacate(context, open))));
        return new Decision(changed.outcome(), List.copyOf(events));
    }

    private static List<Reservation> reservationsToCancel(RuleContext context, LibraryCommand.ChangeUser command) {
        UserChange change = command.change();
        if (!change.blocked().orElse(false) || !change.blockOptions().cancelsReservations()) {
            return List.of();
        }
        return context.state().reservationsOf(command.user()).stream()
                .filter(each -> each.status().isOpen())
                .toList();
    }

    /** Ends the offers of a user who was blocked. */
    private static List<LibraryEvent> expireOffersIfBlocked(RuleContext context, LibraryEvent event) {
        User before = (User)
                event.recordChange().flatMap(LibraryEvent.Changed::before).orElseThrow();
        User after = (User) event.recordChange().orElseThrow().record();
        if (before.details().isBlocked() || !after.details().isBlocked()) {
            return List.of();
        }
        return context.state().waitlistOf(after.id()).stream()
                .filter(entry -> entry.offer().isPresent())
                .map(entry -> OfferRules.endForBlock(context, entry))
                .toList();
    }
}
