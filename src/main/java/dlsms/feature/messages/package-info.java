/**
 * The API of emails, push notifications and webhooks. Each channel has a subpackage; {@code delivery} queues and sends
 * the messages, and {@code text} writes them.
 *
 * <p>Start with {@link MessageApi} for users and {@link MessageQueueApi} for operators.
 */
package dlsms.feature.messages;
