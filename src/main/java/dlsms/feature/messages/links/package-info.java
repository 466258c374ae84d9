/**
 * Previews and performs the actions behind the buttons of messages.
 *
 * <p>Start with {@link LinkedActions}.
 */
package dlsms.feature.messages.links;
