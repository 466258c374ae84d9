package dlsms.core.seat;

import java.util.Optional;

/**
 * Records whether an operator holds the cluster at its level, so that a rollback to the previous release stays
 * possible. The hold is set by a {@code SeatCommand.Operation} with one of two texts, because even a level 0 release
 * can apply that command. A node of that release doesn't store the hold, so nodes exchange it, and the highest index
 * wins.
 *
 * @param index the index of the log entry that set or released the hold, or 0 if there is none
 */
public record UpgradeHold(long index, boolean held) {

    /** The operation text that sets the hold. */
    public static final String HOLD = "upgrade hold";

    /** The operation text that releases the hold. */
    public static final String RELEASE = "upgrade release";

    /** The initial value: no hold was ever set. */
    public static final UpgradeHold NONE = new UpgradeHold(0, false);

    /** Returns the hold that an event of the log entry at {@code index} sets or releases, or empty for other events. */
    public static Optional<UpgradeHold> of(long index, SeatEvent event) {
        return event instanceof SeatEvent.OperationExecuted(String text, String sourceId)
                        && (text.equals(HOLD) || text.equals(RELEASE))
                ? Optional.of(new UpgradeHold(index, text.equals(HOLD)))
                : Optional.empty();
    }

    /** Returns whichever of the two holds has the higher log index. */
    public UpgradeHold newer(UpgradeHold other) {
        return other.index > index ? other : this;
    }

    /** Encodes the hold as its log index, negated if the hold was released. */
    public long encoded() {
        return held ? index : -index;
    }

    /** Decodes the result of {@link #encoded}. */
    public static UpgradeHold decode(long encoded) {
        return new UpgradeHold(Math.abs(encoded), encoded > 0);
    }
}
