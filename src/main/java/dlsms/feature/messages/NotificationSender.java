package dlsms.feature.messages;

import dlsms.core.seat.PushSubscription;
import dlsms.core.seat.User;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends notifications to browsers. */
public interface NotificationSender {

    /** The public key with which browsers subscribe, in base64url. */
    String publicKey();

    /** Returns why notifications can't be sent there. Empty if they can. */
    Optional<Failure> problem(String endpoint, PushSubscription.Keys keys);

    /** Sends a notification to all browsers of a user. Returns a failure if none of them can be reached. */
    CompletableFuture<Result<Inputs.Fine>> test(User reader);
}
