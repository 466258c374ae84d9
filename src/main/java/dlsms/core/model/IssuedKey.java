package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.time.Instant;

/**
 * The record of a key that a program or a device was given. It doesn't contain the key.
 *
 * @param kind {@link #API}, or the kind of device
 * @param issuer the person who created the key, directly or with another key; 0 for an operator without an account
 */
public record IssuedKey(String kind, UserId issuer, Instant created, Instant expiresAt) {

    public static final String API = "API";

    /** The maximum number of valid keys of one program or device. */
    public static final int KEYS_MAX = 1_000;
}
