package dlsms.feature.cluster;

import dlsms.core.model.DrawResult;
import dlsms.core.model.Outcome;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import dlsms.threads.Threads;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private final AtomicBoolean isProposalInFlight = new AtomicBoolean();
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
        if (gateway.node().isLeader() && dueCommand().isPresent() && isProposalInFlight.compareAndSet(false, true)) {
            gateway.read(Call.bySystem("", COMMAND_TIMEOUT), state -> true)
                    .thenCompose(confirmed -> confirmed.then(yes -> proposeDueCommand()))
                    .whenComplete((result, error) -> {
                        if (error != null && !executor.isShutdown()) {
                            LOG.warn("event=sweep-failed", error);
                        }
                        isProposalInFlight.set(false);
                    });
        }
    }

    private void logOutage() {
        Instant end = gateway.machine().outageEnd();
        if (end.isAfter(lastOutageEnd)) {
            LOG.info("event=outage-ended time={}", end);
        }
        lastOutageEnd = end;
    }

    private CompletableFuture<Result<Outcome>> proposeDueCommand() {
        Optional<LibraryCommand> command = gateway.node().isLeader() ? dueCommand() : Optional.empty();
        return command.map(due -> gateway.propose(Call.bySystem("", COMMAND_TIMEOUT), due, CommandAnswer::outcome)
                        .thenCompose(result -> due instanceof DrawCommand
                                ? result.then(this::continueDraw)
                                : CompletableFuture.completedFuture(result)))
                .orElseGet(() -> CompletableFuture.completedFuture(Result.ok(new Outcome.Done())));
    }

    /** Proposes the next batch at once, because the day's seats are locked until the draw is over. */
    private CompletableFuture<Result<Outcome>> continueDraw(Outcome batch) {
        if (batch instanceof Outcome.Changed(DrawResult totals)) {
            LOG.info(
                    "event=draw-finished day={} entries={} without_seat={}",
                    totals.day(),
                    totals.entryCount(),
                    totals.withoutSeat());
        }
        return proposeDueCommand();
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
