package dlsms.feature.messages;

import dlsms.feature.messages.Delivery.Later;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A circuit breaker for a failing server. While it is open, queued messages wait without contacting the server, so a
 * wrong password does not lock the account. The delay doubles up to a low limit, so that sending resumes soon after a
 * repair. Thread-safe.
 */
final class Outage {

    private static final Duration PAUSE_MAX = Duration.ofMinutes(2);

    /** The number of different recipients, without a success in between, after which the server is blamed. */
    private static final int UNCLEAR_RECIPIENTS_MAX = 3;

    private final LongSupplier nanoClock;
    private final Set<String> unclearRecipients = new HashSet<>();
    private Optional<Later> last = Optional.empty();
    private long untilNanos;

    Outage(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns the current problem and the remaining delay, or empty if the server may be tried. */
    synchronized Optional<Later> now() {
        long left = untilNanos - nanoClock.getAsLong();
        return left > 0 ? last.map(each -> new Later(each.problem(), Duration.ofNanos(left))) : Optional.empty();
    }

    /** Records a failure that one message may have caused. Returns whether the server is the more likely cause. */
    synchronized boolean isWidespread(String recipient) {
        unclearRecipients.add(recipient);
        return unclearRecipients.size() >= UNCLEAR_RECIPIENTS_MAX;
    }

    /**
     * Records a failed attempt.
     *
     * @return the problem, with a delay that grows with each consecutive failure
     */
    synchronized Later begin(Later fault) {
        unclearRecipients.clear();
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
        unclearRecipients.clear();
        boolean was = last.isPresent();
        last = Optional.empty();
        return was;
    }
}
