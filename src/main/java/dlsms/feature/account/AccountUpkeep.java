package dlsms.feature.account;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.state.AccountReview;
import dlsms.core.seat.state.Capacity;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.AccountWatch;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the account activity that this node has seen to the log and, on the leader, scans for accounts whose review is
 * due. It also measures how full the cluster is. Only one thread may call {@link #startTasks}.
 */
public final class AccountUpkeep {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration BETWEEN_MEASUREMENTS = Duration.ofMinutes(1);

    /** The number of accounts scanned per main loop call. At this rate, 100,000 accounts take less than a minute. */
    private static final int SCANNED_MAX = 2_000;

    private final Gateway gateway;
    private final AccountWatch watch;
    private CompletableFuture<?> noting = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> reviewing = CompletableFuture.completedFuture(null);
    private volatile UserId reviewedTo = new UserId(0);
    private volatile Instant measuredAt = Instant.EPOCH;
    private volatile Optional<Capacity> capacity = Optional.empty();

    public AccountUpkeep(Gateway gateway) {
        this.gateway = gateway;
        this.watch = gateway.machine().accounts();
    }

    /** Starts each upkeep task that is not already running. Never blocks. */
    public void startTasks() {
        if (noting.isDone()) {
            noting = noteUses(watch.takeUsed(SCANNED_MAX));
        }
        if (reviewing.isDone() && watch.needsReview() && gateway.node().leads()) {
            reviewing = gateway.read(here(), this::due)
                    .thenCompose(result -> result.then(due -> propose(due, new AccountCommand.ReviewAccounts(due))));
        }
        Instant now = gateway.now();
        if (Duration.between(measuredAt, now).abs().compareTo(BETWEEN_MEASUREMENTS) >= 0) {
            gateway.read(here(), state -> measure(state, now));
        }
    }

    /** Returns the cluster's capacity usage, at most a minute old, or empty just after startup. Thread-safe. */
    public Optional<Capacity> capacity() {
        return capacity;
    }

    private boolean measure(SeatState state, Instant now) {
        capacity = Optional.of(Capacity.of(state, gateway.machine().policy(), now));
        measuredAt = now;
        return true;
    }

    private CompletableFuture<?> noteUses(List<UserId> used) {
        if (used.isEmpty()) {
            return noting;
        }
        return gateway.read(here(), state -> worthNoting(state, used))
                .thenCompose(result -> result.then(users -> {
                    List<UserId> first =
                            users.stream().limit(AccountCommand.ACCOUNTS_MAX).toList();
                    users.stream().skip(first.size()).forEach(watch::use);
                    return propose(first, new AccountCommand.NoteUse(first));
                }))
                .thenAccept(result -> {
                    if (result instanceof Result.Failed<?>) {
                        used.forEach(watch::use);
                    }
                });
    }

    private List<UserId> worthNoting(SeatState state, List<UserId> used) {
        var review = new AccountReview(state, gateway.now());
        return used.stream()
                .filter(id -> state.user(id).filter(review::isUseNew).isPresent())
                .toList();
    }

    /** Scans the next batch of accounts and returns those due for review. The scan wraps around at the end. */
    private List<UserId> due(SeatState state) {
        List<User> next = state.accounts().after(reviewedTo, SCANNED_MAX);
        var review = new AccountReview(state, gateway.now());
        List<UserId> due = next.stream()
                .filter(review::isDue)
                .limit(AccountCommand.ACCOUNTS_MAX)
                .map(User::id)
                .toList();
        if (due.size() == AccountCommand.ACCOUNTS_MAX) {
            reviewedTo = due.getLast();
        } else {
            reviewedTo = next.size() == SCANNED_MAX ? next.getLast().id() : new UserId(0);
        }
        return due;
    }

    private CompletableFuture<Result<Outcome>> propose(List<UserId> users, AccountCommand command) {
        return users.isEmpty()
                ? CompletableFuture.completedFuture(Result.ok(new Outcome.Done()))
                : gateway.propose(Call.bySystem("", TIMEOUT), command, SeatAnswer::outcome);
    }

    /** Returns a call that reads this node's local state. Stale data is harmless, because the rules check again. */
    private static Call here() {
        return Call.bySystem("", TIMEOUT).here(0);
    }
}
