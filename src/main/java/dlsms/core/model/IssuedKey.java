package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.time.Instant;

/**
 * The record of a key that a program or a device was given. It doesn't contain the key.
 *
 * @param kind {@link #API}, or the kind of device
 * @param issuer the person who created the key, directly or with another key; 0 for an operator without an account
 * @param owner the person whose rights limit the key: its issuer, or whoever has adopted it
 */
public record IssuedKey(String kind, UserId issuer, UserId owner, Instant created, Instant expiresAt) {

    public static final String API = "API";

    /** The maximum number of valid keys of one program or device. */
    public static final int KEYS_MAX = 1_000;

    /** Creates the record of a key that nobody has adopted. */
    public IssuedKey(String kind, UserId issuer, Instant created, Instant expiresAt) {
        this(kind, issuer, issuer, created, expiresAt);
    }

    public boolean isApiKey() {
        return kind.equals(API);
    }

    public boolean isAdopted() {
        return !owner.equals(issuer);
    }

    public IssuedKey withOwner(UserId adopter) {
        return new IssuedKey(kind, issuer, adopter, created, expiresAt);
    }
}
