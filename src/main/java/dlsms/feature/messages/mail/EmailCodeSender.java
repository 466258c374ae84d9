package dlsms.feature.messages.mail;

import dlsms.core.model.User;
import java.util.Map;

/**
 * Sends the emails that protect an account. They bypass the queue, so that no code is stored.
 *
 * <p>Users who request a confirmation code during an outage are told so, and the attempt doesn't count towards their
 * limit.
 */
public interface EmailCodeSender {

    /**
     * Sends a confirmation code. Fails if the mail server refuses the address or cannot accept the email now.
     *
     * @param recipient the user in whose language the email is written
     */
    void send(User recipient, String email, String code);

    /**
     * Emails the account's own address in the background. A failure is only logged.
     *
     * @param textKey the key of the text in the language files
     */
    void sendToOwner(User owner, String textKey, Map<String, String> values);

    /** Returns whether the mail server is known to accept no emails at the moment. */
    default boolean isDown() {
        return false;
    }
}
