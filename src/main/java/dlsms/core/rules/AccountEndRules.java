package dlsms.core.rules;

import dlsms.core.seat.AccountLife;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.state.AccountReview;
import dlsms.core.seat.state.UnusedAccounts;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rules for account expiry. {@link AccountReview} determines when each step is due. */
final class AccountEndRules {

    private AccountEndRules() {}

    static Decision decide(RuleContext context, AccountCommand command) {
        var review = new AccountReview(context.state(), context.now());
        return switch (command) {
            case AccountCommand.SetUnusedMonths(int months) -> set(context, months);
            case AccountCommand.NoteUse(List<UserId> users) ->
                each(context, users, user -> review.isUseNew(user) ? Stream.of(used(context, user)) : Stream.empty());
            case AccountCommand.EndAccounts(List<UserId> users, int days) ->
                each(
                        context,
                        users,
                        user -> user.canEnd() && !user.life().endedByStaff()
                                ? Stream.of(announced(context, user, Duration.ofDays(days), true))
                                : Stream.empty());
            case AccountCommand.ReviewAccounts(List<UserId> users) ->
                each(context, users, user -> review.step(user).stream().flatMap(step -> take(context, user, step)));
        };
    }

    private static Decision set(RuleContext context, int months) {
        var setting = new UnusedAccounts(
                months,
                UnusedAccounts.of(context.state()).map(UnusedAccounts::since).orElse(context.now()));
        return PlaceRules.change(context, Cause.UNUSED_MONTHS_SET, setting.change(), Scope.ALL);
    }

    /** Applies a change to each account, skipping those that have been removed meanwhile. */
    private static Decision each(RuleContext context, List<UserId> users, Function<User, Stream<SeatEvent>> change) {
        if (users.size() > AccountCommand.ACCOUNTS_MAX) {
            return Decision.of(Refusal.limitReached("accountsPerEntryMax", AccountCommand.ACCOUNTS_MAX));
        }
        var events = new ArrayList<SeatEvent>();
        new TreeSet<>(users)
                .forEach(id -> context.state().user(id).stream().flatMap(change).forEach(events::add));
        var removed = new TreeSet<UserId>();
        for (SeatEvent event : events) {
            if (event instanceof SeatEvent.Changed changed && changed.cause() == Cause.ACCOUNT_REMOVED) {
                removed.add(((User) changed.record()).id());
            }
        }
        if (!removed.isEmpty()) {
            MessageRules.withdrawn(context, removed::contains).ifPresent(events::add);
        }
        return new Decision(new Outcome.Done(), List.copyOf(events));
    }

    private static Stream<SeatEvent> take(RuleContext context, User user, AccountReview.Step step) {
        return switch (step) {
            case NOTE_USE -> Stream.of(used(context, user));
            case ANNOUNCE_END -> Stream.of(announced(context, user, AccountReview.WARNING, false));
            case KEEP ->
                Stream.of(SeatEvent.Changed.updated(
                        Cause.ACCOUNT_KEPT,
                        user,
                        CredentialRules.withSessionsEnded(
                                context, user, user.with(user.life().kept()))));
            case END -> removed(context, user, Optional.of(EraseRules.erased(user, context.now())));
            case REMOVE -> removed(context, user, Optional.empty());
        };
    }

    private static SeatEvent used(RuleContext context, User user) {
        Cause cause = user.life().ends().isPresent() ? Cause.ACCOUNT_KEPT : Cause.ACCOUNT_USED;
        return SeatEvent.Changed.updated(
                cause,
                user,
                CredentialRules.withSessionsEnded(context, user, user.with(AccountLife.usedAt(context.now()))));
    }

    private static SeatEvent announced(RuleContext context, User user, Duration left, boolean byStaff) {
        AccountLife ending = user.life().ending(context.now().plus(left), byStaff);
        return SeatEvent.Changed.updated(Cause.ACCOUNT_ENDS, user, user.with(ending));
    }

    /** Removes the account. The user has no offer, so removing their waitlist entries affects nobody else. */
    private static Stream<SeatEvent> removed(RuleContext context, User user, Optional<SeatEvent.Changed> erasure) {
        var events = new ArrayList<SeatEvent>();
        context.state()
                .waitlistOf(user.id())
                .forEach(entry -> events.add(SeatEvent.Changed.removed(Cause.WAITLIST_LEFT, entry)));
        events.addAll(EraseRules.roomAnswersErased(context, user.id()));
        erasure.ifPresent(events::add);
        events.add(SeatEvent.Changed.removed(
                Cause.ACCOUNT_REMOVED, erasure.map(SeatEvent.Changed::record).orElse(user)));
        return events.stream();
    }
}
