package dlsms.core.model;

import dlsms.core.model.value.NoticeId;
import java.time.Instant;

/**
 * The progress of converting notices to messages, and the delivery counts.
 *
 * @param lastProcessed the last processed notice
 * @param remindedUntil all reminders due up to this time have been created
 * @param sent the number of messages that a server accepted
 * @param dropped the number of rejected, expired or obsolete messages
 */
public record MessageProgress(NoticeId lastProcessed, Instant remindedUntil, long sent, long dropped) {

    public MessageProgress(NoticeId lastProcessed, Instant remindedUntil) {
        this(lastProcessed, remindedUntil, 0, 0);
    }

    public MessageProgress plus(long sentCount, long droppedCount) {
        return new MessageProgress(lastProcessed, remindedUntil, sent + sentCount, dropped + droppedCount);
    }
}
