package dlsms.feature.messages;

import java.time.Duration;
import java.util.Optional;

/** The result of an attempt to send a message. */
public sealed interface Delivery {

    /** Returns a description of the problem for the operator, or empty if the server accepted the message. */
    default Optional<String> failure() {
        return switch (this) {
            case Sent sent -> Optional.empty();
            case Later(String problem, Duration pause) -> Optional.of(problem);
            case Never(String problem, boolean isUnknownAddress) -> Optional.of(problem);
        };
    }

    /** The server accepted the message. */
    record Sent() implements Delivery {}

    /**
     * A temporary failure: another attempt may succeed.
     *
     * @param problem a description for the operator
     * @param pause the time to wait before retrying
     */
    record Later(String problem, Duration pause) implements Delivery {}

    /**
     * A permanent failure: the server refuses this message or address.
     *
     * @param problem a description for the operator
     * @param isUnknownAddress whether the email address does not exist, so that later emails would fail too
     */
    record Never(String problem, boolean isUnknownAddress) implements Delivery {

        public Never(String problem) {
            this(problem, false);
        }
    }
}
