package dlsms.feature.messages;

import dlsms.core.seat.value.MessageChannel;

/** Counts the attempts to send messages. Called by one thread. */
public interface MessageCounts {

    void count(MessageChannel channel, Delivery delivery);

    /** Counts messages that are dropped because they are expired or outdated, or because their queue is full. */
    default void dropped(MessageChannel channel, int messages) {}
}
