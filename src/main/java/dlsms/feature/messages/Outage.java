package dlsms.feature.messages;

import dlsms.feature.messages.Delivery.Later;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Remembers that a server doesn't work. Thousands of messages then wait without trying it, and servers that lock an
 * account after wrong passwords see few of them. The pauses grow, but an operator who has repaired the server doesn't
 * wait long. Thread-safe.
 */
final class Outage {

    private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

    private final LongSupplier nanoClock;
    private Optional<Later> last = Optional.empty();
    private long untilNanos;

    Outage(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns the problem and how long to wait. Empty if the server may be tried. */
    synchronized Optional<Later> now() {
        long left = untilNanos - nanoClock.getAsLong();
        return last.filter(any -> left > 0).map(each -> new Later(each.problem(), Duration.ofNanos(left)));
    }

    /** Notes a failed attempt. @return the problem with the pause that follows from it and the ones before */
    synchronized Later begin(Later fault) {
        Duration doubled = last.map(each -> each.pause().multipliedBy(2)).orElse(Duration.ZERO);
        Duration pause = doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled;
        last = Optional.of(new Later(fault.problem(), pause.compareTo(fault.pause()) > 0 ? pause : fault.pause()));
        untilNanos = nanoClock.getAsLong() + last.get().pause().toNanos();
        return last.get();
    }

    /** Notes that the server works. @return whether it did not before */
    synchronized boolean end() {
        boolean was = last.isPresent();
        last = Optional.empty();
        return was;
    }
}
