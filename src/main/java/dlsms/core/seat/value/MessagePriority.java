package dlsms.core.seat.value;

/** Says which messages are sent first while many wait. The first constant goes first. */
public enum MessagePriority {
    /** The reader has to act within minutes. */
    URGENT,
    /** The reader has to answer within hours or days. */
    DEADLINE,
    USUAL,
    /** Thousands get such a message at once, and nobody has to answer it. */
    BULK
}
