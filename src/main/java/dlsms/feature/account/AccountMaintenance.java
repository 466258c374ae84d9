package dlsms.feature.account;

import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.state.AccountReview;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.AccountTracker;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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
    private volatile boolean isRecordingActivity;
    private volatile boolean isReviewing;
    private volatile UserId lastReviewedId = new UserId(0);
    private volatile Instant lastMeasurementTime = Instant.EPOCH;
    private volatile Optional<Capacity> capacity = Optional.empty();

    public AccountMaintenance(Gateway gateway) {
        this.gateway = gateway;
        this.tracker = gateway.machine().accountTracker();
    }

    /** Starts each maintenance task that is not already running. Never blocks. */
    public void startTasks() {
        List<UserId> activeUsers = isRecordingActivity ? List.of() : tracker.drainUsedAccounts(SCAN_ACCOUNTS_MAX);
        if (!activeUsers.isEmpty()) {
            isRecordingActivity = true;
            Blocking.start(() -> recordActivity(activeUsers));
        }
        if (!isReviewing && tracker.needsReview() && gateway.node().isLeader()) {
            isReviewing = true;
            Blocking.start(this::reviewAccounts);
        }
        Instant now = gateway.now();
        if (Duration.between(lastMeasurementTime, now).abs().compareTo(MEASUREMENT_INTERVAL) >= 0) {
            Blocking.start(() -> measureCapacity(now));
        }
    }

    /** Returns the cluster's capacity usage, at most a minute old, or empty just after startup. Thread-safe. */
    public Optional<Capacity> capacity() {
        return capacity;
    }

    private void measureCapacity(Instant now) {
        try {
            capacity = Optional.of(gateway.read(
                    localCall(), state -> Capacity.of(state, gateway.machine().policy(), now)));
            lastMeasurementTime = now;
        } catch (FailureException _) {
            // The next round measures again.
        }
    }

    private void recordActivity(List<UserId> activeUsers) {
        try {
            List<UserId> users = gateway.read(localCall(), state -> filterNewlyActive(state, activeUsers));
            List<UserId> firstBatch =
                    users.stream().limit(AccountCommand.ACCOUNTS_MAX).toList();
            users.stream().skip(firstBatch.size()).forEach(tracker::recordUse);
            if (!firstBatch.isEmpty()) {
                gateway.propose(Call.bySystem("", TIMEOUT), new AccountCommand.NoteUse(firstBatch));
            }
        } catch (FailureException _) {
            activeUsers.forEach(tracker::recordUse);
        } finally {
            isRecordingActivity = false;
        }
    }

    private List<UserId> filterNewlyActive(LibraryState state, List<UserId> activeUsers) {
        var review = new AccountReview(state, gateway.now());
        return activeUsers.stream()
                .filter(id -> state.user(id).filter(review::shouldRecordUse).isPresent())
                .toList();
    }

    private void reviewAccounts() {
        try {
            List<UserId> dueAccounts = gateway.read(localCall(), this::findAccountsToReview);
            if (!dueAccounts.isEmpty()) {
                gateway.propose(Call.bySystem("", TIMEOUT), new AccountCommand.ReviewAccounts(dueAccounts));
            }
        } catch (FailureException _) {
            // The accounts stay due, so a later scan finds them again.
        } finally {
            isReviewing = false;
        }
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

    /**
     * Returns a call that reads this node's local state. Stale data is harmless, because any command based on the data
     * is validated against the current state when it is applied.
     */
    private static Call localCall() {
        return Call.bySystem("", TIMEOUT).withLocalRead(0);
    }
}
