package dlsms.core.seat.value;

/** The order in which queued messages are sent, highest priority first. */
public enum MessagePriority {
    /** The recipient has to act within minutes. */
    URGENT,
    /** The recipient has to answer within hours or days. */
    DEADLINE,
    USUAL,
    /** Thousands get such a message at once, and nobody has to answer it. */
    BULK
}
