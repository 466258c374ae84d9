package dlsms.core.seat.value;

import java.time.Instant;

/**
 * A code with which a user can set a password once.
 *
 * @param hash the hash of the code, keyed with the cluster's secret
 */
public record OneTimeCode(String hash, Instant until) {}
