package dlsms.feature.cluster;

import dlsms.core.model.DrawResult;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.threads.Threads;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers the timed actions: no-shows, the completion of reservations, daily draws and the deletion of old history.
 * When an action is due, the leader proposes an ordinary command, with at most one in flight. The command's timestamp
 * determines its effect, so all nodes get the same result.
 *
 * <p>A leader that was stalled may have been replaced, so it confirms its leadership with a majority before proposing.
 * Runs on its own thread.
 *
 * <p>The queue of deadlines is checked four times a second. While a check-in window, a break or an offer has a
 * deadline, a tick is also proposed after 30 s without a write. So every node can recognize a gap of more than 90 s in
 * the log as an outage. Each entry that deletes old history covers only a few reservations.
 */
public final class ExpiryScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ExpiryScheduler.class);

    private static final long CHECK_INTERVAL_MILLIS = 250;
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;
    private final SecureRandom random = new SecureRandom();
    private Instant lastOutageEnd;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(Threads.named("expiry").factory());

    public ExpiryScheduler(Gateway gateway) {
        this.gateway = gateway;
        this.lastOutageEnd = gateway.machine().outageEnd();
    }

    public void start() {
        executor.scheduleWithFixedDelay(
                this::expireIfDue, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    void expireIfDue() {
        logOutage();
        if (!gateway.node().isLeader() || dueCommand().isEmpty()) {
            return;
        }
        try {
            gateway.read(Call.bySystem("", COMMAND_TIMEOUT), _ -> true); // confirms the leadership
            proposeDueCommands();
        } catch (FailureException _) {
            // The next check tries again.
        } catch (RuntimeException e) {
            if (!executor.isShutdown()) {
                LOG.warn("event=sweep-failed", e);
            }
        }
    }

    private void logOutage() {
        Instant end = gateway.machine().outageEnd();
        if (end.isAfter(lastOutageEnd)) {
            LOG.info("event=outage-ended time={}", end);
        }
        lastOutageEnd = end;
    }

    /** Follows a batch of a draw with the next command at once, because the day's seats are locked until it is over. */
    private void proposeDueCommands() {
        while (gateway.node().isLeader()) {
            Optional<LibraryCommand> due = dueCommand();
            if (due.isEmpty()) {
                return;
            }
            Outcome outcome = gateway.propose(Call.bySystem("", COMMAND_TIMEOUT), due.get())
                    .outcome();
            if (!(due.get() instanceof DrawCommand)) {
                return;
            }
            if (outcome instanceof Outcome.Changed(DrawResult totals)) {
                LOG.info(
                        "event=draw-finished day={} entries={} without_seat={}",
                        totals.day(),
                        totals.entryCount(),
                        totals.withoutSeat());
            }
        }
    }

    /** Returns the command that is due now, if any. */
    private Optional<LibraryCommand> dueCommand() {
        if (isDue(gateway.machine().nextTickAt()) || isDue(gateway.machine().nextHeartbeatAt())) {
            return Optional.of(new LibraryCommand.Tick());
        }
        if (isDue(gateway.machine().nextDrawAt())) {
            return Optional.of(new DrawCommand.ServeDraw(random.nextLong()));
        }
        return isDue(gateway.machine().nextHistoryDropAt())
                ? Optional.of(new LibraryCommand.DropHistory())
                : Optional.empty();
    }

    private boolean isDue(Optional<Instant> due) {
        return due.filter(moment -> !gateway.now().isBefore(moment)).isPresent();
    }
}
