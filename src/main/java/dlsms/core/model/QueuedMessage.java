package dlsms.core.model;

import dlsms.core.model.value.MessageChannel;
import java.time.Duration;
import java.time.Instant;

/**
 * A message waiting to be sent. It is part of the replicated state until it is sent or obsolete, so a new leader
 * continues where the previous one stopped.
 *
 * @param id the same for every attempt, so that receivers can detect duplicates
 * @param target the webhook's name or the push subscription's id; empty for email, which uses the account's address
 * @param attempts the number of failed attempts
 * @param nextAttempt the earliest time to send the message
 * @param usefulUntil the time at which the message expires
 * @param problem why the last attempt failed; empty if none has failed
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
    public static final Duration RETRY_DELAY_MAX = Duration.ofHours(2);

    /** Creates a message that can be sent at once. */
    public QueuedMessage(String id, MessageChannel channel, String target, PersonalNotice notice, Instant usefulUntil) {
        this(id, channel, target, notice, 0, notice.time(), usefulUntil, "");
    }

    public QueuedMessage withFailedAttempt(Instant until, String failure) {
        return new QueuedMessage(id, channel, target, notice, attempts + 1, until, usefulUntil, failure);
    }
}
