package dlsms.feature.messages;

import dlsms.feature.messages.Delivery.Later;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A circuit breaker for a failing server. While it is open, queued messages wait without contacting the server, so a
 * wrong password does not lock the account. The delay doubles up to a low limit, so that sending resumes soon after a
 * repair. Thread-safe.
 */
final class Outage {

    private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

    private final LongSupplier nanoClock;
    private Optional<Later> last = Optional.empty();
    private long untilNanos;

    Outage(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns the current problem and the remaining delay, or empty if the server may be tried. */
    synchronized Optional<Later> now() {
        long left = untilNanos - nanoClock.getAsLong();
        return last.filter(any -> left > 0).map(each -> new Later(each.problem(), Duration.ofNanos(left)));
    }

    /**
     * Records a failed attempt.
     *
     * @return the problem, with a delay that grows with each consecutive failure
     */
    synchronized Later begin(Later fault) {
        Duration doubled = last.map(each -> each.pause().multipliedBy(2)).orElse(Duration.ZERO);
        Duration pause = doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled;
        last = Optional.of(new Later(fault.problem(), pause.compareTo(fault.pause()) > 0 ? pause : fault.pause()));
        untilNanos = nanoClock.getAsLong() + last.get().pause().toNanos();
        return last.get();
    }

    /**
     * Records a successful attempt.
     *
     * @return whether this ended an outage
     */
    synchronized boolean end() {
        boolean was = last.isPresent();
        last = Optional.empty();
        return was;
    }
}
