package dlsms.core.seat;

import dlsms.core.seat.value.NoticeId;
import java.time.Instant;

/**
 * How far messages were made of what has happened, and how they have ended.
 *
 * @param readTo no later notice has a message yet
 * @param remindedTo people were reminded of everything that was due until then
 * @param sent the number of messages that a server has accepted
 * @param dropped the number of those that were refused, too late or out of date
 */
public record MessageProgress(NoticeId readTo, Instant remindedTo, long sent, long dropped) {

    public MessageProgress(NoticeId readTo, Instant remindedTo) {
        this(readTo, remindedTo, 0, 0);
    }

    public MessageProgress plus(long moreSent, long moreDropped) {
        return new MessageProgress(readTo, remindedTo, sent + moreSent, dropped + moreDropped);
    }
}
