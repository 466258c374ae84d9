package dlsms.engine.node;

import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the size of the log. Above the limits of {@link NodeSettings.Upkeep} the oldest entries are deleted, except
 * for a margin that slow followers may need. An entry is deleted only when its effect on the state is durable. Confined
 * to the main loop's thread.
 */
final class Compaction {

    /** The maximum number of entries deleted per tick; later ticks delete the rest. */
    static final int ENTRIES_PER_TICK_MAX = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(Compaction.class);

    private static final int MARGIN_PARTS = 4;

    /**
     * How long a sender keeps a snapshot after an interrupted transfer. After that, the sender starts over with a newer
     * snapshot.
     */
    private static final long SNAPSHOT_KEPT_NANOS = Duration.ofMinutes(10).toNanos();

    /** How long the log entries that follow a snapshot are kept once the follower has received that snapshot. */
    private static final long AFTER_SNAPSHOT_NANOS = Duration.ofMinutes(1).toNanos();

    private final NodeSettings.Upkeep limits;
    private final LogStore log;
    private final Clock clock;
    private final Counters counters;
    private final SortedMap<NodeId, Hold> holds = new TreeMap<>();
    private long goalIndex;
    private long oldBeforeMicros;
    private long searchedForMicros;
    private long lastOldIndex;

    /** The entries after {@code index} are kept for a follower that is receiving a snapshot. */
    private record Hold(long index, long untilNanos) {}

    Compaction(NodeSettings.Upkeep limits, LogStore log, Clock clock, Counters counters) {
        this.limits = limits;
        this.log = log;
        this.clock = clock;
        this.counters = counters;
    }

    /**
     * Records that a snapshot of {@code appliedIndex} or later was requested. A repeated request may resume the first
     * snapshot, so the first index is kept.
     */
    void snapshotAsked(NodeId to, long appliedIndex) {
        long index = Optional.ofNullable(holds.get(to)).map(Hold::index).orElse(appliedIndex);
        holds.put(to, new Hold(index, clock.nanos() + SNAPSHOT_KEPT_NANOS));
    }

    /**
     * Records the end of a snapshot transfer. An interrupted transfer will be resumed, so its entries are still kept.
     */
    void snapshotSent(NodeId to, boolean arrived) {
        if (arrived) {
            holds.computeIfPresent(to, (id, hold) -> new Hold(hold.index(), clock.nanos() + AFTER_SNAPSHOT_NANOS));
        }
    }

    /** Returns the index after which the log is kept for a snapshot transfer to {@code to}. */
    Optional<Long> held(NodeId to) {
        return Optional.ofNullable(holds.get(to)).map(Hold::index);
    }

    /**
     * Schedules the deletion of entries older than {@code stampMicros}, however short the log is, because they contain
     * personal data.
     */
    void dropBefore(long stampMicros) {
        oldBeforeMicros = stampMicros;
    }

    /**
     * Deletes the oldest entries if there are too many.
     *
     * @param durableIndex last entry whose effect on the state is durable
     */
    Optional<Input> advance(RaftStatus status, long durableIndex) {
        long baseIndex = status.base().index();
        if (goalIndex <= baseIndex) {
            goalIndex = Math.max(goal(status, durableIndex), oldGoal(status, durableIndex));
        }
        long through = Math.min(goalIndex, baseIndex + ENTRIES_PER_TICK_MAX);
        if (through <= baseIndex) {
            return Optional.empty();
        }
        LogBase base = log.compact(through);
        counters.compacted(base.index() - baseIndex);
        LOG.debug("event=compacted node={} base={} goal={}", status.self(), base.index(), goalIndex);
        return Optional.of(new Input.Compacted(base));
    }

    private long goal(RaftStatus status, long durableIndex) {
        long baseIndex = status.base().index();
        long entries = status.last().index() - baseIndex;
        long bytes = log.bytes();
        if (entries <= limits.logEntriesMax() && bytes <= limits.logBytesMax()) {
            return baseIndex;
        }
        long entryBytes = Math.max(1, bytes / Math.max(1, entries));
        long kept = Math.min(limits.logEntriesMax(), limits.logBytesMax() / entryBytes) / MARGIN_PARTS;
        long wanted = Math.min(durableIndex, status.last().index() - kept);
        long longest = 2 * Math.min(limits.logEntriesMax(), limits.logBytesMax() / entryBytes);
        long goal = Math.min(wanted, Math.max(neededAfter(status), status.last().index() - longest));
        // Compact only in large steps, because each deleted range leaves a tombstone on disk.
        return goal - baseIndex < kept / MARGIN_PARTS ? baseIndex : goal;
    }

    private long oldGoal(RaftStatus status, long durableIndex) {
        if (searchedForMicros != oldBeforeMicros) {
            lastOldIndex = lastOld(status.base().index(), status.last().index());
            searchedForMicros = oldBeforeMicros;
        }
        return lastOldIndex <= status.base().index()
                ? 0
                : Math.min(lastOldIndex, Math.min(durableIndex, neededAfter(status)));
    }

    /**
     * Finds the last expired entry by binary search. Time stamps increase with the index, except for small corrections.
     */
    private long lastOld(long baseIndex, long lastIndex) {
        long old = baseIndex;
        long young = lastIndex + 1;
        while (young - old > 1) {
            long middle = old + (young - old) / 2;
            List<LogEntry> found = log.read(new LogReadRequest(middle, 1));
            if (!found.isEmpty() && found.getFirst().stampMicros() < oldBeforeMicros) {
                old = middle;
            } else {
                young = middle;
            }
        }
        return old;
    }

    /** Returns the index up to which reachable followers no longer need the log. */
    private long neededAfter(RaftStatus status) {
        long index = Long.MAX_VALUE;
        for (RaftStatus.PeerStatus peer : status.peers()) {
            if (peer.active() && peer.matchIndex() >= status.base().index()) {
                index = Math.min(index, peer.matchIndex());
            }
        }
        for (Iterator<Hold> each = holds.values().iterator(); each.hasNext(); ) {
            Hold hold = each.next();
            if (clock.nanos() - hold.untilNanos() >= 0) {
                each.remove();
            } else {
                index = Math.min(index, hold.index());
            }
        }
        return index;
    }
}
