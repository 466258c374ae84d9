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
final class Reads {

    /** The limit name reported when more reads are waiting than can be answered in time. */
    static final String WAIT_MAX = "readWaitMillisMax";

    private final NodeSettings.Limits limits;
    private final NodePorts ports;
    private final Inbox inbox;
    private final Answers answers;
    private final Counters counters;
    private final Admission admission;

    private final AtomicLong numbers = new AtomicLong();
    private final ConcurrentHashMap<Long, WaitingRead<?>> waiting = new ConcurrentHashMap<>();
    private volatile boolean closed;

    // The fields below are confined to the main loop's thread.
    private long lastTicket;
    private boolean asksNow; // whether this turn already has a request to Raft
    private List<WaitingRead<?>> takenNow = new ArrayList<>();
    private List<WaitingRead<?>> failed = new ArrayList<>();
    private final Map<Long, List<WaitingRead<?>>> asked = new LinkedHashMap<>();
    private final TreeMap<Long, List<WaitingRead<?>>> byIndex = new TreeMap<>();

    Reads(NodeSettings settings, NodePorts ports, NodeLoop.Mail mail, Counters counters) {
        this.limits = settings.limits();
        this.admission = new Admission(WAIT_MAX, limits.readsMax(), settings, counters, ports.clock());
        this.ports = ports;
        this.inbox = mail.in();
        this.answers = mail.out();
        this.counters = counters;
    }

    <R> CompletableFuture<ReadResult<R>> read(ReadLevel level, Supplier<R> query, Deadline deadline) {
        var read = new WaitingRead<>(numbers.incrementAndGet(), level, query, deadline, this);
        if (deadline.passed(ports.clock())) {
            read.giveUp("the deadline passed");
            return read.answer;
        }
        if (waiting.size() >= limits.readsMax()) {
            return busy("readsMax");
        }
        waiting.put(read.number, read);
        if (!inbox.offer(read)) {
            waiting.remove(read.number);
            return inbox.isClosed() ? givenUp(read) : busy("inboxInputsMax");
        }
        return closed ? givenUp(read) : read.answer;
    }

    int waiting() {
        return waiting.size();
    }

    /** Thread-safe. */
    Admission admission() {
        return admission;
    }

    /** Returns how long the oldest read has waited. Scans all reads. Thread-safe. */
    long oldestNanos() {
        long now = nowNanos();
        return waiting.values().stream()
                .mapToLong(read -> now - read.sinceNanos)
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
    Optional<Input> taken(WaitingRead<?> read) {
        return switch (read.level) {
            case ReadLevel.AtLeast(long minIndex) -> {
                read.prompt = minIndex <= ports.machine().appliedIndex();
                waitFor(minIndex, List.of(read));
                // The read doesn't need Raft's answer, but the request makes a follower learn the newest commit index.
                yield minIndex > ports.machine().appliedIndex() ? askOnce() : Optional.empty();
            }
            case ReadLevel.Linearizable linearizable -> {
                Optional<Input> question = askOnce();
                takenNow.add(read);
                yield question;
            }
        };
    }

    private Optional<Input> askOnce() {
        if (asksNow) {
            return Optional.empty();
        }
        asksNow = true;
        return Optional.of(ask(takenNow));
    }

    /**
     * Handles Raft's answers after the turn has applied its entries, and runs all reads for which the state is recent
     * enough.
     */
    void complete(List<ReadAnswer> answered) {
        if (asksNow) {
            takenNow = new ArrayList<>();
            asksNow = false;
        }
        for (ReadAnswer answer : answered) {
            List<WaitingRead<?>> reads =
                    Optional.ofNullable(asked.remove(answer.ticket())).orElse(List.of());
            switch (answer) {
                case ReadAnswer.At(long ticket, long index) -> waitFor(index, reads);
                case ReadAnswer.Failed ignored -> failed.addAll(reads);
            }
        }
        long appliedIndex = ports.machine().appliedIndex();
        while (!byIndex.isEmpty() && byIndex.firstKey() <= appliedIndex) {
            for (WaitingRead<?> read : byIndex.pollFirstEntry().getValue()) {
                read.run(appliedIndex, answers);
                waiting.remove(read.number);
                if (read.prompt) {
                    answers.add(() -> admission.answered(read.sinceNanos));
                }
            }
        }
    }

    /** Marks the pending reads for a retry, because the Raft instance handling them has been discarded. */
    void raftLost() {
        takenNow = new ArrayList<>();
        asksNow = false;
        asked.values().forEach(failed::addAll);
        asked.clear();
    }

    /** Retries the failed reads in the next turn. */
    void askAgain() {
        failed.removeIf(read -> read.answer.isDone());
        failed.forEach(read -> read.prompt = false);
        if (!failed.isEmpty()) {
            inbox.addOwn(ask(failed));
            failed = new ArrayList<>();
        }
    }

    /** Answers reads whose deadline has passed. */
    void expire() {
        boolean some = false;
        for (WaitingRead<?> read : waiting.values()) {
            if (read.deadline.passed(ports.clock())) {
                giveUp(read, "not confirmed before the deadline");
                some = true;
            }
        }
        if (some) {
            removeAbandoned();
        }
    }

    /**
     * Fails all reads that the current state can't serve, because nothing can be confirmed or committed without a
     * majority.
     */
    void withoutMajority(String why) {
        long appliedIndex = ports.machine().appliedIndex();
        for (WaitingRead<?> read : waiting.values()) {
            boolean served = read.level instanceof ReadLevel.AtLeast(long minIndex) && minIndex <= appliedIndex;
            if (!served) {
                giveUp(read, why);
            }
        }
        removeAbandoned();
    }

    /**
     * Answers reads whose deadline has passed while the main loop hangs. The loop removes them when it resumes.
     * Thread-safe.
     */
    void answerLate() {
        for (WaitingRead<?> read : waiting.values()) {
            if (read.deadline.passed(ports.clock())) {
                read.giveUp("the node hangs");
            }
        }
    }

    /** Fails all waiting and future reads. */
    void close(String why) {
        closed = true;
        for (WaitingRead<?> read : waiting.values()) {
            giveUp(read, why);
        }
    }

    private Input ask(List<WaitingRead<?>> reads) {
        lastTicket += 1;
        asked.put(lastTicket, reads);
        return new Input.Read(lastTicket);
    }

    private void waitFor(long index, List<WaitingRead<?>> reads) {
        byIndex.computeIfAbsent(index, unused -> new ArrayList<>()).addAll(reads);
    }

    /** Fails a read and removes it. */
    void giveUp(WaitingRead<?> read, String why) {
        waiting.remove(read.number);
        read.giveUp(why);
    }

    // Removes abandoned reads, which would otherwise be kept forever if their index is never reached.
    private void removeAbandoned() {
        byIndex.values().removeIf(reads -> {
            reads.removeIf(read -> read.answer.isDone());
            return reads.isEmpty();
        });
    }

    private <R> CompletableFuture<ReadResult<R>> givenUp(WaitingRead<R> read) {
        giveUp(read, "the node is closing");
        return read.answer;
    }

    private <R> CompletableFuture<ReadResult<R>> busy(String limit) {
        counters.refused(limit);
        return CompletableFuture.completedFuture(new ReadResult.Busy<>(limit, admission.retryMillis()));
    }
}
