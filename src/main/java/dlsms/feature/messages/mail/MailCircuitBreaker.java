package dlsms.feature.messages.mail;

import dlsms.feature.messages.delivery.DeliveryResult.TemporaryFailure;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * A circuit breaker for a failing mail server. While the breaker is open, queued messages wait and the server is not
 * contacted, so that repeated attempts with a wrong password don't lock the mail account. The delay doubles with each
 * failure, but its maximum is short, so that sending resumes soon after a repair. Thread-safe.
 */
final class MailCircuitBreaker {

    private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(2);

    /** The server is considered faulty once emails to this many different recipients have failed in a row. */
    private static final int FAILED_RECIPIENTS_MAX = 3;

    private final LongSupplier nanoClock;
    private final Set<String> failedRecipients = new HashSet<>();
    private Optional<TemporaryFailure> lastFailure = Optional.empty();
    private long openUntilNanos;

    MailCircuitBreaker(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Returns the current problem and the remaining delay, or empty if the server may be tried. */
    synchronized Optional<TemporaryFailure> currentFailure() {
        long remainingNanos = openUntilNanos - nanoClock.getAsLong();
        return remainingNanos > 0
                ? lastFailure.map(each -> new TemporaryFailure(each.problem(), Duration.ofNanos(remainingNanos)))
                : Optional.empty();
    }

    /**
     * Records a failure whose cause could be either the message or the server. Returns whether the server is the more
     * likely cause.
     */
    synchronized boolean recordAmbiguousFailure(String recipient) {
        failedRecipients.add(recipient);
        return failedRecipients.size() >= FAILED_RECIPIENTS_MAX;
    }

    /**
     * Records a failed attempt.
     *
     * @return the problem, with a delay that grows with each consecutive failure
     */
    synchronized TemporaryFailure recordFailure(TemporaryFailure fault) {
        failedRecipients.clear();
        Duration doubledDelay =
                lastFailure.map(each -> each.retryDelay().multipliedBy(2)).orElse(Duration.ZERO);
        Duration delay = doubledDelay.compareTo(RETRY_DELAY_MAX) > 0 ? RETRY_DELAY_MAX : doubledDelay;
        lastFailure = Optional.of(new TemporaryFailure(
                fault.problem(), delay.compareTo(fault.retryDelay()) > 0 ? delay : fault.retryDelay()));
        openUntilNanos = nanoClock.getAsLong() + lastFailure.get().retryDelay().toNanos();
        return lastFailure.get();
    }

    /**
     * Records a successful attempt.
     *
     * @return whether this ended an outage
     */
    synchronized boolean recordSuccess() {
        failedRecipients.clear();
        boolean wasOpen = lastFailure.isPresent();
        lastFailure = Optional.empty();
        return wasOpen;
    }
}
