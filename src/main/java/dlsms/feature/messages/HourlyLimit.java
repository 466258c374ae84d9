package dlsms.feature.messages;

import dlsms.core.seat.value.MessagePriority;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how many mails go out in any hour. The last tenth is kept for urgent ones, so that somebody hears of a free
 * seat although thousands are being told of a closed day. Bulk mails leave two more tenths, so that the
 * offers of an allocation pass them. Thread-safe.
 */
final class HourlyLimit {

    private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

    private final LongSupplier nanoClock;
    // A ring of the times of the last mails: sent % length is the oldest one.
    private final long[] times;
    private long sent;

    HourlyLimit(int perHour, LongSupplier nanoClock) {
        this.times = new long[perHour];
        this.nanoClock = nanoClock;
    }

    /** Takes the place of one mail and returns zero, or returns how long it takes until there is one. */
    synchronized Duration take(MessagePriority priority) {
        long now = nanoClock.getAsLong();
        int kept = times.length
                / 10
                * switch (priority) {
                    case URGENT -> 0;
                    case DEADLINE, USUAL -> 1;
                    case BULK -> 3;
                };
        if (sent >= times.length - kept) {
            long wait = times[(int) ((sent + kept) % times.length)] + HOUR_NANOS - now;
            if (wait > 0) {
                return Duration.ofNanos(wait);
            }
        }
        times[(int) (sent % times.length)] = now;
        sent++;
        return Duration.ZERO;
    }
}
