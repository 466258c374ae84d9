package dlsms.feature.messages;

import java.time.Duration;
import java.util.Optional;

/** What became of an attempt to send a message. */
public sealed interface Delivery {

    /** The problem as a sentence for the operator. Empty if the server has accepted the message. */
    default Optional<String> failure() {
        return switch (this) {
            case Sent sent -> Optional.empty();
            case Later(String problem, Duration pause) -> Optional.of(problem);
            case Never(String problem, boolean isUnknownAddress) -> Optional.of(problem);
        };
    }

    /** The server has accepted the message. */
    record Sent() implements Delivery {}

    /** Another attempt may succeed. @param problem a sentence for the operator @param pause the time to wait first */
    record Later(String problem, Duration pause) implements Delivery {}

    /**
     * The server refuses this message or address for good.
     *
     * @param problem a sentence for the operator
     * @param isUnknownAddress whether the mail address doesn't exist, so that later mails would fail too
     */
    record Never(String problem, boolean isUnknownAddress) implements Delivery {

        public Never(String problem) {
            this(problem, false);
        }
    }
}
