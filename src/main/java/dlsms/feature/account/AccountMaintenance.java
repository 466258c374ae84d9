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
    private final AccountTracker tracker;
    private CompletableFuture<?> activityWrite = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> reviewTask = CompletableFuture.completedFuture(null);
    private volatile UserId lastReviewedId = new UserId(0);
    private volatile Instant lastMeasurementTime = Instant.EPOCH;
    private volatile Optional<Capacity> capacity = Optional.empty();

    public AccountMaintenance(Gateway gateway) {
        this.gateway = gateway;
        this.tracker = gateway.machine().accountTracker();
    }

    /** Starts each maintenance task that is not already running. Never blocks. */
    public void startTasks() {
        if (activityWrite.isDone()) {
            activityWrite = recordActivity(tracker.drainUsedAccounts(SCAN_ACCOUNTS_MAX));
        }
        if (reviewTask.isDone() && tracker.needsReview() && gateway.node().isLeader()) {
            reviewTask = gateway.read(localCall(), this::findAccountsToReview)
                    .thenCompose(result -> result.then(
                            dueAccounts -> propose(dueAccounts, new AccountCommand.ReviewAccounts(dueAccounts))));
        }
        Instant now = gateway.now();
        if (Duration.between(lastMeasurementTime, now).abs().compareTo(MEASUREMENT_INTERVAL) >= 0) {
            gateway.read(localCall(), state -> measureCapacity(state, now));
        }
    }

    /** Returns the cluster's capacity usage, at most a minute old, or empty just after startup. Thread-safe. */
    public Optional<Capacity> capacity() {
        return capacity;
    }

    private boolean measureCapacity(LibraryState state, Instant now) {
        capacity = Optional.of(Capacity.of(state, gateway.machine().policy(), now));
        lastMeasurementTime = now;
        return true;
    }

    private CompletableFuture<?> recordActivity(List<UserId> activeUsers) {
        if (activeUsers.isEmpty()) {
            return activityWrite;
        }
        return gateway.read(localCall(), state -> filterNewlyActive(state, activeUsers))
                .thenCompose(result -> result.then(users -> {
                    List<UserId> firstBatch =
                            users.stream().limit(AccountCommand.ACCOUNTS_MAX).toList();
                    users.stream().skip(firstBatch.size()).forEach(tracker::recordUse);
                    return propose(firstBatch, new AccountCommand.NoteUse(firstBatch));
                }))
                .thenAccept(result -> {
                    if (result instanceof Result.Failed<?>) {
                        activeUsers.forEach(tracker::recordUse);
                    }
                });
    }

    private List<UserId> filterNewlyActive(LibraryState state, List<UserId> activeUsers) {
        var review = new AccountReview(state, gateway.now());
        return activeUsers.stream()
                .filter(id -> state.user(id).filter(review::shouldRecordUse).isPresent())
                .toList();
    }

    /** Scans the next batch of accounts and returns those due for review. The scan wraps around at the end. */
    private List<UserId> findAccountsToReview(LibraryState state) {
        List<User> batch = state.accounts().usersAfter(lastReviewedId, SCAN_ACCOUNTS_MAX);
        var review = new AccountReview(state, gateway.now());
        List<UserId> dueAccounts = batch.stream()
                .filter(review::isDue)
                .limit(AccountCommand.ACCOUNTS_MAX)
                .map(User::id)
                .toList();
        if (dueAccounts.size() == AccountCommand.ACCOUNTS_MAX) {
            lastReviewedId = dueAccounts.getLast();
        } else {
            lastReviewedId = batch.size() == SCAN_ACCOUNTS_MAX ? batch.getLast().id() : new UserId(0);
        }
        return dueAccounts;
    }

    private CompletableFuture<Result<Outcome>> propose(List<UserId> users, AccountCommand command) {
        return users.isEmpty()
                ? CompletableFuture.completedFuture(Result.ok(new Outcome.Done()))
                : gateway.propose(Call.bySystem("", TIMEOUT), command, CommandAnswer::outcome);
    }

    /**
     * Returns a call that reads this node's local state. Stale data is harmless, because any command based on the data
     * is validated against the current state when it is applied.
     */
    private static Call localCall() {
        return Call.bySystem("", TIMEOUT).withLocalRead(0);
    }
}
