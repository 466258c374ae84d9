package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OneTimeCode;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.TypedText;
import dlsms.core.seat.value.UserId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The import of one list of users. */
final class UserImport {

    private final RuleContext context;
    private final Policy policy;
    private final int codeDays;
    private final Map<String, User> seen = new TreeMap<>(); // keyed by the normalized student ID
    private final Map<String, String> givenCards = new TreeMap<>(); // the keys of seen, by card
    private final Map<UserId, User> withoutCard = new TreeMap<>();
    private final ImportedChanges changes = new ImportedChanges();

    UserImport(RuleContext context, Policy policy, int codeDays) {
        this.context = context;
        this.policy = policy;
        this.codeDays = codeDays;
    }

    ImportedChanges changes() {
        return changes;
    }

    /** Applies a row. Returns its refusal, or empty if it was accepted. */
    Optional<Outcome.Rejected> take(SeatCommand.UserRow row) {
        SeatState state = context.state();
        String key = TypedText.key(row.studentId());
        Optional<User> before = Optional.ofNullable(seen.get(key))
                .or(() ->
                        state.userByStudentId(row.studentId()).map(user -> withoutCard.getOrDefault(user.id(), user)));
        if (before.isPresent()) {
            if (context.actor().user().equals(before.get().id()) && row.change().isHarsh()) {
                return Optional.of(Refusal.OWN_ACCOUNT.rejected());
            }
            Optional<Outcome.Rejected> refused = CredentialRules.refused(context, before.get(), row.change())
                    .or(() -> cardRefused(before.get(), row.change()));
            if (refused.isPresent()) {
                return refused;
            }
            takeCard(before.get(), row.change());
            User after = UserRules.applied(context, row.change(), before.get());
            if (after.life().endedByStaff()) {
                // The person is on the university's list again.
                after = CredentialRules.withSessionsEnded(
                        context, after, after.with(after.life().kept()));
            }
            changes.change(Cause.USER_CHANGED, before.get(), after);
            seen.put(key, after);
            return Optional.empty();
        }
        if (state.isTaken(row.studentId(), new UserId(0))) {
            return Optional.of(Refusal.STUDENT_ID_TAKEN.rejected());
        }
        if (Capacity.users(state) + changes.added() >= policy.usersMax()) {
            return Optional.of(Refusal.limitReached("usersMax", policy.usersMax()));
        }
        User blank = blank(row);
        Optional<Outcome.Rejected> refused = cardRefused(blank, row.change());
        if (refused.isPresent()) {
            return refused;
        }
        takeCard(blank, row.change());
        User user = UserRules.applied(context, row.change(), blank);
        changes.add(Cause.USER_REGISTERED, user);
        seen.put(key, user);
        return Optional.empty();
    }

    /** Refuses to take a card from an operator or from full staff, whose accounts an administrator may not change. */
    private Optional<Outcome.Rejected> cardRefused(User user, UserChange change) {
        boolean isRefused = context.has(Behaviour.CREDENTIAL_ORIGINS)
                && CredentialRules.isByAdministrator(context)
                && UserRules.holdersOfNewCard(context, user, change).stream()
                        .anyMatch(holder -> holder.role() != Role.STUDENT);
        return isRefused ? Optional.of(Refusal.CARD_TAKEN.rejected()) : Optional.empty();
    }

    /** Takes the card that a row gives to the user from whoever had it, because the university's list is decisive. */
    private void takeCard(User user, UserChange change) {
        String card = change.texts().getOrDefault(ProfileField.CARD, "");
        if (!context.has(Behaviour.UNIQUE_CARDS)
                || TypedText.key(card).isEmpty()
                || TypedText.same(card, user.standing().card())) {
            return;
        }
        Stream<User> holders = Stream.concat(
                UserRules.holdersOfNewCard(context, user, change).stream(),
                Stream.ofNullable(givenCards.put(TypedText.key(card), TypedText.key(user.studentId())))
                        .map(seen::get));
        for (User known : holders.toList()) {
            String key = TypedText.key(known.studentId());
            User holder = Optional.ofNullable(seen.get(key))
                    .filter(same -> same.id().equals(known.id()))
                    .orElse(withoutCard.getOrDefault(known.id(), known));
            if (TypedText.same(holder.standing().card(), card)) {
                User after =
                        UserChange.NONE.with(ProfileField.CARD, Optional.of("")).of(holder);
                changes.addEvents(List.of(SeatEvent.Changed.updated(Cause.USER_CHANGED, holder, after)));
                withoutCard.put(after.id(), after);
                seen.replace(key, holder, after);
            }
        }
    }

    private User blank(SeatCommand.UserRow row) {
        Optional<OneTimeCode> code = Optional.of(row.codeHash())
                .filter(hash -> !hash.isEmpty())
                .map(hash -> CredentialRules.code(context, hash, codeDays));
        String id = TypedText.clean(row.studentId());
        var number = new UserId(context.state().lastIds().user() + 1 + changes.added());
        return new User(number, id, id, "", Role.STUDENT, context.now(), AccountStanding.NEW.with(code));
    }
}
