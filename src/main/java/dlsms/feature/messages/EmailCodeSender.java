package dlsms.feature.messages;

import dlsms.core.seat.User;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.concurrent.CompletableFuture;

/** Sends a code to a mail address that somebody has typed. */
public interface EmailCodeSender {

    /**
     * Returns a failure if the mail server refuses the address or doesn't take the mail now.
     *
     * @param reader whose language the mail has
     */
    CompletableFuture<Result<Inputs.Fine>> send(User reader, String email, String code);
}
