package dlsms.feature.messages.delivery;

import java.time.Duration;
import java.util.Optional;

/** The result of an attempt to send a message. */
public sealed interface DeliveryResult {

    /** Returns a description of the problem for the operator, or empty if the server accepted the message. */
    default Optional<String> failure() {
        return switch (this) {
            case Sent sent -> Optional.empty();
            case TemporaryFailure(String problem, Duration retryDelay) -> Optional.of(problem);
            case PermanentFailure(String problem, boolean isUnknownAddress) -> Optional.of(problem);
        };
    }

    /** The server accepted the message. */
    record Sent() implements DeliveryResult {}

    /**
     * A temporary failure: another attempt may succeed.
     *
     * @param problem a description for the operator
     * @param retryDelay the time to wait before retrying
     */
    record TemporaryFailure(String problem, Duration retryDelay) implements DeliveryResult {}

    /**
     * A permanent failure: the server refuses this message or address.
     *
     * @param problem a description for the operator
     * @param isUnknownAddress whether the email address does not exist, so that later emails would fail too
     */
    record PermanentFailure(String problem, boolean isUnknownAddress) implements DeliveryResult {

        public PermanentFailure(String problem) {
            this(problem, false);
        }
    }
}
