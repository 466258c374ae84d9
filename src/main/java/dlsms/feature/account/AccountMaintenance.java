package dlsms.feature.account;

import dlsms.core.model.Outcome;
import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.state.AccountReview;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.AccountTracker;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the periodic account tasks. Each node writes the account activity that it has seen to the log, and measures
 * capacity usage. The leader also scans for accounts whose review is due. Only one thread may call {@link #startTasks}.
 */
public final class AccountMaintenance {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MEASUREMENT_INTERVAL = Duration.ofMinutes(1);

    /** The number of accounts scanned per main loop call. At this rate, 100,000 accounts take less than a minute. */
    private static final int SCAN_ACCOUNTS_MAX = 2_000;

    private final Gateway gateway;
    private final AccountTracker watch;
    private CompletableFuture<?> activityWrite = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> reviewTask = CompletableFuture.completedFuture(null);
    private volatile UserId lastReviewed = new UserId(0);
    private volatile Instant measuredAt = Instant.EPOCH;
    private volatile Optional<Capacity> capacity = Optional.empty();

    public AccountMaintenance(Gateway gateway) {
        this.gateway = gateway;
        this.watch = gateway.machine().accounts();
    }

    /** Starts each maintenance task that is not already running. Never blocks. */
    public void startTasks() {
        if (activityWrite.isDone()) {
            activityWrite = recordActivity(watch.takeUsed(SCAN_ACCOUNTS_MAX));
        }
        if (reviewTask.isDone() && watch.needsReview() && gateway.node().isLeader()) {
            reviewTask = gateway.read(localCall(), this::scanForDue)
                    .thenCompose(result -> result.then(due -> propose(due, new AccountCommand.ReviewAccounts(due))));
        }
        Instant now = gateway.now();
        if (Duration.between(measuredAt, now).abs().compareTo(MEASUREMENT_INTERVAL) >= 0) {
            gateway.read(localCall(), state -> measure(state, now));
        }
    }

    /** Returns the cluster's capacity usage, at most a minute old, or empty just after startup. Thread-safe. */
    public Optional<Capacity> capacity() {
        return capacity;
    }

    private boolean measure(LibraryState state, Instant now) {
        capacity = Optional.of(Capacity.of(state, gateway.machine().policy(), now));
        measuredAt = now;
        return true;
    }

    private CompletableFuture<?> recordActivity(List<UserId> used) {
        if (used.isEmpty()) {
            return activityWrite;
        }
        return gateway.read(localCall(), state -> withNewActivity(state, used))
                .thenCompose(result -> result.then(users -> {
                    List<UserId> first =
                            users.stream().limit(AccountCommand.ACCOUNTS_MAX).toList();
                    users.stream().skip(first.size()).forEach(watch::recordUse);
                    return propose(first, new AccountCommand.NoteUse(first));
                }))
                .thenAccept(result -> {
                    if (result instanceof Result.Failed<?>) {
                        used.forEach(watch::recordUse);
                    }
                });
    }

    private List<UserId> withNewActivity(LibraryState state, List<UserId> used) {
        var review = new AccountReview(state, gateway.now());
        return used.stream()
                .filter(id -> state.user(id).filter(review::shouldRecordUse).isPresent())
                .toList();
    }

    /** Scans the next batch of accounts and returns those due for review. The scan wraps around at the end. */
    private List<UserId> scanForDue(LibraryState state) {
        List<User> next = state.accounts().after(lastReviewed, SCAN_ACCOUNTS_MAX);
        var review = new AccountReview(state, gateway.now());
        List<UserId> due = next.stream()
                .filter(review::isDue)
                .limit(AccountCommand.ACCOUNTS_MAX)
                .map(User::id)
                .toList();
        if (due.size() == AccountCommand.ACCOUNTS_MAX) {
            lastReviewed = due.getLast();
        } else {
            lastReviewed = next.size() == SCAN_ACCOUNTS_MAX ? next.getLast().id() : new UserId(0);
        }
        return due;
    }

    private CompletableFuture<Result<Outcome>> propose(List<UserId> users, AccountCommand command) {
        return users.isEmpty()
                ? CompletableFuture.completedFuture(Result.ok(new Outcome.Done()))
                : gateway.propose(Call.bySystem("", TIMEOUT), command, CommandAnswer::outcome);
    }

    /** Returns a call that reads this node's local state. Stale data is harmless, because the rules check again. */
    private static Call localCall() {
        return Call.bySystem("", TIMEOUT).withLocalRead(0);
    }
}
