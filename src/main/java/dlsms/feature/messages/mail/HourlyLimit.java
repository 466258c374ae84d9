package dlsms.feature.messages.mail;

import dlsms.core.model.value.MessagePriority;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits the number of emails sent in any hour. Urgent emails may use the whole limit, reminders 95% of it, ordinary
 * emails 90%, and bulk emails 70%. As a result, the offer of a free seat (urgent) goes out even while thousands of
 * users are reminded or notified of a closure, and an allocation's offers (ordinary) can overtake bulk emails.
 * Thread-safe.
 */
final class HourlyLimit {

    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final LongSupplier nanoClock;
    // A ring buffer of the most recent send times. The oldest is at index {@code sentCount % length}.
    private final long[] sendTimesNanos;
    private long sentCount;

    HourlyLimit(int perHour, LongSupplier nanoClock) {
        this.sendTimesNanos = new long[perHour];
        this.nanoClock = nanoClock;
    }

    /** Acquires a permit for one email and returns zero, or returns how long to wait for a permit. */
    synchronized Duration tryAcquire(MessagePriority priority) {
        long now = nanoClock.getAsLong();
        int tenth = sendTimesNanos.length / 10;
        int reservedPermits = switch (priority) {
            case URGENT -> 0;
            case REMINDER -> tenth / 2;
            case DEADLINE, NORMAL -> tenth;
            case BULK -> 3 * tenth;
        };
        if (sentCount >= sendTimesNanos.length - reservedPermits) {
            long waitNanos =
                    sendTimesNanos[(int) ((sentCount + reservedPermits) % sendTimesNanos.length)] + HOUR_NANOS - now;
            if (waitNanos > 0) {
                return Duration.ofNanos(waitNanos);
            }
        }
        sendTimesNanos[(int) (sentCount % sendTimesNanos.length)] = now;
        sentCount++;
        return Duration.ZERO;
    }
}
