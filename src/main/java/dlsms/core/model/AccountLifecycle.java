package dlsms.core.model;

import dlsms.core.model.value.Micros;
import dlsms.core.model.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * When an account was last used, and when it expires.
 *
 * @param lastUsed the time of the last recorded use. It is updated about once a month, and only if the library is
 *     configured to erase unused accounts
 * @param expiresAt the announced time at which the account will be erased, if any
 * @param endedByStaff true if staff scheduled the expiry, false if the account expires because it is unused
 */
public record AccountLifecycle(Optional<Instant> lastUsed, Optional<Instant> expiresAt, boolean endedByStaff) {

    public static final AccountLifecycle UNKNOWN = new AccountLifecycle(Optional.empty(), Optional.empty(), false);

    public static AccountLifecycle usedAt(Instant moment) {
        return new AccountLifecycle(Optional.of(moment), Optional.empty(), false);
    }

    public AccountLifecycle withExpiry(Instant moment, boolean byStaff) {
        return new AccountLifecycle(lastUsed, Optional.of(moment), byStaff);
    }

    public AccountLifecycle withoutExpiry() {
        return new AccountLifecycle(lastUsed, Optional.empty(), false);
    }

    /** Adds this record to the hash. Unset fields are skipped. */
    void hashInto(StableHash hash) {
        lastUsed.ifPresent(moment -> hash.add("used").add(Micros.of(moment)));
        expiresAt.ifPresent(moment -> hash.add("ends").add(Micros.of(moment)).add(endedByStaff));
    }
}
