package dlsms.core.seat;

import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * When an account was last used, and when it ends.
 *
 * @param used the last recorded use. Use is recorded about once a month, and only if unused accounts expire
 * @param ends the announced end of the account, if any
 * @param endedByStaff true if staff announced the end, false if the account ends because it is unused
 */
public record AccountLife(Optional<Instant> used, Optional<Instant> ends, boolean endedByStaff) {

    public static final AccountLife UNKNOWN = new AccountLife(Optional.empty(), Optional.empty(), false);

    public static AccountLife usedAt(Instant moment) {
        return new AccountLife(Optional.of(moment), Optional.empty(), false);
    }

    public AccountLife ending(Instant moment, boolean byStaff) {
        return new AccountLife(used, Optional.of(moment), byStaff);
    }

    public AccountLife kept() {
        return new AccountLife(used, Optional.empty(), false);
    }

    /** Hashes only the fields that are set, because older releases lack them and must compute the same hash. */
    void hashInto(StableHash hash) {
        used.ifPresent(moment -> hash.add("used").add(Micros.of(moment)));
        ends.ifPresent(moment -> hash.add("ends").add(Micros.of(moment)).add(endedByStaff));
    }
}
