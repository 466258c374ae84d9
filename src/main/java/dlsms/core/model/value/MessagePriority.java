package dlsms.core.model.value;

/** The order in which queued messages are sent, highest priority first. */
public enum MessagePriority {
    /** The recipient has to act within minutes. */
    URGENT,
    /** A reminder minutes before a start or an end. Thousands can be due at once, and must not delay offers. */
    REMINDER,
    /** The recipient has to answer within hours or days. */
    DEADLINE,
    NORMAL,
    /** A message that goes to thousands of recipients at once and needs no response. */
    BULK
}
