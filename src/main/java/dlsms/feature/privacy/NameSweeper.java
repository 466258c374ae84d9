package dlsms.feature.privacy;

import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.value.Slot;
import dlsms.core.statemachine.History;
import dlsms.core.statemachine.OldNamesSearch;
import dlsms.core.statemachine.SeatAnswer;
import dlsms.feature.notices.NoticeList;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import dlsms.threads.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes names that are older than the retention period. The leader proposes the commands, and every node then purges
 * the dropped data from its memory and files. Runs on its own thread.
 */
public final class NameSweeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NameSweeper.class);
    private static final long CHECK_INTERVAL_MILLIS = 500;
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    /**
     * How often to search for expired names. Most expire at midnight, but an import can add expired names at any time.
     */
    private static final Duration SEARCH_EVERY = Duration.ofHours(1);

    /**
     * The delay before files are purged, so that the log is truncated first. Each node adds a random delay of up to the
     * same length.
     */
    private static final Duration PURGE_AFTER = Duration.ofMinutes(20);

    private final Gateway gateway;
    private final NoticeList notices;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Threads.named("names").factory());
    private OldNamesSearch search;
    private Instant sweptBefore = Instant.EPOCH;
    private Instant nextSearch = Instant.EPOCH;
    private Instant purgePlannedFor = Instant.EPOCH;
    private Instant nextPurge = Instant.MAX;

    public NameSweeper(Gateway gateway, NoticeList notices) {
        this.gateway = gateway;
        this.notices = notices;
        this.search = new OldNamesSearch(gateway.machine());
    }

    public void start() {
        thread.scheduleWithFixedDelay(
                this::sweepIfDue, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void sweepIfDue() {
        Optional<Instant> before = gateway.machine().history().names().oldBefore(gateway.now());
        if (before.isEmpty()) {
            return;
        }
        try {
            notices.forgetOld();
            purge();
            if (gateway.node().leads() && isDue(before.get())) {
                require(gateway.read(call(), state -> OldNamesSearch.Moment.of(state, gateway.now())))
                        .ifPresent(this::sweep);
            }
        } catch (SweepAborted e) {
            search = new OldNamesSearch(gateway.machine());
            LOG.debug("event=sweep-failed {}", e.getMessage());
        } catch (RuntimeException e) {
            search = new OldNamesSearch(gateway.machine());
            if (!thread.isShutdown()) {
                LOG.warn("event=sweep-failed", e);
            }
        }
    }

    private void purge() {
        History history = gateway.machine().history();
        Instant dropped = history.names().droppedBefore();
        if (gateway.now().isAfter(nextPurge)) {
            nextPurge = Instant.MAX;
            history.purge();
        } else if (nextPurge.equals(Instant.MAX) && !dropped.equals(purgePlannedFor)) {
            purgePlannedFor = dropped;
            nextPurge = gateway.now()
                    .plus(PURGE_AFTER)
                    .plusSeconds(ThreadLocalRandom.current().nextLong(PURGE_AFTER.toSeconds()));
        }
    }

    // Returns whether a sweep is due. After a long downtime, the sweep waits until a Tick has ended overdue
    // reservations.
    private boolean isDue(Instant before) {
        return (!before.equals(sweptBefore) || gateway.now().isAfter(nextSearch))
                && gateway.machine().nextDue().filter(before::isAfter).isEmpty();
    }

    private void sweep(OldNamesSearch.Moment moment) {
        List<NamesCommand.Wait> waits = notices.waits(gateway.appliedIndex(), new Slot(Instant.EPOCH, moment.before()));
        search.run(moment, waits, command -> require(gateway.propose(call(), command, SeatAnswer::outcome)));
        // Search again if fewer names were dropped than expected: the rules use the log entry's timestamp, which may be
        // earlier.
        if (gateway.machine().history().names().droppedBefore().isBefore(moment.before())) {
            search = new OldNamesSearch(gateway.machine());
        } else {
            sweptBefore = moment.before();
            nextSearch = moment.now().plus(SEARCH_EVERY);
        }
    }

    private static Call call() {
        return Call.bySystem("", COMMAND_TIMEOUT);
    }

    private static <R> R require(CompletableFuture<Result<R>> answer) {
        Result<R> result = answer.join();
        if (result instanceof Result.Ok<R> ok) {
            return ok.value();
        }
        throw new SweepAborted(result.toString());
    }

    /** Thrown if a command fails, for example after a leader change. The next sweep starts from the beginning. */
    private static final class SweepAborted extends RuntimeException {

        private static final long serialVersionUID = 1;

        SweepAborted(String why) {
            super(why);
        }
    }
}
