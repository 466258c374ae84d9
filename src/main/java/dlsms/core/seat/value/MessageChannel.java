package dlsms.core.seat.value;

/** How a message reaches somebody who has no page open. The names stand on disk. */
public enum MessageChannel {
    /** By mail, to the address of the account. */
    MAIL,
    /** As a notification on the person's phones and computers. */
    PHONE,
    /** To a system of the university. */
    WEBHOOK
}
