package dlsms.feature.messages.push;

import dlsms.core.model.PushSubscription;
import dlsms.core.model.User;
import dlsms.service.Failure;
import java.util.Optional;

/** Sends push notifications to browsers. */
public interface NotificationSender {

    /** Returns the public key with which browsers subscribe, in base64url. */
    String publicKey();

    /** Validates a subscription. Returns why push notifications cannot be sent to it, or empty if they can. */
    Optional<Failure> validate(String endpoint, PushSubscription.Keys keys);

    /** Sends a test notification to all of a user's browsers. Fails if none of them can be reached. */
    void sendTest(User recipient);
}
