package dlsms.engine.node;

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
    static final String WAIT_LIMIT = "readWaitMillisMax";

    private final NodeSettings.Limits limits;
    private final NodePorts ports;
    private final Inbox inbox;
    private final AnswerBatch answers;
    private final Counters counters;
    private final AdmissionControl admission;

    private final AtomicLong readIds = new AtomicLong();
    private final ConcurrentHashMap<Long, PendingRead<?>> waiting = new ConcurrentHashMap<>();
    private volatile boolean closed;

    // The fields below are confined to the main loop's thread.
    private long lastTicket;
    private boolean requestedThisTurn; // whether this turn already has a request to Raft
    private List<PendingRead<?>> currentBatch = new ArrayList<>();
    private List<PendingRead<?>> failed = new ArrayList<>();
    private final Map<Long, List<PendingRead<?>>> batchesByTicket = new LinkedHashMap<>();
    private final TreeMap<Long, List<PendingRead<?>>> byIndex = new TreeMap<>();

    PendingReads(NodeSettings settings, NodePorts ports, NodeLoop.Mailboxes mailboxes, Counters counters) {
        this.limits = settings.limits();
        this.admission = new AdmissionControl(WAIT_LIMIT, limits.readsMax(), settings, counters, ports.clock());
        this.ports = ports;
        this.inbox = mailboxes.in();
        this.answers = mailboxes.out();
        this.counters = counters;
    }

    <R> CompletableFuture<ReadResult<R>> read(ReadLevel level, Supplier<R> query, Deadline deadline) {
        var read = new PendingRead<>(readIds.incrementAndGet(), level, query, deadline, this);
        if (deadline.isExpired(ports.clock())) {
            read.abandon("the deadline passed");
            return read.answer;
        }
        if (waiting.size() >= limits.readsMax()) {
            return busy("readsMax");
        }
        waiting.put(read.id, read);
        if (!inbox.offer(read)) {
            waiting.remove(read.id);
            return inbox.isClosed() ? abandonOnClose(read) : busy("inboxInputsMax");
        }
        return closed ? abandonOnClose(read) : read.answer;
    }

    int waiting() {
        return waiting.size();
    }

    /** Thread-safe. */
    AdmissionControl admission() {
        return admission;
    }

    /** Returns how long the oldest read has waited. Scans all reads. Thread-safe. */
    long longestWaitNanos() {
        long now = nowNanos();
        return waiting.values().stream()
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
                waitFor(minIndex, List.of(read));
                // The read doesn't need Raft's answer, but the request makes a follower learn the newest commit index.
                yield minIndex > ports.machine().appliedIndex() ? requestIndexOnce() : Optional.empty();
            }
            case ReadLevel.Linearizable linearizable -> {
                Optional<Input> request = requestIndexOnce();
                currentBatch.add(read);
                yield request;
            }
        };
    }

    private Optional<Input> requestIndexOnce() {
        if (requestedThisTurn) {
            return Optional.empty();
        }
        requestedThisTurn = true;
        return Optional.of(requestIndex(currentBatch));
    }

    /**
     * Handles Raft's answers after the turn has applied its entries, and runs all reads for which the state is recent
     * enough.
     */
    void complete(List<ReadAnswer> answered) {
        if (requestedThisTurn) {
            currentBatch = new ArrayList<>();
            requestedThisTurn = false;
        }
        for (ReadAnswer answer : answered) {
            List<PendingRead<?>> reads =
                    Optional.ofNullable(batchesByTicket.remove(answer.ticket())).orElse(List.of());
            switch (answer) {
                case ReadAnswer.Confirmed(long ticket, long index) -> waitFor(index, reads);
                case ReadAnswer.Failed ignored -> failed.addAll(reads);
            }
        }
        long appliedIndex = ports.machine().appliedIndex();
        while (!byIndex.isEmpty() && byIndex.firstKey() <= appliedIndex) {
            for (PendingRead<?> read : byIndex.pollFirstEntry().getValue()) {
                read.run(appliedIndex, answers);
                waiting.remove(read.id);
                if (read.countsForAdmission) {
                    answers.add(() -> admission.answered(read.queuedAtNanos));
                }
            }
        }
    }

    /** Marks the pending reads for a retry, because the Raft instance handling them has been discarded. */
    void onRaftDiscarded() {
        currentBatch = new ArrayList<>();
        requestedThisTurn = false;
        batchesByTicket.values().forEach(failed::addAll);
        batchesByTicket.clear();
    }

    /** Retries the failed reads in the next turn. */
    void retryFailed() {
        failed.removeIf(read -> read.answer.isDone());
        failed.forEach(read -> read.countsForAdmission = false);
        if (!failed.isEmpty()) {
            inbox.addOwn(requestIndex(failed));
            failed = new ArrayList<>();
        }
    }

    /** Answers reads whose deadline has passed. */
    void expire() {
        boolean anyExpired = false;
        for (PendingRead<?> read : waiting.values()) {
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
        for (PendingRead<?> read : waiting.values()) {
            boolean canBeServed = read.level instanceof ReadLevel.AtLeast(long minIndex) && minIndex <= appliedIndex;
            if (!canBeServed) {
                abandon(read, reason);
            }
        }
        removeAbandoned();
    }

    /**
     * Answers reads whose deadline has passed while the main loop hangs. The loop removes them when it resumes.
     * Thread-safe.
     */
    void answerOverdue() {
        for (PendingRead<?> read : waiting.values()) {
            if (read.deadline.isExpired(ports.clock())) {
                read.abandon("the node hangs");
            }
        }
    }

    /** Fails all waiting and future reads. */
    void close(String reason) {
        closed = true;
        for (PendingRead<?> read : waiting.values()) {
            abandon(read, reason);
        }
    }

    private Input requestIndex(List<PendingRead<?>> reads) {
        lastTicket += 1;
        batchesByTicket.put(lastTicket, reads);
        return new Input.Read(lastTicket);
    }

    private void waitFor(long index, List<PendingRead<?>> reads) {
        byIndex.computeIfAbsent(index, unused -> new ArrayList<>()).addAll(reads);
    }

    /** Fails a read and removes it. */
    void abandon(PendingRead<?> read, String reason) {
        waiting.remove(read.id);
        read.abandon(reason);
    }

    // Removes abandoned reads, which would otherwise be kept forever if their index is never reached.
    private void removeAbandoned() {
        byIndex.values().removeIf(reads -> {
            reads.removeIf(read -> read.answer.isDone());
            return reads.isEmpty();
        });
    }

    private <R> CompletableFuture<ReadResult<R>> abandonOnClose(PendingRead<R> read) {
        abandon(read, "the node is closing");
        return read.answer;
    }

    private <R> CompletableFuture<ReadResult<R>> busy(String limit) {
        counters.refused(limit);
        return CompletableFuture.completedFuture(new ReadResult.Busy<>(limit, admission.retryMillis()));
    }
}
