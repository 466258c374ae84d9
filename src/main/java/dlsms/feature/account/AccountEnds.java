package dlsms.feature.account;

import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.state.AccountReview;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.UnusedAccounts;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lets staff view, schedule and cancel account expiry. Thread-safe. */
public final class AccountEnds {

    /** The maximum number of accounts in one request or response. */
    public static final int LISTED_MAX = 20_000;

    private static final int DAYS_MAX = 365;

    private final Gateway gateway;

    public AccountEnds(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param unusedMonths the months after which an unused account ends; 0 if unused accounts are kept
     * @param ending the number of accounts that are scheduled to end
     */
    public record Overview(int unusedMonths, int ending, Capacity capacity) {}

    public CompletableFuture<Result<Overview>> overview(Call call) {
        return gateway.read(call, this::overview);
    }

    private Overview overview(SeatState state) {
        return new Overview(
                UnusedAccounts.of(state).map(UnusedAccounts::months).orElse(0),
                state.accounts().ending(),
                Capacity.of(state, gateway.machine().policy(), gateway.now()));
    }

    public CompletableFuture<Result<Overview>> setUnusedMonths(Call call, Optional<Integer> months) {
        boolean isPossible = months.filter(
                        each -> each == 0 || each >= UnusedAccounts.MONTHS_MIN && each <= UnusedAccounts.MONTHS_MAX)
                .isPresent();
        String range = UnusedAccounts.MONTHS_MIN + " to " + UnusedAccounts.MONTHS_MAX + ", or 0";
        return Inputs.check(require(isPossible, "unused_months", "unused_months is " + range))
                .then(valid -> gateway.propose(
                        call, new AccountCommand.SetUnusedMonths(months.orElseThrow()), SeatAnswer::outcome))
                .thenCompose(done -> gateway.readAfter(call, done, (state, any) -> overview(state)));
    }

    /** Returns the accounts that are scheduled to end, earliest first. */
    public CompletableFuture<Result<List<User>>> ending(Call call) {
        return gateway.read(call, state -> List.copyOf(state.users()))
                .thenCompose(result -> result.then(users -> gateway.runAsync(() -> new Result.Ok<>(
                        users.stream()
                                .filter(user -> user.life().ends().isPresent())
                                .sorted(Comparator.comparing(
                                        user -> user.life().ends().orElseThrow()))
                                .toList(),
                        result.basis()))));
    }

    /**
     * Schedules accounts to end.
     *
     * @param days the number of days until the accounts end; 0 for the default
     */
    public CompletableFuture<Result<Overview>> end(Call call, List<UserId> users, int days) {
        int left = days == 0 ? (int) AccountReview.WARNING.toDays() : days;
        return Inputs.check(listed(users), require(left >= 1 && left <= DAYS_MAX, "days", "days is 1 to " + DAYS_MAX))
                .then(valid -> gateway.read(call, state -> cannotEnd(state, users)))
                .thenApply(result -> result.flatMap(problem -> Inputs.check(problem)))
                .thenCompose(result ->
                        result.then(valid -> write(call, users, piece -> new AccountCommand.EndAccounts(piece, left))));
    }

    private static Optional<Failure> cannotEnd(SeatState state, List<UserId> users) {
        return users.stream()
                .filter(id -> state.user(id).filter(User::canEnd).isEmpty())
                .findFirst()
                .map(id -> Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE,
                        "user_ids",
                        "account " + id + " can't end: it is unknown, erased, or belongs to staff or a device"));
    }

    /** Keeps accounts that were scheduled to end. */
    public CompletableFuture<Result<Overview>> keep(Call call, List<UserId> users) {
        return Inputs.check(listed(users)).then(valid -> write(call, users, AccountCommand.NoteUse::new));
    }

    /** Writes the accounts in batches, one after the other. Batches are idempotent, so they need no request id. */
    private CompletableFuture<Result<Overview>> write(
            Call call, List<UserId> users, Function<List<UserId>, AccountCommand> command) {
        int size = Math.min(users.size(), AccountCommand.ACCOUNTS_MAX);
        return gateway.propose(call.as(""), command.apply(users.subList(0, size)), SeatAnswer::outcome)
                .thenCompose(done -> size == users.size()
                        ? gateway.readAfter(call, done, (state, any) -> overview(state))
                        : done.then(any -> write(call, List.copyOf(users.subList(size, users.size())), command)));
    }

    private static Optional<Failure> listed(List<UserId> users) {
        return require(
                !users.isEmpty() && users.size() <= LISTED_MAX,
                "user_ids",
                "user_ids names 1 to " + LISTED_MAX + " accounts");
    }

    private static Optional<Failure> require(boolean holds, String field, String text) {
        return holds ? Optional.empty() : Optional.of(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, field, text));
    }
}
