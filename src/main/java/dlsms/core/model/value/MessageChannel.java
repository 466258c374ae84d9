package dlsms.core.model.value;

/** The channel by which a message is delivered. The constant names are stored on disk. */
public enum MessageChannel {
    /** Email to the account's address. */
    MAIL,
    /** A push notification to the user's phones and computers. */
    PHONE,
    /** An HTTP request to a university system. */
    WEBHOOK
}
