package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Concurrent clients that reserve, cancel, join waitlists and read, each on its own thread. Use one load per cluster.
 * The load is fast while a test waits for it and a moment longer, so that a fault directly after the wait hits calls in
 * flight. Otherwise it is slow, to leave the CPU to the nodes.
 */
public final class ReservationLoad implements AutoCloseable {
    private static final int SEATS = 50;
    private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration FAST_PAUSE_MAX = Duration.ofMillis(20);
    private static final Duration SLOW_PAUSE_MAX = Duration.ofMillis(1_500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration FAST_PERIOD = Duration.ofMillis(200);

    private final List<LoadClient> clients = new ArrayList<>();
    private final List<RetryingCaller> callers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<NodeClient> endpoints;
    private final List<NodeClient> nodes;
    private final Ledger ledger = new Ledger();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicReference<Mark> mark =
            new AtomicReference<>(new Mark(Long.MAX_VALUE, new CompletableFuture<>()));
    private volatile boolean stopping;
    private volatile long giveUpNanos = Long.MAX_VALUE;
    private volatile long fastUntil = System.nanoTime();

    /** A future for the nanoseconds until the first write that is sent after {@code since} is acknowledged. */
    private record Mark(long since, CompletableFuture<Long> nanos) {}

    private ReservationLoad(List<NodeClient> called, List<NodeClient> nodes) {
        this.endpoints = called;
        this.nodes = nodes;
    }

    /** Starts the load and prints its seed, which is random unless the system property {@code dlsms.seed} is set. */
    static ReservationLoad start(RealCluster cluster, int clients) {
        return start(cluster.operators(), cluster.operators(), clients);
    }

    /**
     * @param called the endpoints that the clients call; at least one
     * @param nodes the nodes that must hold all acknowledged writes
     */
    public static ReservationLoad start(List<NodeClient> called, List<NodeClient> nodes, int clients) {
        long seed = Long.getLong("dlsms.seed", System.nanoTime());
        System.out.println("load of " + clients + " clients, -Ddlsms.seed=" + seed);
        var load = new ReservationLoad(called, nodes);
        var pool = new SlotPool(IntStream.rangeClosed(1, SEATS).boxed().toList());
        for (int i = 0; i < clients; i++) {
            load.clients.add(new LoadClient(load, pool, i, new Random(seed + i)));
        }
        load.resume();
        return load;
    }

    /** Continues a stopped load. Later checks include its earlier writes. */
    void resume() {
        giveUpNanos = Long.MAX_VALUE;
        stopping = false;
        threads.clear();
        clients.forEach(client ->
                threads.add(Thread.ofPlatform().name("client-", threads.size()).start(client)));
    }

    RetryingCaller caller(Random random) {
        var caller = new RetryingCaller(endpoints, random, () -> System.nanoTime() - giveUpNanos > 0);
        callers.add(caller);
        return caller;
    }

    Ledger ledger() {
        return ledger;
    }

    /** Speeds up the load for a short time. */
    synchronized void speedUp() {
        boolean wasSlow = !isFast();
        fastUntil = System.nanoTime() + FAST_PERIOD.toNanos();
        if (wasSlow) {
            notifyAll();
        }
    }

    private boolean isFast() {
        return System.nanoTime() - fastUntil < 0;
    }

    /** Lets a client wait before its next request. The wait ends early if the load speeds up or stops. */
    public synchronized void pause(Random random) {
        Duration max = isFast() || stopping ? FAST_PAUSE_MAX : SLOW_PAUSE_MAX;
        try {
            TimeUnit.NANOSECONDS.timedWait(this, random.nextLong(max.toNanos()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean isStopping() {
        return stopping;
    }

    /** Records the acknowledgement of a write whose last attempt started at {@code begun}. */
    void acknowledge(long begun) {
        acknowledged.incrementAndGet();
        var current = mark.get();
        if (begun - current.since() > 0) {
            current.nanos().complete(System.nanoTime() - current.since());
        }
    }

    /** Returns the number of writes acknowledged so far. */
    public long acknowledged() {
        return acknowledged.get();
    }

    /** Waits until {@code count} writes have been acknowledged in total. */
    public void awaitAcknowledged(long count) {
        awaitAtFullSpeed(count + " acknowledged writes", () -> acknowledged() >= count);
    }

    /** Waits until {@code count} more writes have been acknowledged. */
    public void awaitMore(int count) {
        awaitAcknowledged(acknowledged() + count);
    }

    /**
     * Returns how long it takes until a write that is sent from now on is acknowledged. Tests call this after a fault
     * and restart the node next, so the load is slow afterwards.
     */
    public Duration untilNextWrite() {
        var next = new Mark(System.nanoTime(), new CompletableFuture<>());
        mark.set(next);
        awaitAtFullSpeed("a write succeeds", () -> next.nanos().isDone());
        fastUntil = System.nanoTime();
        return Duration.ofNanos(next.nanos().join());
    }

    /** Waits until the clients are busy. A fault directly afterwards hits calls in flight. */
    public void awaitBusy() {
        awaitMore(clients.size());
    }

    /** Waits for something that the load causes. */
    void awaitAtFullSpeed(String what, BooleanSupplier isReached) {
        speedUp();
        await(what).atMost(PROGRESS_TIMEOUT).pollInterval(POLL_INTERVAL).until(() -> {
            speedUp();
            return isReached.getAsBoolean();
        });
    }

    /** Stops the load after each client has finished its current request. */
    public void stop() {
        giveUpNanos = System.nanoTime() + DRAIN_TIMEOUT.toNanos();
        stopping = true;
        synchronized (this) {
            notifyAll();
        }
        for (var thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Asserts that every call got its answer, from the first node or from another. Call it after {@link #stop}. */
    void assertNoCallFailed() {
        ledger.assertNoViolations();
        assertThat(callers).noneMatch(RetryingCaller::hasGivenUp);
        System.out.println(acknowledged() + " acknowledged writes, no failed call, "
                + callers.stream().mapToLong(RetryingCaller::retries).sum() + " attempts repeated");
    }

    /** Asserts that each node holds every acknowledged write once and no overlaps. Call it after {@link #stop}. */
    public void assertEachWriteAppliedOnce() {
        nodes.forEach(node -> {
            node.reconnect();
            ledger.assertHeldBy(node.withTimeout(Duration.ofSeconds(30)));
        });
    }

    @Override
    public void close() {
        stop();
    }
}
