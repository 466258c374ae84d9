package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.LogStore;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of the log. Above the limits of {@link NodeSettings.Maintenance} the oldest entries are deleted,
 * except for a margin that slow followers may need. An entry is deleted only when its effect on the state is durable.
 * Confined to the main loop's thread.
 */
final class Compaction {

    /** The maximum number of entries deleted per tick; later ticks delete the rest. */
    static final int ENTRIES_PER_TICK_MAX = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

    private static final int MARGIN_DIVISOR = 4;

    /**
     * How long a sender keeps a snapshot after an interrupted transfer. After that, the sender starts over with a newer
     * snapshot.
     */
    private static final long SNAPSHOT_RETENTION_NANOS = Duration.ofMinutes(10).toNanos();

    /** How long the log entries that follow a snapshot are kept once the follower has received that snapshot. */
    private static final long PIN_AFTER_SNAPSHOT_NANOS = Duration.ofMinutes(1).toNanos();

    private final NodeSettings.Maintenance limits;
    private final LogStore log;
    private final Clock clock;
    private final Counters counters;
    private final SortedMap<NodeId, LogPin> pinsByFollower = new TreeMap<>();
    private long targetIndex;
    private long cutoffMicros;
    private long lastSearchCutoffMicros;
    private long lastExpiredIndex;
    private long erasedIndex;

    /** The entries after {@code index} are kept for a follower that is receiving a snapshot. */
    private record LogPin(long index, long untilNanos) {}

    Compaction(NodeSettings.Maintenance limits, LogStore log, Clock clock, Counters counters) {
        this.limits = limits;
        this.log = log;
        this.clock = clock;
        this.counters = counters;
    }

    /**
     * Keeps the log entries after {@code appliedIndex} for a follower that is about to receive a snapshot. If the log
     * is already pinned for this follower, the older index stays, because an interrupted transfer may be resumed.
     */
    void onSnapshotRequested(NodeId follower, long appliedIndex) {
        long index = Optional.ofNullable(pinsByFollower.get(follower))
                .map(LogPin::index)
                .orElse(appliedIndex);
        pinsByFollower.put(follower, new LogPin(index, clock.nanos() + SNAPSHOT_RETENTION_NANOS));
    }

    /**
     * Records the end of a snapshot transfer. If the transfer was interrupted, it will be resumed, so the log entries
     * after the snapshot are still kept.
     */
    void onSnapshotSent(NodeId follower, boolean wasDelivered) {
        if (wasDelivered) {
            pinsByFollower.computeIfPresent(
                    follower, (id, pin) -> new LogPin(pin.index(), clock.nanos() + PIN_AFTER_SNAPSHOT_NANOS));
        }
    }

    /** Returns the index after which the log is kept for a snapshot transfer to {@code follower}. */
    Optional<Long> pinnedIndex(NodeId follower) {
        return Optional.ofNullable(pinsByFollower.get(follower)).map(LogPin::index);
    }

    /**
     * Schedules the deletion of entries older than {@code stampMicros}, because they contain personal data. They are
     * deleted even if the log is below its size limits.
     */
    void setRetentionCutoff(long stampMicros) {
        cutoffMicros = stampMicros;
    }

    /** Schedules the deletion of the entries up to {@code index}, because they contain data that has been erased. */
    void setErasedIndex(long index) {
        erasedIndex = index;
    }

    /**
     * Deletes the oldest entries if there are too many.
     *
     * @param durableIndex last entry whose effect on the state is durable
     */
    Optional<Input> compactIfNeeded(RaftStatus status, long durableIndex) {
        long baseIndex = status.base().index();
        if (targetIndex <= baseIndex) {
            targetIndex = Math.max(targetBySize(status, durableIndex), targetByAge(status, durableIndex));
        }
        long throughIndex = Math.min(targetIndex, baseIndex + ENTRIES_PER_TICK_MAX);
        if (throughIndex <= baseIndex) {
            return Optional.empty();
        }
        LogBase base = log.compact(throughIndex);
        counters.recordCompaction(base.index() - baseIndex);
        LOG.debug("event=compacted node={} base={} goal={}", status.self(), base.index(), targetIndex);
        return Optional.of(new Input.Compacted(base));
    }

    private long targetBySize(RaftStatus status, long durableIndex) {
        long baseIndex = status.base().index();
        long entryCount = status.last().index() - baseIndex;
        long bytes = log.bytes();
        if (entryCount <= limits.logEntriesMax() && bytes <= limits.logBytesMax()) {
            return baseIndex;
        }
        long averageEntryBytes = Math.max(1, bytes / Math.max(1, entryCount));
        long retainedEntries =
                Math.min(limits.logEntriesMax(), limits.logBytesMax() / averageEntryBytes) / MARGIN_DIVISOR;
        long preferredIndex = Math.min(durableIndex, status.last().index() - retainedEntries);
        long retainedEntriesMax = 2 * Math.min(limits.logEntriesMax(), limits.logBytesMax() / averageEntryBytes);
        long target = Math.min(
                preferredIndex,
                Math.max(highestDeletableIndex(status), status.last().index() - retainedEntriesMax));
        // Compact only in large steps, because each deleted range leaves a tombstone on disk.
        return target - baseIndex < retainedEntries / MARGIN_DIVISOR ? baseIndex : target;
    }

    private long targetByAge(RaftStatus status, long durableIndex) {
        if (lastSearchCutoffMicros != cutoffMicros) {
            lastExpiredIndex =
                    findLastExpired(status.base().index(), status.last().index());
            lastSearchCutoffMicros = cutoffMicros;
        }
        long lastUnwantedIndex = Math.max(lastExpiredIndex, erasedIndex);
        return lastUnwantedIndex <= status.base().index()
                ? 0
                : Math.min(lastUnwantedIndex, Math.min(durableIndex, highestDeletableIndex(status)));
    }

    /**
     * Finds the last expired entry by binary search. Time stamps increase with the index, except for small corrections.
     */
    private long findLastExpired(long baseIndex, long lastIndex) {
        long low = baseIndex;
        long high = lastIndex + 1;
        while (high - low > 1) {
            long middle = low + (high - low) / 2;
            if (isExpired(middle, lastIndex)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Only commands have a time stamp, so any other entry expires with the next command. */
    private boolean isExpired(long index, long lastIndex) {
        for (long next = index; next <= lastIndex; next++) {
            for (LogEntry entry : log.read(new LogReadRequest(next, 1))) {
                if (entry.kind() == LogEntry.Kind.COMMAND) {
                    return entry.stampMicros() < cutoffMicros;
                }
            }
        }
        return false;
    }

    /**
     * Returns the highest index up to which the log can be deleted without affecting a reachable follower or a snapshot
     * transfer.
     */
    private long highestDeletableIndex(RaftStatus status) {
        long index = Long.MAX_VALUE;
        for (RaftStatus.PeerStatus peer : status.peers()) {
            if (peer.active() && peer.matchIndex() >= status.base().index()) {
                index = Math.min(index, peer.matchIndex());
            }
        }
        for (Iterator<LogPin> iterator = pinsByFollower.values().iterator(); iterator.hasNext(); ) {
            LogPin pin = iterator.next();
            if (clock.nanos() - pin.untilNanos() >= 0) {
                iterator.remove();
            } else {
                index = Math.min(index, pin.index());
            }
        }
        return index;
    }
}
