package dlsms.core.model.value;

import java.time.Instant;

/**
 * A code with which a user can set a password once.
 *
 * @param hash the hash of the code, keyed with the cluster's secret
 * @param byFullStaff whether full staff issued it
 */
public record OneTimeCode(String hash, Instant expiresAt, boolean byFullStaff) {}
