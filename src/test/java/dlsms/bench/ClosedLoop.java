package dlsms.bench;

import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Asynchronous clients that each send their next call when the previous one is answered. */
final class ClosedLoop implements Load {
    private static final long DRAIN_SECONDS_MAX = 60;

    private final Workload workload;
    private final long callsMax;
    private final CountDownLatch running;
    private final AtomicLong calls = new AtomicLong();
    private final Meter meter = new Meter();
    private final ScheduledExecutorService retryScheduler = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("pauses").factory());
    private volatile boolean stopping;

    /**
     * Starts the clients.
     *
     * @param callsMax the total number of calls after which the clients stop
     */
    ClosedLoop(Workload workload, int clients, long callsMax) {
        this.workload = workload;
        this.callsMax = callsMax;
        this.running = new CountDownLatch(clients);
        for (int i = 0; i < clients; i++) {
            new Client(i).send();
        }
    }

    @Override
    public Meter meter() {
        return meter;
    }

    @Override
    public long backlog() {
        return 0;
    }

    /** Waits until all calls are made and answered. */
    void awaitAll(long seconds) throws InterruptedException {
        if (!running.await(seconds, TimeUnit.SECONDS)) {
            throw new IllegalStateException("not over after " + seconds + " s, " + calls.get() + " calls were sent");
        }
    }

    @Override
    public void close() {
        stopping = true;
        try {
            if (!running.await(DRAIN_SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IllegalStateException(running.getCount() + " calls were never answered");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            retryScheduler.shutdownNow();
        }
    }

    private final class Client implements AnswerCallback {
        private final int number;
        private long startNanos;

        private Client(int number) {
            this.number = number;
        }

        @Override
        public OptionalInt client() {
            return OptionalInt.of(number);
        }

        private void send() {
            if (stopping || calls.getAndIncrement() >= callsMax) {
                running.countDown();
                return;
            }
            startNanos = System.nanoTime();
            workload.send(this);
        }

        // Backs off after an error, because a call that fails immediately would cause a busy loop.
        @Override
        public void onAnswer(Answer answer) {
            meter.count(answer, startNanos);
            if (answer.isDefinite()) {
                send();
            } else {
                retryScheduler.schedule(this::send, answer.backoffMicros(), TimeUnit.MICROSECONDS);
            }
        }
    }
}
