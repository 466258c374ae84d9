package dlsms.feature.messages.mail;

import dlsms.core.model.value.MessagePriority;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits the number of emails sent in any hour. The last tenth of the limit is reserved for urgent emails, so that the
 * offer of a free seat goes out even while thousands are notified of a closure. Bulk emails leave another two tenths
 * unused, so that an allocation's offers can overtake them. Thread-safe.
 */
final class HourlyLimit {

    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final LongSupplier nanoClock;
    // A ring buffer of the most recent send times. The oldest is at index {@code sentCount % length}.
    private final long[] sendTimes;
    private long sentCount;

    HourlyLimit(int perHour, LongSupplier nanoClock) {
        this.sendTimes = new long[perHour];
        this.nanoClock = nanoClock;
    }

    /** Acquires a permit for one email and returns zero, or returns how long to wait for a permit. */
    synchronized Duration tryAcquire(MessagePriority priority) {
        long now = nanoClock.getAsLong();
        int reservedPermits = sendTimes.length
                / 10
                * switch (priority) {
                    case URGENT -> 0;
                    case DEADLINE, USUAL -> 1;
                    case BULK -> 3;
                };
        if (sentCount >= sendTimes.length - reservedPermits) {
            long waitNanos = sendTimes[(int) ((sentCount + reservedPermits) % sendTimes.length)] + HOUR_NANOS - now;
            if (waitNanos > 0) {
                return Duration.ofNanos(waitNanos);
            }
        }
        sendTimes[(int) (sentCount % sendTimes.length)] = now;
        sentCount++;
        return Duration.ZERO;
    }
}
