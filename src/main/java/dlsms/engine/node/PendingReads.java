package dlsms.engine.node;

import dlsms.engine.port.Deadline;
import dlsms.engine.port.NodePorts;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.ReadAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The pending reads from this node's callers. All reads in a turn share a single request to Raft, then each waits until
 * the state is recent enough. Any thread may call {@link #read}; the other methods are confined to the main loop's
 * thread unless they say otherwise.
 */
final class PendingReads {

    /** The limit name reported when more reads are waiting than can be answered in time. */
    static final String WAIT_LIMIT_NAME = "readWaitMillisMax";

    private final NodeSettings.Limits limits;
    private final NodePorts ports;
    private final Inbox inbox;
    private final AnswerBatch answers;
    private final Counters counters;
    private final AdmissionControl admission;

    private final AtomicLong readIdCounter = new AtomicLong();
    private final ConcurrentHashMap<Long, PendingRead<?>> readsById = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    // The fields below are confined to the main loop's thread.
    private long lastTicket;
    private boolean hasRequestThisTurn; // whether this turn already has a request to Raft
    private List<PendingRead<?>> currentBatch = new ArrayList<>();
    private List<PendingRead<?>> failedReads = new ArrayList<>();
    private final Map<Long, List<PendingRead<?>>> batchesByTicket = new LinkedHashMap<>();
    private final TreeMap<Long, List<PendingRead<?>>> readsByMinIndex = new TreeMap<>();

    PendingReads(NodeSettings settings, NodePorts ports, NodeLoop.Mailboxes mailboxes, Counters counters) {
        this.limits = settings.limits();
        this.admission = new AdmissionControl(WAIT_LIMIT_NAME, limits.readsMax(), settings, counters, ports.clock());
        this.ports = ports;
        this.inbox = mailboxes.in();
        this.answers = mailboxes.out();
        this.counters = counters;
    }

    <R> CompletableFuture<ReadResult<R>> read(ReadLevel level, Supplier<R> query, Deadline deadline) {
        var read = new PendingRead<>(readIdCounter.incrementAndGet(), level, query, deadline, this);
        if (deadline.isExpired(ports.clock())) {
            read.abandon("the deadline passed");
            return read.answer;
        }
        if (readsById.size() >= limits.readsMax()) {
            return refuseAsBusy("readsMax");
        }
        readsById.put(read.id, read);
        if (!inbox.offer(read)) {
            readsById.remove(read.id);
            return inbox.isClosed() ? abandonOnClose(read) : refuseAsBusy("inboxInputsMax");
        }
        return isClosed ? abandonOnClose(read) : read.answer;
    }

    /** Returns the number of unanswered reads, without those that wait for their batch. Thread-safe. */
    int waitingCount() {
        return Math.max(0, readsById.size() - inbox.batchedReadCount());
    }

    /** Thread-safe. */
    AdmissionControl admission() {
        return admission;
    }

    /** Returns how long the oldest read has waited. Scans all reads. Thread-safe. */
    long longestWaitNanos() {
        long now = nowNanos();
        return readsById.values().stream()
                .mapToLong(read -> now - read.queuedAtNanos)
                .max()
                .orElse(0);
    }

    /** Thread-safe. */
    long nowNanos() {
        return ports.clock().nanos();
    }

    /**
     * Adds a read to the current turn. Returns a Raft request only for the first read that needs one; the turn's other
     * reads share that request.
     */
    Optional<Input> addToTurn(PendingRead<?> read) {
        return switch (read.level) {
            case ReadLevel.AtLeast(long minIndex) -> {
                read.countsForAdmission = minIndex <= ports.machine().appliedIndex();
                deferUntilApplied(minIndex, List.of(read));
                // If the state is behind, ask Raft for a read index. The result isn't used, but asking makes a follower
                // learn the newest commit index, so that it catches up sooner.
                yield minIndex > ports.machine().appliedIndex() ? requestIndexOnce() : Optional.empty();
            }
            case ReadLevel.Linearizable _, ReadLevel.Batched _ -> {
                Optional<Input> request = requestIndexOnce();
                currentBatch.add(read);
                yield request;
            }
        };
    }

    private Optional<Input> requestIndexOnce() {
        if (hasRequestThisTurn) {
            return Optional.empty();
        }
        hasRequestThisTurn = true;
        return Optional.of(requestIndex(currentBatch));
    }

    /**
     * Handles Raft's answers after the turn has applied its entries, and runs all reads for which the state is recent
     * enough.
     */
    void complete(List<ReadAnswer> raftAnswers) {
        if (hasRequestThisTurn) {
            currentBatch = new ArrayList<>();
            hasRequestThisTurn = false;
        }
        for (ReadAnswer answer : raftAnswers) {
            List<PendingRead<?>> reads =
                    Optional.ofNullable(batchesByTicket.remove(answer.ticket())).orElse(List.of());
            switch (answer) {
                case ReadAnswer.Confirmed(long ticket, long index) -> deferUntilApplied(index, reads);
                case ReadAnswer.Failed ignored -> failedReads.addAll(reads);
            }
        }
        long appliedIndex = ports.machine().appliedIndex();
        while (!readsByMinIndex.isEmpty() && readsByMinIndex.firstKey() <= appliedIndex) {
            for (PendingRead<?> read : readsByMinIndex.pollFirstEntry().getValue()) {
                read.run(appliedIndex, answers);
                readsById.remove(read.id);
                if (read.countsForAdmission) {
                    answers.add(() -> admission.recordAnswer(read.queuedAtNanos));
                }
            }
        }
    }

    /** Marks the pending reads for a retry, because the Raft instance handling them has been discarded. */
    void onRaftDiscarded() {
        currentBatch = new ArrayList<>();
        hasRequestThisTurn = false;
        batchesByTicket.values().forEach(failedReads::addAll);
        batchesByTicket.clear();
    }

    /** Retries the failed reads in the next turn. */
    void retryFailed() {
        failedReads.removeIf(read -> read.answer.isDone());
        failedReads.forEach(read -> read.countsForAdmission = false);
        if (!failedReads.isEmpty()) {
            inbox.addOwnInput(requestIndex(failedReads));
            failedReads = new ArrayList<>();
        }
    }

    /** Answers reads whose deadline has passed. */
    void abandonExpired() {
        boolean anyExpired = false;
        for (PendingRead<?> read : readsById.values()) {
            if (read.deadline.isExpired(ports.clock())) {
                abandon(read, "not confirmed before the deadline");
                anyExpired = true;
            }
        }
        if (anyExpired) {
            removeAbandoned();
        }
    }

    /**
     * Fails all reads that the current state can't serve, because nothing can be confirmed or committed without a
     * majority.
     */
    void onMajorityLost(String reason) {
        long appliedIndex = ports.machine().appliedIndex();
        for (PendingRead<?> read : readsById.values()) {
            boolean canBeServed = read.level instanceof ReadLevel.AtLeast(long minIndex) && minIndex <= appliedIndex;
            if (!canBeServed) {
                abandon(read, reason);
            }
        }
        removeAbandoned();
    }

    /**
     * Called while the main loop hangs. Answers the reads whose deadline has passed. The loop removes them when it
     * resumes. Thread-safe.
     */
    void answerOverdue() {
        for (PendingRead<?> read : readsById.values()) {
            if (read.deadline.isExpired(ports.clock())) {
                read.abandon("the node hangs");
            }
        }
    }

    /** Fails all waiting and future reads. */
    void close(String reason) {
        isClosed = true;
        for (PendingRead<?> read : readsById.values()) {
            abandon(read, reason);
        }
    }

    private Input requestIndex(List<PendingRead<?>> reads) {
        lastTicket += 1;
        batchesByTicket.put(lastTicket, reads);
        return new Input.Read(lastTicket);
    }

    private void deferUntilApplied(long index, List<PendingRead<?>> reads) {
        readsByMinIndex.computeIfAbsent(index, unused -> new ArrayList<>()).addAll(reads);
    }

    /** Fails a read and removes it. */
    void abandon(PendingRead<?> read, String reason) {
        readsById.remove(read.id);
        read.abandon(reason);
    }

    // Removes abandoned reads, which would otherwise be kept forever if their index is never reached.
    private void removeAbandoned() {
        readsByMinIndex.values().removeIf(reads -> {
            reads.removeIf(read -> read.answer.isDone());
            return reads.isEmpty();
        });
    }

    private <R> CompletableFuture<ReadResult<R>> abandonOnClose(PendingRead<R> read) {
        abandon(read, "the node is closing");
        return read.answer;
    }

    private <R> CompletableFuture<ReadResult<R>> refuseAsBusy(String limit) {
        counters.recordRefusal(limit);
        return CompletableFuture.completedFuture(new ReadResult.Busy<>(limit, admission.retryMillis()));
    }
}
