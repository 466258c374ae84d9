package dlsms.core.seat;

import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.StableHash;
import java.time.Instant;
import java.util.Optional;

/**
 * When an account was used, and when it ends.
 *
 * @param used the latest use that was noted. Uses are noted only where accounts can end, and about once a month
 * @param ends absent if no end is announced
 * @param endedByStaff whether staff have announced the end. If not, the account ends because it isn't used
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

    /** Older releases have none of this, and must come to the same hash. */
    void hashInto(StableHash hash) {
        used.ifPresent(moment -> hash.add("used").add(Micros.of(moment)));
        ends.ifPresent(moment -> hash.add("ends").add(Micros.of(moment)).add(endedByStaff));
    }
}
