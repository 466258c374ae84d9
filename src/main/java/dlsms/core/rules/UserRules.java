package dlsms.core.rules;

import dlsms.core.seat.AccountAccess;
import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.MessageChoices;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Profile;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Changes accounts, and checks whether their users may reserve. */
final class UserRules {

    private UserRules() {}

    static Decision decide(RuleContext context, SeatCommand.OwnMessages command) {
        return switch (command) {
            case SeatCommand.ChooseMessages choose -> chooseMessages(context, choose);
            case SeatCommand.Subscribe subscribe -> subscribe(context, subscribe);
            case SeatCommand.MarkAddress mark -> markAddress(context, mark);
        };
    }

    static Decision change(RuleContext context, SeatCommand.ChangeUser command) {
        // Staff can't block or demote themselves, so somebody can always restore rights.
        if (context.actor().user().equals(command.user()) && command.change().isHarsh()) {
            return Decision.of(Refusal.OWN_ACCOUNT.rejected());
        }
        if (command.change()
                .studentId()
                .filter(id -> context.state().isTaken(id, command.user()))
                .isPresent()) {
            return Decision.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (command.change().assignment().stream()
                .flatMap(given -> given.branches().stream())
                .anyMatch(each -> context.state().places().namedBranch(each).isEmpty())) {
            return Decision.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        UserChange change = withStoredNames(context, command.change());
        Optional<Outcome.Rejected> refused =
                context.state().user(command.user()).flatMap(user -> CredentialRules.refused(context, user, change));
        if (refused.isPresent()) {
            return Decision.of(refused.get());
        }
        if (context.state().user(command.user()).stream()
                .anyMatch(user -> !holdersOfNewCard(context, user, change).isEmpty())) {
            return Decision.of(Refusal.CARD_TAKEN.rejected());
        }
        // Unlinking ends all sessions, because the person who was linked by mistake may be signed in.
        Decision changed = changed(
                context,
                command.user(),
                Cause.USER_CHANGED,
                before -> change.unlink()
                        ? context.signedOut(applied(context, change, before))
                        : applied(context, change, before));
        List<SeatEvent> events = new ArrayList<>(changed.events());
        changed.events().forEach(event -> events.addAll(offersOver(context, event)));
        return new Decision(changed.outcome(), List.copyOf(events));
    }

    /**
     * Applies a change to an account. From level 3 on, a block withholds the account's rights, unless it had both the
     * block and its rights before.
     */
    static User applied(RuleContext context, UserChange change, User before) {
        User after = (context.has(Behaviour.STORED_SPELLING_IN_ASSIGNMENTS) ? withStoredNames(context, change) : change)
                .of(before);
        boolean isOldBlock =
                isBlockedStaff(before) && !before.standing().access().rightsBlocked();
        boolean withholds = context.has(Behaviour.BLOCK_WITHHOLDS_RIGHTS) && isBlockedStaff(after) && !isOldBlock;
        AccountAccess access = countedChanges(context, before, after)
                .withRightsBlocked(withholds)
                .withEmailUntrusted(before.standing().access().emailUntrusted() && haveSameEmail(before, after));
        return CredentialRules.changed(
                context, before, after.with(after.standing().with(access)));
    }

    private static boolean haveSameEmail(User before, User after) {
        return before.standing()
                .profile()
                .get(ProfileField.EMAIL)
                .equals(after.standing().profile().get(ProfileField.EMAIL));
    }

    /** Counts a replaced ID or address from level 3 on, so that hosts who entered the old one don't see the new one. */
    private static AccountAccess countedChanges(RuleContext context, User before, User after) {
        AccountAccess access = after.standing().access();
        String email = before.standing().profile().get(ProfileField.EMAIL);
        boolean ofId = !TypedText.same(before.studentId(), after.studentId());
        boolean ofEmail = !email.isEmpty()
                && !TypedText.same(email, after.standing().profile().get(ProfileField.EMAIL));
        return context.has(Behaviour.GUEST_ENTRY_PER_IDENTIFIER) ? access.withChangesCounted(ofId, ofEmail) : access;
    }

    private static UserChange withStoredNames(RuleContext context, UserChange change) {
        return change.assigned(
                change.assignment().map(given -> given.renamed(context.state().places()::branch)));
    }

    private static boolean isBlockedStaff(User user) {
        return user.standing().blocked() && user.isPrivileged();
    }

    /** Returns the other accounts that have the card which the change gives to the user. Empty below level 3. */
    static List<User> holdersOfNewCard(RuleContext context, User user, UserChange change) {
        String card = change.texts().getOrDefault(ProfileField.CARD, "");
        return context.has(Behaviour.UNIQUE_CARDS)
                        && !TypedText.same(card, user.standing().card())
                ? context.state().accounts().withCard(card)
                : List.of();
    }

    /** Ends the offers of a user who was blocked, and offers the seats to the next waiting users. */
    private static List<SeatEvent> offersOver(RuleContext context, SeatEvent event) {
        User before = (User) event.changed().flatMap(SeatEvent.Changed::before).orElseThrow();
        User after = (User) event.changed().orElseThrow().record();
        if (before.standing().blocked() || !after.standing().blocked()) {
            return List.of();
        }
        var done = new DoneSoFar();
        done.changed(after);
        return context.state().waitlistOf(after.id()).stream()
                .filter(entry -> entry.offer().isPresent())
                .flatMap(entry -> OfferRules.offerOver(context, entry, done).stream())
                .toList();
    }

    static Decision signOut(RuleContext context, SeatCommand.SignOut command) {
        if (!context.actor().mayActFor(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return changed(context, command.user(), Cause.SIGNED_OUT, context::signedOut);
    }

    private static Decision chooseMessages(RuleContext context, SeatCommand.ChooseMessages command) {
        if (!context.actor().mayActFor(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return changed(context, command.user(), Cause.MESSAGES_CHOSEN, before -> {
            SortedMap<ProfileField, String> texts = new TreeMap<>(command.texts());
            String known = before.standing().profile().get(ProfileField.MESSAGES);
            texts.computeIfPresent(ProfileField.MESSAGES, (field, text) -> MessageChoices.merged(known, text));
            User changed = applied(context, UserChange.NONE.with(texts), before);
            User after = command.pageLanguage()
                    .map(changed.standing().profile()::withPageLanguage)
                    .map(profile -> changed.with(changed.standing().with(profile)))
                    .orElse(changed);
            AccountAccess access = after.standing().access();
            boolean isUntrusted =
                    command.withoutPassword() && (access.emailUntrusted() || !haveSameEmail(before, after));
            // The user has entered a code that was sent to this address, which proves that it works.
            return texts.containsKey(ProfileField.EMAIL)
                    ? after.with(
                            after.standing().withBounce(Optional.empty()).with(access.withEmailUntrusted(isUntrusted)))
                    : after;
        });
    }

    private static Decision markAddress(RuleContext context, SeatCommand.MarkAddress command) {
        if (!context.actor().mayActFor(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        Optional<Instant> moment = command.bounces() ? Optional.of(context.now()) : Optional.empty();
        Cause cause = command.bounces() ? Cause.MAIL_BOUNCED : Cause.MESSAGES_CHOSEN;
        return context.state()
                .user(command.user())
                .filter(user -> !changes(command, user.standing().profile()))
                .map(same -> Decision.of(new Outcome.Changed(same.withoutHash())))
                .orElseGet(() -> changed(
                        context,
                        command.user(),
                        cause,
                        before -> before.with(before.standing().withBounce(moment))));
    }

    private static boolean changes(SeatCommand.MarkAddress command, Profile profile) {
        return !command.email().isEmpty()
                && profile.get(ProfileField.EMAIL).equals(command.email())
                && profile.bounced().isPresent() != command.bounces();
    }

    private static Decision subscribe(RuleContext context, SeatCommand.Subscribe command) {
        if (!context.actor().mayActFor(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        return changed(
                context,
                command.user(),
                Cause.MESSAGES_CHOSEN,
                before -> before.with(subscribed(context, before.standing(), command)));
    }

    private static AccountStanding subscribed(
            RuleContext context, AccountStanding before, SeatCommand.Subscribe command) {
        return command.keys()
                .map(keys -> before.with(new PushSubscription(command.endpoint(), keys, context.now())))
                .orElseGet(() -> before.withSubscriptions(before.subscriptions().stream()
                        .filter(each -> !each.endpoint().equals(command.endpoint()))
                        .toList()));
    }

    /** Changes an account. The caller has checked the actor's permission. */
    static Decision changed(RuleContext context, UserId id, Cause cause, UnaryOperator<User> change) {
        return context.state()
                .user(id)
                .map(before -> {
                    User after = change.apply(before);
                    return Decision.of(
                            new Outcome.Changed(after.withoutHash()), SeatEvent.Changed.updated(cause, before, after));
                })
                .orElseGet(() -> Decision.of(Refusal.ACCOUNT_UNKNOWN.rejected()));
    }

    /** Refuses a user who is blocked, or whose suspension covers the seat. */
    static Optional<Outcome.Rejected> refused(RuleContext context, UserId id, Seat seat) {
        Optional<User> user = context.state().user(id);
        if (user.isEmpty()) {
            return Optional.empty();
        }
        AccountStanding standing = user.get().standing();
        Optional<Outcome.Rejected> refused = refused(standing, context.now());
        return refused.isPresent() || standing.history().localPenalties().isEmpty()
                ? refused
                : standing.history().localPenalties().stream()
                        .filter(each -> each.place().has(seat))
                        .flatMap(each -> each.suspension(context.now()).stream())
                        .max(Comparator.naturalOrder())
                        .map(until -> Refusal.PAUSED_HERE.rejected().from(until));
    }

    /** Returns whether the user is neither blocked nor suspended in the whole library. */
    static boolean mayReserve(User user, Instant now) {
        return refused(user.standing(), now).isEmpty();
    }

    private static Optional<Outcome.Rejected> refused(AccountStanding standing, Instant now) {
        return standing.blocked()
                ? Optional.of(Refusal.BLOCKED.rejected())
                : standing.pausedUntil()
                        .filter(now::isBefore)
                        .map(until -> Refusal.PAUSED.rejected().from(until));
    }
}
