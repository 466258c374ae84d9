/**
 * Turns notices into queued messages on the leader, and passes them to the channels.
 *
 * <p>Start with {@link MessageProducer}, which queues the messages. {@link MessageDispatcher} gives each one to its
 * channel's {@link MessageSender}.
 */
package dlsms.feature.messages.delivery;
