package dlsms.core.seat;

import dlsms.core.seat.value.NoticeId;
import java.time.Instant;

/**
 * The progress of converting notices to messages, and the delivery counts.
 *
 * @param readTo the last processed notice
 * @param remindedTo all reminders due up to this time have been created
 * @param sent the number of messages that a server accepted
 * @param dropped the number of rejected, expired or obsolete messages
 */
public record MessageProgress(NoticeId readTo, Instant remindedTo, long sent, long dropped) {

    public MessageProgress(NoticeId readTo, Instant remindedTo) {
        this(readTo, remindedTo, 0, 0);
    }

    public MessageProgress plus(long moreSent, long moreDropped) {
        return new MessageProgress(readTo, remindedTo, sent + moreSent, dropped + moreDropped);
    }
}
