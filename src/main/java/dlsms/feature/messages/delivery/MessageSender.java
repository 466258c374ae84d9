package dlsms.feature.messages.delivery;

import dlsms.feature.messages.text.MessageContent;
import java.time.Duration;

/** Sends messages through one channel. Thread-safe. */
public interface MessageSender {

    /** Returns the maximum number of messages that can be sent concurrently. */
    default int concurrentSendsMax() {
        return 100;
    }

    /**
     * Returns how many messages may be under way now. The others stay in the queue.
     *
     * @param timeLeft how long the messages could wait. A longer time never allows more
     */
    default int sendsAllowedNow(Duration timeLeft) {
        return concurrentSendsMax();
    }

    /** Called when this node begins to send, if another leader or an earlier process may have sent until now. */
    default void takeOver() {}

    /** Returns whether the channel's server failed recently, so that sending should not be attempted now. */
    default boolean isDown() {
        return false;
    }

    /**
     * Sends a message. Must return within 30 seconds, and must report failures in the result instead of throwing.
     *
     * @param target the email address, the id of the browser, or the name of the webhook
     */
    DeliveryResult send(MessageContent content, String target);
}
