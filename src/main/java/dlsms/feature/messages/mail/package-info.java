/**
 * Sends emails, and reads the reports about undeliverable ones.
 *
 * <p>Start with {@link MailSender}. {@link MailWriter} composes an email, and {@link BounceReader} reads the reports.
 */
package dlsms.feature.messages.mail;
