package dlsms.engine.node;

import dlsms.engine.port.Clock;
import dlsms.engine.port.IoThread;
import dlsms.engine.raft.Input;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The bounded queue of inputs for the next turn. Any thread may add inputs; the main loop takes them. The node's own
 * votes and acknowledgements come first, then status updates, messages, callers' requests (proposals last), and finally
 * the tick. This order makes a paused node process its messages before concluding that the leader is silent.
 *
 * <p>The I/O thread wakes the main loop only after reading all ready sockets, so a single turn takes the inputs from
 * all of them.
 */
final class Inbox {

    /** Whether {@link #drain} may wait for inputs; in a simulation it never does. */
    enum WaitMode {
        UNTIL_TICK,
        NEVER
    }

    private final NodeSettings settings;
    private final Clock clock;
    private final Counters counters;
    private final WaitMode waitMode;
    private final IoThread io;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition inputAvailable = lock.newCondition();
    private final ArrayDeque<ReceivedMessage> messages = new ArrayDeque<>();
    private final ArrayDeque<CallerRequest> requests = new ArrayDeque<>();
    private final ReadBatcher batchedReads;
    private final ProposalBatcher proposals;
    private final LinkedHashMap<UpdateKey, Input> statusUpdates = new LinkedHashMap<>();
    private long messageBytes;
    private boolean isDrainBlocked;
    private boolean isWakeUpQueued; // a wake-up is already queued on the I/O thread
    private volatile boolean isClosed;

    // The inputs that the main loop itself produced. They must not be dropped, so this list has no size limit; each
    // turn adds only a bounded number. Confined to the main loop's thread.
    private final List<Input> ownInputs = new ArrayList<>();
    private long nextTickNanos;
    private boolean hasTicked;

    private record ReceivedMessage(Input.Received input, long bytes) {}

    /** The deduplication key for status updates: only the latest update for each kind and node is kept. */
    private record UpdateKey(Class<? extends Input> kind, Optional<NodeId> node) {}

    Inbox(NodeSettings settings, Clock clock, Counters counters, WaitMode waitMode, IoThread io) {
        this.settings = settings;
        this.clock = clock;
        this.counters = counters;
        this.waitMode = waitMode;
        this.io = io;
        this.batchedReads = new ReadBatcher(settings, clock.nanos());
        this.proposals = new ProposalBatcher(settings);
        this.nextTickNanos = clock.nanos() + settings.tick().toNanos();
    }

