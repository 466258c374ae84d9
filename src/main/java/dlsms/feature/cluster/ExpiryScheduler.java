package dlsms.feature.cluster;

import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.statemachine.SeatAnswer;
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
 * Triggers no-shows, the completion of reservations, daily draws and the deletion of old history. When one is due, the
 * leader proposes an ordinary command, one at a time. The command's timestamp determines its effect, so all nodes get
 * the same result. A leader that was stalled may have been replaced, so it first confirms its leadership with a
 * majority. Runs on its own thread.
 */
public final class ExpiryScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ExpiryScheduler.class);

    private static final long CHECK_INTERVAL_MILLIS = 250;
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

    private final Gateway gateway;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private final SecureRandom seeds = new SecureRandom();
    private Instant knownOutageEnd;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Threads.named("expiry").factory());

    public ExpiryScheduler(Gateway gateway) {
        this.gateway = gateway;
        this.knownOutageEnd = gateway.machine().outageEnd();
    }

    public void start() {
        thread.scheduleWithFixedDelay(
                this::expireIfDue, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    void expireIfDue() {
        logOutage();
        if (gateway.node().leads() && due().isPresent() && inFlight.compareAndSet(false, true)) {
            gateway.read(Call.bySystem("", COMMAND_TIMEOUT), state -> true)
                    .thenCompose(confirmed -> confirmed.then(yes -> propose()))
                    .whenComplete((result, error) -> {
                        if (error != null && !thread.isShutdown()) {
                            LOG.warn("event=sweep-failed", error);
                        }
                        inFlight.set(false);
                    });
        }
    }

    private void logOutage() {
        Instant end = gateway.machine().outageEnd();
        if (end.isAfter(knownOutageEnd)) {
            LOG.info("event=outage-ended time={}", end);
        }
        knownOutageEnd = end;
    }

    private CompletableFuture<Result<Outcome>> propose() {
        Optional<SeatCommand> command = gateway.node().leads() ? due() : Optional.empty();
        return command.map(due -> gateway.propose(Call.bySystem("", COMMAND_TIMEOUT), due, SeatAnswer::outcome)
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
                    totals.entries(),
                    totals.withoutSeat());
        }
        return propose();
    }

    /** Returns the command that is due now, if any. */
    private Optional<SeatCommand> due() {
        if (isOver(gateway.machine().nextDue()) || isOver(gateway.machine().nextHeartbeat())) {
            return Optional.of(new SeatCommand.Tick());
        }
        if (isOver(gateway.machine().nextDraw())) {
            return Optional.of(new DrawCommand.ServeDraw(seeds.nextLong()));
        }
        return isOver(gateway.machine().nextDrop()) ? Optional.of(new SeatCommand.DropHistory()) : Optional.empty();
    }

    private boolean isOver(Optional<Instant> due) {
        return due.filter(moment -> !gateway.now().isBefore(moment)).isPresent();
    }
}
