package dlsms.feature.messages.mail;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of emails sent in any hour. The longer an email can wait, the more room it leaves for those that
 * will have less time. So an offer goes out after thousands of reminders, and they go out after thousands of emails
 * about next week. Thread-safe.
 */
final class HourlyLimit {

    private static final Logger LOG = LoggerFactory.getLogger(HourlyLimit.class);

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration QUARTER_HOUR = Duration.ofMinutes(15);

    private final int perHour;
    private final LongSupplier nanoClock;
    private final Deque<Long> sendTimesNanos = new ArrayDeque<>(); // of the last hour, oldest first
    private long nextLogNanos;

    HourlyLimit(int perHour, LongSupplier nanoClock) {
        this.perHour = perHour;
        this.nanoClock = nanoClock;
        this.nextLogNanos = nanoClock.getAsLong();
    }

    /** Returns how many more emails may be sent now that could wait for {@code timeLeft}. */
    synchronized int available(Duration timeLeft) {
        long now = nanoClock.getAsLong();
        while (!sendTimesNanos.isEmpty() && now - sendTimesNanos.getFirst() >= HOUR.toNanos()) {
            sendTimesNanos.removeFirst();
        }
        int available = Math.max(0, perHour - reserve(timeLeft) - sendTimesNanos.size());
        if (available == 0 && now - nextLogNanos >= 0) {
            nextLogNanos = now + HOUR.toNanos();
            LOG.info("event=mail-limit-reached per_hour={}", perHour);
        }
        return available;
    }

    private int reserve(Duration timeLeft) {
        int tenth = perHour / 10;
        if (!timeLeft.isPositive()) {
            return 0;
        }
        if (timeLeft.compareTo(QUARTER_HOUR) <= 0) {
            return tenth / 2;
        }
        return timeLeft.compareTo(HOUR) <= 0 ? tenth : 3 * tenth;
    }

    synchronized void record() {
        sendTimesNanos.addLast(nanoClock.getAsLong());
    }

    /** Counts an email that is not queued, unless it would take the room of those that are due within minutes. */
    synchronized boolean tryAcquire() {
        boolean isAllowed = available(HOUR) > 0;
        if (isAllowed) {
            record();
        }
        return isAllowed;
    }
}
