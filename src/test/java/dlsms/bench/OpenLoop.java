package dlsms.bench;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends calls at a fixed rate, without waiting for answers. Latency is measured from the scheduled send time, so a
 * stall on either side counts against all calls that were due during it (no coordinated omission).
 */
final class OpenLoop implements Load {
    /** The maximum number of unanswered calls, which bounds this process's memory. */
    static final int OUTSTANDING_MAX = 20_000;

    private static final long DRAIN_SECONDS_MAX = 60;
    private static final long POLL_MILLIS = 10;

    // The minimum sleep. Waking up for each call would cost more CPU than the calls, which are batched anyway.
    private static final long SLEEP_NANOS_MIN = 200_000;

    private final Workload workload;
    private final Schedule schedule;
    private final int outstandingMax;
    private final Semaphore outstanding;
    private final Meter meter = new Meter();
    private final Thread pacer;
    private volatile long sent;
    private volatile boolean stopping;

    /** The times at which the calls are due. */
    record Schedule(long startNanos, double perSecond) {
        /** @param number the zero-based number of the call */
        long dueNanos(long number) {
            return startNanos + (long) (number * 1e9 / perSecond);
        }

        /** Returns the number of calls that are due by the given time. */
        long dueBy(long nanos) {
            return Math.max(0, (long) ((nanos - startNanos) / 1e9 * perSecond) + 1);
        }
    }

    /** @param outstandingMax the limit of unanswered calls; further calls wait and count as late */
    OpenLoop(Workload workload, double perSecond, int outstandingMax) {
        this.workload = workload;
        this.schedule = new Schedule(System.nanoTime(), perSecond);
        this.outstandingMax = outstandingMax;
        this.outstanding = new Semaphore(outstandingMax);
        this.pacer = Thread.ofPlatform().daemon().name("pacer").start(this::pace);
    }

    private void pace() {
        long number = 0;
        while (!stopping) {
            long due = schedule.dueNanos(number);
            long early = due - System.nanoTime();
            if (early > 0) {
                LockSupport.parkNanos(Math.max(early, SLEEP_NANOS_MIN));
            } else if (mayStart()) {
                workload.send(answer -> answered(answer, due));
                number += 1;
                sent = number;
            }
        }
    }

    private boolean mayStart() {
        try {
            return outstanding.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            stopping = true;
            return false;
        }
    }

    private void answered(Answer answer, long due) {
        meter.count(answer, due);
        outstanding.release();
    }

    @Override
    public Meter meter() {
        return meter;
    }

    @Override
    public long backlog() {
        long answered = sent - (outstandingMax - outstanding.availablePermits());
        return Math.max(0, schedule.dueBy(System.nanoTime()) - answered);
    }

    @Override
    public void close() {
        stopping = true;
        try {
            pacer.join();
            if (!outstanding.tryAcquire(outstandingMax, DRAIN_SECONDS_MAX, TimeUnit.SECONDS)) {
                int missing = outstandingMax - outstanding.availablePermits();
                throw new IllegalStateException(missing + " calls were never answered");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