    /** Adds a message. If the inbox is full, drops the message, counts the drop and returns false. */
    boolean offer(NodeId from, Message message) {
        long bytes = bytesOf(message);
        lock.lock();
        try {
            boolean isFull = messages.size() >= settings.limits().inboxInputsMax()
                    || bytes > 0
                            && messageBytes > 0
                            && messageBytes + bytes > settings.limits().inboxBytesMax();
            if (isFull || isClosed) {
                counters.recordDroppedMessage();
                return false;
            }
            messages.add(new ReceivedMessage(new Input.Received(from, message), bytes));
            messageBytes += bytes;
            wakeDrain();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a request. Returns false if the inbox is full or closed. */
    boolean offer(CallerRequest request) {
        lock.lock();
        try {
            int waitingCount = requests.size() + batchedReads.size() + proposals.size();
            if (waitingCount >= settings.limits().inboxInputsMax() || isClosed) {
                return false;
            }
            boolean isDue = switch (request.batch()) {
                case NONE -> requests.add(request);
                case READS -> batchedReads.add(request, clock.nanos());
                case PROPOSALS -> proposals.add(request, clock.nanos());
            };
            if (isDue) {
                wakeDrain();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Adds a status update, which is never dropped. The queue stays bounded, because only the newest update for each
     * kind and node is kept.
     */
    void putStatusUpdate(Input input, Optional<NodeId> node) {
        lock.lock();
        try {
            statusUpdates.put(new UpdateKey(input.getClass(), node), input);
            wakeDrain();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Records that this turn's proposals are being replicated; later proposals wait for the next batch. Must be called
     * on the main loop's thread.
     */
    void onBatchStarted() {
        lock.lock();
        try {
            proposals.onBatchStarted();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Records that no proposals are being replicated any more. Must be called on the main loop's thread.
     *
     * @param answeredCount number of proposals that this turn answered
     */
    void onBatchEnded(int answeredCount) {
        lock.lock();
        try {
            proposals.onBatchEnded(answeredCount, clock.nanos());
        } finally {
            lock.unlock();
        }
    }

    /** Adds an input at the front of the next turn; it is never dropped. Must be called on the main loop's thread. */
    void addOwnInput(Input input) {
        ownInputs.add(input);
    }

    /**
     * Drops the inputs added by {@link #addOwnInput} when the Raft instance is discarded. Must be called on the main
     * loop's thread.
     */
    void clearOwnInputs() {
        ownInputs.clear();
    }

    /**
     * Returns the inputs received since the last turn. If there are none, blocks until an input arrives or the next
     * tick is due. Must be called on the main loop's thread.
     */
    List<Input> drain(int inputsMax) throws InterruptedException {
        var inputs = new ArrayList<>(ownInputs);
        ownInputs.clear();
        for (CallerRequest request : takeQueuedInputs(inputs, inputsMax)) {
            request.toInput(clock).ifPresent(inputs::add);
        }
        hasTicked = pollTick();
        if (hasTicked) {
            inputs.add(new Input.Tick());
        }
        return inputs;
    }

    /** Returns whether the last {@link #drain} included a tick. Must be called on the main loop's thread. */
    boolean hasTicked() {
        return hasTicked;
    }

    /**
     * Returns whether no inputs other than a tick are ready for the next turn. Must be called on the main loop's
     * thread.
     */
    boolean isEmpty() {
        lock.lock();
        try {
            return ownInputs.isEmpty() && isNothingReady(clock.nanos());
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of reads that wait for their batch. Thread-safe. */
    int batchedReadCount() {
        return batchedReads.size();
    }

    /** Refuses further inputs and wakes up a blocked {@link #drain}. */
    void close() {
        lock.lock();
        try {
            isClosed = true;
            wakeDrain();
        } finally {
            lock.unlock();
        }
    }

    /** Thread-safe. */
    boolean isClosed() {
        return isClosed;
    }

    private List<CallerRequest> takeQueuedInputs(List<Input> inputs, int inputsMax) throws InterruptedException {
        lock.lock();
        try {
            if (waitMode == WaitMode.UNTIL_TICK && inputs.isEmpty()) {
                awaitArrival();
            }
            inputs.addAll(statusUpdates.values());
            statusUpdates.clear();
            boolean hasMessage = !messages.isEmpty();
            for (int i = 0; i < inputsMax && !messages.isEmpty(); i++) {
                ReceivedMessage received = messages.poll();
                messageBytes -= received.bytes();
                inputs.add(received.input());
            }
            var takenRequests = new ArrayList<CallerRequest>();
            for (int i = 0; i < inputsMax && !requests.isEmpty(); i++) {
                takenRequests.add(requests.poll());
            }
            long now = clock.nanos();
            batchedReads.drainTo(takenRequests, hasMessage, now);
            proposals.drainTo(takenRequests, now);
            return takenRequests;
        } finally {
            lock.unlock();
        }
    }

    private void awaitArrival() throws InterruptedException {
        isDrainBlocked = true;
        try {
            long now = clock.nanos();
            while (isNothingReady(now) && !isClosed && nextTickNanos - now > 0) {
                inputAvailable.awaitNanos(batchedReads.sleepNanos(now, proposals.sleepNanos(now, nextTickNanos - now)));
                now = clock.nanos();
            }
        } finally {
            isDrainBlocked = false;
        }
    }

    private boolean isNothingReady(long now) {
        return messages.isEmpty()
                && requests.isEmpty()
                && statusUpdates.isEmpty()
                && !batchedReads.isDue(now)
                && !proposals.isDue(now);
    }

    /** Wakes up the main loop if it is waiting for inputs. The caller must hold the lock. */
    private void wakeDrain() {
        if (!isDrainBlocked) {
            return; // the loop checks the queues before it waits
        }
        if (!io.isCurrent()) {
            inputAvailable.signal();
        } else if (!isWakeUpQueued) {
            isWakeUpQueued = true;
            io.execute(this::wakeNow);
        }
    }

    private void wakeNow() {
        lock.lock();
        try {
            isWakeUpQueued = false;
            inputAvailable.signal();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether a tick is due, and schedules the next. A pause of any length causes only one tick: a node must
     * not mistake its own pause for silence from the leader.
     */
    private boolean pollTick() {
        long now = clock.nanos();
        if (now - nextTickNanos < 0) {
            return false;
        }
        long tickNanos = settings.tick().toNanos();
        boolean wasPaused = now - nextTickNanos >= tickNanos;
        nextTickNanos = wasPaused ? now + tickNanos : nextTickNanos + tickNanos;
        return true;
    }

    private static long bytesOf(Message message) {
        long bytes = 0;
        if (message instanceof Message.Append append) {
            for (LogEntry entry : append.entries()) {
                bytes += entry.size();
            }
        }
        return bytes;
    }
}
