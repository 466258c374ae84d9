package dlsms.core.rules.administration;

import dlsms.core.model.AccountLifecycle;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.state.AccountReview;
import dlsms.core.model.state.UnusedAccountExpiry;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.accounts.CredentialRules;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.settings.MessageRules;
import dlsms.core.rules.settings.PlaceRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rules for account expiry. {@link AccountReview} determines when each step is due. */
public final class AccountExpiryRules {

    private AccountExpiryRules() {}

    public static Decision decide(RuleContext context, AccountCommand command) {
        var review = new AccountReview(context.state(), context.now());
        return switch (command) {
            case AccountCommand.SetUnusedMonths(int months) -> setUnusedMonths(context, months);
            case AccountCommand.NoteUse(List<UserId> users) ->
                forEachUser(
                        context,
                        users,
                        user -> review.shouldRecordUse(user) ? Stream.of(recordUse(context, user)) : Stream.empty());
            case AccountCommand.EndAccounts(List<UserId> users, int days) ->
                forEachUser(
                        context,
                        users,
                        user -> user.canExpire() && !user.lifecycle().endedByStaff()
                                ? Stream.of(announceExpiry(context, user, Duration.ofDays(days), true))
                                : Stream.empty());
            case AccountCommand.ReviewAccounts(List<UserId> users) ->
                forEachUser(
                        context,
                        users,
                        user -> review.nextStep(user).stream().flatMap(step -> performStep(context, user, step)));
        };
    }

    private static Decision setUnusedMonths(RuleContext context, int months) {
        var setting = new UnusedAccountExpiry(
                months,
                UnusedAccountExpiry.of(context.state())
                        .map(UnusedAccountExpiry::since)
                        .orElse(context.now()));
        return PlaceRules.change(context, Cause.UNUSED_MONTHS_SET, setting.toChange(), Scope.ALL);
    }

    /** Applies a change to each account, skipping those that have been removed meanwhile. */
    private static Decision forEachUser(
            RuleContext context, List<UserId> users, Function<User, Stream<LibraryEvent>> change) {
        if (users.size() > AccountCommand.ACCOUNTS_MAX) {
            return Decision.of(Refusal.limitReached("accountsPerEntryMax", AccountCommand.ACCOUNTS_MAX));
        }
        var events = new ArrayList<LibraryEvent>();
        new TreeSet<>(users)
                .forEach(id -> context.state().user(id).stream().flatMap(change).forEach(events::add));
        var removedUsers = new TreeSet<UserId>();
        for (LibraryEvent event : events) {
            if (event instanceof LibraryEvent.Changed changed && changed.cause() == Cause.ACCOUNT_REMOVED) {
                removedUsers.add(((User) changed.record()).id());
            }
        }
        if (!removedUsers.isEmpty()) {
            MessageRules.removeMessagesOf(context, removedUsers::contains).ifPresent(events::add);
        }
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private static Stream<LibraryEvent> performStep(RuleContext context, User user, AccountReview.Step step) {
        return switch (step) {
            case NOTE_USE -> Stream.of(recordUse(context, user));
            case ANNOUNCE_END -> Stream.of(announceExpiry(context, user, AccountReview.NOTICE_PERIOD, false));
            case KEEP ->
                Stream.of(LibraryEvent.Changed.updated(
                        Cause.ACCOUNT_KEPT,
                        user,
                        CredentialRules.withSessionsEnded(
                                context, user, user.with(user.lifecycle().withoutExpiry()))));
            case END -> removeAccount(context, user, Optional.of(ErasureRules.erasureEvent(user, context.now())));
            case REMOVE -> removeAccount(context, user, Optional.empty());
        };
    }

    private static LibraryEvent recordUse(RuleContext context, User user) {
        Cause cause = user.lifecycle().expiresAt().isPresent() ? Cause.ACCOUNT_KEPT : Cause.ACCOUNT_USED;
        return LibraryEvent.Changed.updated(
                cause,
                user,
                CredentialRules.withSessionsEnded(context, user, user.with(AccountLifecycle.usedAt(context.now()))));
    }

    private static LibraryEvent announceExpiry(RuleContext context, User user, Duration noticePeriod, boolean byStaff) {
        AccountLifecycle newLifecycle =
                user.lifecycle().withExpiry(context.now().plus(noticePeriod), byStaff);
        return LibraryEvent.Changed.updated(Cause.ACCOUNT_ENDS, user, user.with(newLifecycle));
    }

    /**
     * Removes the account and its waitlist entries. An account with an open offer is never removed, so no seat has to
     * be offered to the next waiting user.
     */
    private static Stream<LibraryEvent> removeAccount(
            RuleContext context, User user, Optional<LibraryEvent.Changed> erasure) {
        var events = new ArrayList<LibraryEvent>();
        context.state()
                .waitlistOf(user.id())
                .forEach(entry -> events.add(LibraryEvent.Changed.removed(Cause.WAITLIST_LEFT, entry)));
        events.addAll(ErasureRules.erasePersonalInput(context, user.id()));
        erasure.ifPresent(events::add);
        events.add(LibraryEvent.Changed.removed(
                Cause.ACCOUNT_REMOVED, erasure.map(LibraryEvent.Changed::record).orElse(user)));
        return events.stream();
    }
}
