package dlsms.core.seat;

import java.util.Optional;

/**
 * Whether an operator keeps the cluster at its level, so that the way back to the release before stays open. It is said
 * by an {@code SeatCommand.Operation} with one of two texts, for the first release can apply that too. A node of the
 * first release forgets it, so nodes tell each other: the one of the highest index counts.
 *
 * @param index of the entry that said so; 0: nobody has said anything
 */
public record UpgradeHold(long index, boolean held) {

    /** The operation that holds. */
    public static final String HOLD = "upgrade hold";

    /** The operation that lets go again. */
    public static final String RELEASE = "upgrade release";

    /** Nobody has said anything. */
    public static final UpgradeHold NONE = new UpgradeHold(0, false);

    /** What {@code event}, of the entry at {@code index}, says about it; empty: nothing. */
    public static Optional<UpgradeHold> of(long index, SeatEvent event) {
        return event instanceof SeatEvent.OperationExecuted(String text, String sourceId)
                        && (text.equals(HOLD) || text.equals(RELEASE))
                ? Optional.of(new UpgradeHold(index, text.equals(HOLD)))
                : Optional.empty();
    }

    /** The one that counts of the two. */
    public UpgradeHold newer(UpgradeHold other) {
        return other.index > index ? other : this;
    }

    /** As one number: negative where it is held no longer. */
    public long encoded() {
        return held ? index : -index;
    }

    /** From {@link #encoded}. */
    public static UpgradeHold decode(long encoded) {
        return new UpgradeHold(Math.abs(encoded), encoded > 0);
    }
}
