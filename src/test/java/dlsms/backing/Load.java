package dlsms.backing;

import dlsms.process.NodeClient;
import dlsms.process.SlotPool;
import dlsms.wire.library.CancelReservationRequest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Asynchronous closed-loop clients that each reserve the next slot when the previous answer arrives. Once many
 * reservations are active, they cancel the oldest for each new one.
 */
final class Load implements AutoCloseable {
    private static final int DIGITS = 3;
    private static final int LIVE_MAX = 200_000; // a node's limit is 500,000
    private static final long LAST_ANSWERS_SECONDS_MAX = 60;
    private static final long PAUSE_AFTER_ERROR_MILLIS = 20;

    private final Target target;
    private final CountDownLatch running;
    private final AtomicInteger turn = new AtomicInteger();
    private final Recorder latencies = new Recorder(DIGITS);
    private final Recorder failures = new Recorder(DIGITS);
    private volatile boolean stopping;

    /** @param microseconds the latencies of the answered calls */
    record Measured(Histogram microseconds, long failed, String lastFailure, Duration took) {
        double perSecond() {
            return microseconds.getTotalCount() * 1e9 / took.toNanos();
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%,.0f commits/s, p50 %.2f ms, p99 %.2f ms, maximum %.0f ms, %d failed%s",
                    perSecond(),
                    microseconds.getValueAtPercentile(50) / 1e3,
                    microseconds.getValueAtPercentile(99) / 1e3,
                    microseconds.getMaxValue() / 1e3,
                    failed,
                    failed == 0 ? "" : ", the last one: " + lastFailure);
        }
    }

    /**
     * The state shared by all loads on one cluster.
     *
     * @param live the reservations that were made and not cancelled
     */
    record Target(
            List<NodeClient> nodes,
            SlotPool pool,
            BlockingQueue<Integer> live,
            Failures failures,
            boolean sendsRequestIds) {
        private String requestId() {
            return sendsRequestIds ? UUID.randomUUID().toString() : "";
        }
    }

    Load(Target target, int clients) {
        this.target = target;
        this.running = new CountDownLatch(clients);
        for (int i = 0; i < clients; i++) {
            send();
        }
    }

    /** Measures for the given duration, blocking until it has passed. */
    Measured measure(Duration duration) {
        latencies.getIntervalHistogram();
        failures.getIntervalHistogram();
        long begun = System.nanoTime();
        Side.sleep(duration);
        var found = latencies.getIntervalHistogram();
        var took = Duration.ofNanos(System.nanoTime() - begun);
        return new Measured(
                found,
                failures.getIntervalHistogram().getTotalCount(),
                target.failures().last(),
                took);
    }

    private void send() {
        if (stopping) {
            running.countDown();
            return;
        }
        int number = turn.getAndIncrement();
        var node = target.nodes().get(Math.floorMod(number, target.nodes().size()));
        var live = target.live();
        long begun = System.nanoTime();
        Integer oldest = live.size() > LIVE_MAX && number % 2 == 0 ? live.poll() : null;
        if (oldest != null) {
            var request = CancelReservationRequest.newBuilder()
                    .setReservationId(oldest)
                    .setRequestId(target.requestId());
            node.cancelAsync(request.build()).whenComplete((answer, error) -> answered(begun, error));
            return;
        }
        var request = target.pool()
                .next()
                .reservation()
                .setRequestId(target.requestId())
                .build();
        node.reserveAsync(request).whenComplete((reservation, error) -> {
            if (error == null) {
                live.add(reservation.getId());
            }
            answered(begun, error);
        });
    }

    private void answered(long begun, Throwable error) {
        if (error == null) {
            latencies.recordValue(TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - begun));
            send();
            return;
        }
        failures.recordValue(1);
        target.failures().add(error);
        // Back off, because a call that can't be sent fails immediately and would cause a busy loop.
        CompletableFuture.delayedExecutor(PAUSE_AFTER_ERROR_MILLIS, TimeUnit.MILLISECONDS)
                .execute(this::send);
    }

    /** Stops the clients and waits for the outstanding answers. */
    @Override
    public void close() {
        stopping = true;
        try {
            if (!running.await(LAST_ANSWERS_SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IllegalStateException(running.getCount() + " calls were never answered");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
