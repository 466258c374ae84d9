package dlsms.feature.messages;

/** Sends messages over one channel. Called on virtual threads, several at a time. */
public interface Sender {

    /** The most messages that it can send at the same time. */
    default int atOnceMax() {
        return 100;
    }

    /** Whether the channel's server has just failed, so that no message needs to be tried now. */
    default boolean isAway() {
        return false;
    }

    /**
     * Returns after 30 seconds at the latest. An exception is a bug.
     *
     * @param target the mail address, the id of the browser, or the name of the webhook
     */
    Delivery send(Letter letter, String target);
}
