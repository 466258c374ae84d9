package dlsms.engine.node;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a node does. Thread-safe. */
final class Counters {

    /** The reason that is counted when the leader refuses a forwarded request. */
    static final String REFUSED_BY_LEADER = "leader";

    /** All reasons why a request can be refused. */
    static final List<String> REFUSAL_REASONS = List.of(
            PendingProposals.WAIT_LIMIT_NAME,
            PendingReads.WAIT_LIMIT_NAME,
            "proposalsMax",
            "proposalsBytesMax",
            "readsMax",
            "inboxInputsMax",
            "commandBytesMax",
            "uncommittedBytesMax",
            PendingProposals.DISK_RESERVE_LIMIT_NAME,
            PendingProposals.CLOCK_SKEW_LIMIT_NAME,
            REFUSED_BY_LEADER);

    private final AtomicLong turnCount = new AtomicLong();
    private final AtomicLong inputCount = new AtomicLong();
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong entriesWritten = new AtomicLong();
    private final AtomicLong entriesApplied = new AtomicLong();
    private final LongAdder leaderChanges = new LongAdder();
    private final LongAdder diskFaults = new LongAdder();
    private final LongAdder loopHangs = new LongAdder();
    private final LongAdder entriesCompacted = new LongAdder();
    private final LongAdder snapshotsRequested = new LongAdder();
    private final LongAdder snapshotsSent = new LongAdder();
    private final LongAdder snapshotsInstalled = new LongAdder();
    private final LongAdder messagesSent = new LongAdder();
    private final LongAdder messagesDropped = new LongAdder();
    private final SortedMap<String, LongAdder> refusalCounts = new TreeMap<>();

    Counters() {
        REFUSAL_REASONS.forEach(limit -> refusalCounts.put(limit, new LongAdder()));
    }

    /** Counts one turn. Only the main loop's thread writes these counters, so they need no lock. */
    void recordTurn(int inputsTaken, int entries, boolean hasWritten, int appliedCount) {
        turnCount.setRelease(turnCount.getPlain() + 1);
        inputCount.setRelease(inputCount.getPlain() + inputsTaken);
        writeCount.setRelease(writeCount.getPlain() + (hasWritten ? 1 : 0));
        entriesWritten.setRelease(entriesWritten.getPlain() + entries);
        entriesApplied.setRelease(entriesApplied.getPlain() + appliedCount);
    }

    void recordSentMessages(int count) {
        messagesSent.add(count);
    }

    void recordDroppedMessage() {
        messagesDropped.increment();
    }

    /** @param limit one of {@link #REFUSAL_REASONS} */
    void recordRefusal(String limit) {
        refusalCounts.get(limit).increment();
    }

    /** Returns the number of refused requests for each limit. */
    SortedMap<String, Long> refusalCounts() {
        var sums = new TreeMap<String, Long>();
        refusalCounts.forEach((limit, count) -> sums.put(limit, count.sum()));
        return sums;
    }

    void recordDiskFault() {
        diskFaults.increment();
    }

    void recordLoopHang() {
        loopHangs.increment();
    }

    void recordCompaction(long entries) {
        entriesCompacted.add(entries);
    }

    void recordSnapshotRequest() {
        snapshotsRequested.increment();
    }

    void recordSnapshotSent() {
        snapshotsSent.increment();
    }

    void recordLeaderChange() {
        leaderChanges.increment();
    }

    void recordSnapshotInstall() {
        snapshotsInstalled.increment();
    }

    NodeCounters snapshot(int proposalsWaiting, int readsWaiting) {
        return new NodeCounters(
                turnCount.getAcquire(),
                inputCount.getAcquire(),
                writeCount.getAcquire(),
                entriesWritten.getAcquire(),
                entriesApplied.getAcquire(),
                messagesDropped.sum(),
                proposalsWaiting,
                readsWaiting,
                new NodeCounters.Maintenance(
                        diskFaults.sum(),
                        entriesCompacted.sum(),
                        snapshotsRequested.sum(),
                        snapshotsSent.sum(),
                        snapshotsInstalled.sum(),
                        leaderChanges.sum(),
                        loopHangs.sum()),
                messagesSent.sum());
    }
}
