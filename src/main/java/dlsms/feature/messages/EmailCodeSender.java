package dlsms.feature.messages;

import dlsms.core.seat.User;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.concurrent.CompletableFuture;

/** Sends a confirmation code to an email address that a user has entered. */
public interface EmailCodeSender {

    /**
     * Sends the code. Fails if the mail server refuses the address or cannot accept the email now.
     *
     * @param reader the user in whose language the email is written
     */
    CompletableFuture<Result<Inputs.Success>> send(User reader, String email, String code);

    /** Returns whether the mail server is known to accept no emails at the moment. */
    default boolean isDown() {
        return false;
    }
}
