package dlsms.core.seat;

import dlsms.core.seat.value.StableHash;
import java.time.Instant;

/**
 * A browser that shows notifications for a user. Whoever knows all of it and the library's key could send some.
 *
 * @param endpoint address at the browser's push service
 */
public record PushSubscription(String endpoint, Keys keys, Instant created) {

    /** What messages to the browser are encrypted with (RFC 8291), in base64url. */
    public record Keys(String publicKey, String authSecret) {}

    /** A short name that differs between the subscriptions of a user. */
    public String id() {
        return Long.toHexString(new StableHash().add(endpoint).value());
    }
}
