package dlsms.chaos;

import dlsms.process.NodeClient;
import dlsms.process.SlotPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Sends reservations at a fixed rate, and measures each latency from the scheduled start. Thread-safe. */
final class FixedRateLoad implements AutoCloseable {
    private static final double NANOS_PER_MILLI = 1e6;

    private final List<NodeClient> nodes;
    private final SlotPool pool;
    private final long intervalNanos;
    private final List<Long> latencyNanos = new ArrayList<>();
    private final AtomicLong errors = new AtomicLong();
    private final Thread thread;
    private volatile boolean stopped;

    FixedRateLoad(List<NodeClient> nodes, SlotPool pool, int perSecond) {
        this.nodes = List.copyOf(nodes);
        this.pool = pool;
        this.intervalNanos = Duration.ofSeconds(1).toNanos() / perSecond;
        this.thread = Thread.ofPlatform().name("paced").start(this::run);
    }

    private void run() {
        long due = System.nanoTime();
        for (int i = 0; !stopped; i++) {
            due += intervalNanos;
            LockSupport.parkNanos(due - System.nanoTime());
            send(nodes.get(i % nodes.size()), due);
        }
    }

    private void send(NodeClient node, long due) {
        var hour = pool.next();
        var request =
                hour.reservation().setRequestId(UUID.randomUUID().toString()).build();
        node.reserveAsync(request).whenComplete((answer, error) -> {
            if (error != null) {
                errors.incrementAndGet();
            }
            recordLatency(System.nanoTime() - due);
        });
    }

    private synchronized void recordLatency(long time) {
        latencyNanos.add(time);
    }

    /** Returns the latency statistics since the previous call. */
    synchronized String takeStatistics() {
        var sorted = latencyNanos.stream().sorted().toList();
        latencyNanos.clear();
        return sorted.isEmpty()
                ? "no answers"
                : "%,d answers, p50 %.2f ms, p99 %.2f ms, maximum %.2f ms, errors so far %d"
                        .formatted(
                                sorted.size(),
                                sorted.get(sorted.size() / 2) / NANOS_PER_MILLI,
                                sorted.get(sorted.size() * 99 / 100) / NANOS_PER_MILLI,
                                sorted.getLast() / NANOS_PER_MILLI,
                                errors.get());
    }

    @Override
    public void close() {
        stopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
