package dlsms.feature.messages;

/** Sends messages through one channel. Thread-safe. */
public interface Sender {

    /** Returns the maximum number of messages that can be sent concurrently. */
    default int atOnceMax() {
        return 100;
    }

    /** Returns whether the channel's server failed recently, so that sending should not be attempted now. */
    default boolean isAway() {
        return false;
    }

    /**
     * Sends a message. Must return within 30 seconds, and must report failures in the result instead of throwing.
     *
     * @param target the email address, the id of the browser, or the name of the webhook
     */
    Delivery send(Letter letter, String target);
}
