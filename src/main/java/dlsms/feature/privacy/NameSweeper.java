package dlsms.feature.privacy;

import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.ExpiredDataSearch;
import dlsms.core.statemachine.HistoryReader;
import dlsms.feature.notices.NoticeList;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.threads.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes names that are older than the retention period. The leader proposes the commands, and every node then purges
 * the dropped data from its memory and files, as it does after an erasure. Runs on its own thread.
 */
public final class NameSweeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NameSweeper.class);
    private static final long CHECK_INTERVAL_MILLIS = 500;
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);
    /**
     * How often to search for expired names. Most expire at midnight, but an import can add expired names at any time.
     */
    private static final Duration SEARCH_INTERVAL = Duration.ofHours(1);

    /**
     * The delay before files are purged, so that the log is truncated first. Each node adds a random delay of up to the
     * same length.
     */
    private static final Duration PURGE_DELAY = Duration.ofMinutes(20);

    private final Gateway gateway;
    private final NoticeList notices;
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(Threads.named("names").factory());
    private ExpiredDataSearch search;
    private Instant lastSweepCutoff = Instant.EPOCH;
    private Instant nextSearchAt = Instant.EPOCH;
    private Instant scheduledPurgeCutoff = Instant.EPOCH;
    private Instant nextPurgeAt = Instant.MAX;
    private long purgedErasureIndex;

    public NameSweeper(Gateway gateway, NoticeList notices) {
        this.gateway = gateway;
        this.notices = notices;
        this.search = new ExpiredDataSearch(gateway.machine());
    }

    public void start() {
        executor.scheduleWithFixedDelay(
                this::sweepIfDue, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private void sweepIfDue() {
        Optional<Instant> cutoff = gateway.machine().history().nameRetention().cutoff(gateway.now());
        try {
            purgeIfDue();
            if (cutoff.isEmpty()) {
                return;
            }
            notices.evictExpired();
            if (gateway.node().isLeader() && isSweepDue(cutoff.get())) {
                gateway.read(systemCall(), state -> ExpiredDataSearch.SearchInput.of(state, gateway.now()))
                        .ifPresent(this::sweep);
            }
        } catch (FailureException e) {
            // A command has failed, for example after a leader change. The next sweep starts from the beginning.
            search = new ExpiredDataSearch(gateway.machine());
            LOG.debug("event=sweep-failed {}", e.getMessage());
        } catch (RuntimeException e) {
            search = new ExpiredDataSearch(gateway.machine());
            if (!executor.isShutdown()) {
                LOG.warn("event=sweep-failed", e);
            }
        }
    }

    private void purgeIfDue() {
        HistoryReader history = gateway.machine().history();
        Instant droppedBefore = history.nameRetention().droppedBefore();
        long erasureIndex = history.scrubbedErasureIndex();
        boolean hasDeletedData = !droppedBefore.equals(scheduledPurgeCutoff) || erasureIndex > purgedErasureIndex;
        if (gateway.now().isAfter(nextPurgeAt)) {
            nextPurgeAt = Instant.MAX; // also if the purge fails
            if (history.purge(erasureIndex)) {
                purgedErasureIndex = erasureIndex;
            } else {
                nextPurgeAt = Instant.EPOCH;
            }
        } else if (nextPurgeAt.equals(Instant.MAX) && hasDeletedData) {
            scheduledPurgeCutoff = droppedBefore;
            nextPurgeAt = gateway.now()
                    .plus(PURGE_DELAY)
                    .plusSeconds(ThreadLocalRandom.current().nextLong(PURGE_DELAY.toSeconds()));
        }
    }

    // Returns whether a sweep is due. After a long downtime, the sweep waits until a Tick has ended overdue
    // reservations.
    private boolean isSweepDue(Instant cutoff) {
        return (!cutoff.equals(lastSweepCutoff) || gateway.now().isAfter(nextSearchAt))
                && gateway.machine().nextTickAt().filter(cutoff::isAfter).isEmpty();
    }

    private void sweep(ExpiredDataSearch.SearchInput input) {
        List<NameRetentionCommand.Wait> waits =
                notices.unrecordedWaitingTimes(gateway.appliedIndex(), new Slot(Instant.EPOCH, input.cutoff()));
        search.run(input, waits, command -> gateway.propose(systemCall(), command));
        // Each command computes its own cutoff from the timestamp of its log entry. If that cutoff was earlier than
        // input.cutoff(), some expired names were not removed, so search again.
        if (gateway.machine().history().nameRetention().droppedBefore().isBefore(input.cutoff())) {
            search = new ExpiredDataSearch(gateway.machine());
        } else {
            lastSweepCutoff = input.cutoff();
            nextSearchAt = input.now().plus(SEARCH_INTERVAL);
        }
    }

    private static Call systemCall() {
        return Call.bySystem("", COMMAND_TIMEOUT);
    }
}
