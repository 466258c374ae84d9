package dlsms.core.model;

import dlsms.core.model.value.StableHash;
import java.time.Instant;

/**
 * A browser's subscription to a user's push notifications. Anyone with this record and the library's key could send
 * notifications to that browser.
 *
 * @param endpoint the URL at the browser's push service
 */
public record PushSubscription(String endpoint, Keys keys, Instant created) {

    /** The keys that encrypt messages to the browser (RFC 8291), in base64url. */
    public record Keys(String publicKey, String authSecret) {}

    /** Returns a short id that distinguishes the subscriptions of one user. */
    public String id() {
        return Long.toHexString(new StableHash().add(endpoint).value());
    }
}
