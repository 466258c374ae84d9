/**
 * Sends signed notices to the university's systems.
 *
 * <p>Start with {@link WebhookSender}.
 */
package dlsms.feature.messages.webhook;
