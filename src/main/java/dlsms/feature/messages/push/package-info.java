/**
 * Sends encrypted push notifications through the browsers' push services.
 *
 * <p>Start with {@link PushSender}. {@link PushSubscriptions} manages a user's browsers.
 */
package dlsms.feature.messages.push;
