package dlsms.feature.messages.mail;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks a mail server that delivers a fixed number of emails in any minute, and queues the rest in the order of their
 * arrival. Emails that wait on our side instead keep their order of urgency. Thread-safe.
 */
final class MinuteLimit {

    private static final Logger LOG = LoggerFactory.getLogger(MinuteLimit.class);

    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long LOG_INTERVAL_NANOS = Duration.ofHours(1).toNanos();

    private final int perMinute;
    private final LongSupplier nanoClock;
    // When the server delivers the latest emails, oldest first. At most perMinute entries.
    private final Deque<Long> deliveryNanos = new ArrayDeque<>();
    private long nextLogNanos;

    MinuteLimit(int perMinute, LongSupplier nanoClock) {
        this.perMinute = perMinute;
        this.nanoClock = nanoClock;
        this.nextLogNanos = nanoClock.getAsLong();
    }

    /** Returns the number of emails that the server would deliver at once. */
    synchronized int available() {
        long now = nanoClock.getAsLong();
        while (!deliveryNanos.isEmpty() && now - deliveryNanos.getFirst() >= MINUTE_NANOS) {
            deliveryNanos.removeFirst();
        }
        return perMinute - deliveryNanos.size();
    }

    /** Lets no email go for a minute, because it is unknown how many the server has just received. */
    synchronized void exhaust() {
        long now = nanoClock.getAsLong();
        deliveryNanos.removeIf(delivery -> delivery - now < 0);
        while (deliveryNanos.size() < perMinute) {
            deliveryNanos.addFirst(now);
        }
    }

    /** Counts an email. One that exceeds the limit, because a person is waiting for it, uses up the next minute's. */
    synchronized void record() {
        long now = nanoClock.getAsLong();
        deliveryNanos.addLast(available() > 0 ? now : deliveryNanos.removeFirst() + MINUTE_NANOS);
        if (available() == 0 && now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_INTERVAL_NANOS;
            LOG.info("event=mail-limit-reached per_minute={}", perMinute);
        }
    }
}
