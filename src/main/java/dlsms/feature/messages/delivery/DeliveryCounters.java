package dlsms.feature.messages.delivery;

import dlsms.core.model.value.MessageChannel;

/** Counts the attempts to send messages. Called by one thread. */
public interface DeliveryCounters {

    void recordAttempt(MessageChannel channel, DeliveryResult delivery);

    /** Counts messages that are dropped because they are expired or outdated, or because a webhook is full. */
    default void recordDropped(MessageChannel channel, int messageCount) {}

    /** Counts a message to a person that is dropped because the queue is full. */
    default void recordShed(MessageChannel channel) {}
}
