package dlsms.core.seat.value;

import java.time.Instant;

/** A code with which its owner can set a password once. @param hash of the code, made with the cluster's secret */
public record OneTimeCode(String hash, Instant until) {}
