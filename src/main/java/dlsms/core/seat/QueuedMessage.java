package dlsms.core.seat;

import dlsms.core.seat.value.MessageChannel;
import java.time.Duration;
import java.time.Instant;

/**
 * A message that has to be sent. It is part of the state until it is sent or useless, so a new leader goes on where the
 * last one stopped.
 *
 * @param id the same for each attempt, so that receivers can recognize a repetition
 * @param target the name of the webhook or the id of the browser; empty for mails, whose address belongs to the account
 * @param attempts number of failed attempts
 * @param nextAttempt it isn't sent before
 * @param usefulUntil it isn't sent after that
 * @param problem why the last attempt failed; empty if there was none
 */
public record QueuedMessage(
        String id,
        MessageChannel channel,
        String target,
        PersonalNotice notice,
        int attempts,
        Instant nextAttempt,
        Instant usefulUntil,
        String problem) {

    /** The longest time between two attempts. */
    public static final Duration PAUSE_MAX = Duration.ofHours(2);

    /** Creates a message that can be sent at once. */
    public QueuedMessage(String id, MessageChannel channel, String target, PersonalNotice notice, Instant usefulUntil) {
        this(id, channel, target, notice, 0, notice.time(), usefulUntil, "");
    }

    /** Returns the message after a failed attempt. */
    public QueuedMessage postponed(Instant until, String why) {
        return new QueuedMessage(id, channel, target, notice, attempts + 1, until, usefulUntil, why);
    }
}
