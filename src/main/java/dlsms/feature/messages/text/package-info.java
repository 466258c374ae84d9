/**
 * Writes the text and the links of a message in the reader's language, for all channels.
 *
 * <p>Start with {@link MessageText}, which renders a {@link MessageContent}.
 */
package dlsms.feature.messages.text;
