package dlsms.core.model;

import java.util.Optional;

/**
 * Records whether an operator has pinned the cluster to its current level, to allow a rollback to the previous software
 * version.
 *
 * <p>The hold is set and released by a {@code LibraryCommand.Operation} with a special string. Nodes also send this
 * record to each other, and keep the record with the highest log index.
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

    /** Returns the hold set or released by an event at log index {@code index}, or empty for other events. */
    public static Optional<UpgradeHold> of(long index, LibraryEvent event) {
        return event instanceof LibraryEvent.OperationExecuted(String text, String sourceId)
                        && (text.equals(HOLD) || text.equals(RELEASE))
                ? Optional.of(new UpgradeHold(index, text.equals(HOLD)))
                : Optional.empty();
    }

    /** Returns whichever of the two holds has the higher log index. */
    public UpgradeHold newer(UpgradeHold other) {
        return other.index > index ? other : this;
    }

    /** Encodes the hold as its log index, negated if the hold was released. */
    public long encode() {
        return held ? index : -index;
    }

    /** Decodes the result of {@link #encode}. */
    public static UpgradeHold decode(long encoded) {
        return new UpgradeHold(Math.abs(encoded), encoded > 0);
    }
}
