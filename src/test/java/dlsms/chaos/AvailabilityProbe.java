package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.NodeClient;
import dlsms.process.RealCluster;
import dlsms.process.SlotPool;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Measures gaps in write availability. Its clients reserve continuously and retry at the next node with the same
 * request id. Thread-safe.
 */
final class AvailabilityProbe implements AutoCloseable {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMillis(500);
    private static final Duration RETRY_DELAY = Duration.ofMillis(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    private final RealCluster cluster;
    private final SlotPool pool =
            new SlotPool(IntStream.rangeClosed(1, 50).boxed().toList());
    private final List<Thread> threads = new ArrayList<>();
    private volatile long lastStartNanos = Long.MIN_VALUE;
    private long lastAnswerNanos = System.nanoTime(); // this and the next field are guarded by this
    private long longestGap;
    private volatile boolean stopped;

    /** @param clients the number of clients; they start at different nodes */
    AvailabilityProbe(RealCluster cluster, int clients) {
        this.cluster = cluster;
        for (int i = 0; i < clients; i++) {
            int first = i;
            threads.add(Thread.ofPlatform().name("pulse").start(() -> runClient(first)));
        }
    }

    private void runClient(int first) {
        int place = first;
        while (!stopped) {
            long begun = System.nanoTime();
            place = write(place);
            recordAnswer(begun);
        }
    }

    private synchronized void recordAnswer(long begun) {
        long now = System.nanoTime();
        longestGap = Math.max(longestGap, now - lastAnswerNanos);
        lastAnswerNanos = now;
        lastStartNanos = Math.max(lastStartNanos, begun);
    }

    /** Makes one reservation, and returns the index of the node that answered. */
    private int write(int first) {
        var hour = pool.next();
        var request =
                hour.reservation().setRequestId(UUID.randomUUID().toString()).build();
        int place = first;
        while (!stopped) {
            NodeClient node =
                    cluster.operator(cluster.node(place % cluster.nodes().size()));
            try {
                node.withTimeout(ATTEMPT_TIMEOUT).reservations().createReservation(request);
                return place;
            } catch (StatusRuntimeException e) {
                node.reconnect();
                place += 1;
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
        return place;
    }

    /** Returns the longest gap between answered writes since the previous call. */
    synchronized Duration longestGap() {
        var longest = Duration.ofNanos(longestGap);
        longestGap = 0;
        return longest;
    }

    /** Returns the time from {@code moment} until a write that started later is answered. */
    Duration untilNextWrite(long moment) {
        await("a write comes through")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> lastStartNanos > moment);
        return Duration.ofNanos(System.nanoTime() - moment);
    }

    @Override
    public void close() {
        stopped = true;
        for (var thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
