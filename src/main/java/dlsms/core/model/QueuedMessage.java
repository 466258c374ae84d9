package dlsms.core.model;

import dlsms.core.model.value.MessageChannel;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A message waiting to be sent. It is part of the replicated state until it is sent or obsolete, so a new leader
 * continues where the previous one stopped.
 *
 * <p>Each notice has its own record, so that it can be checked, replaced and waited for by itself. Those of one action
 * are joined only when they are sent.
 *
 * @param id the same for every attempt, so that receivers can detect duplicates
 * @param target the webhook's name or the push subscription's id; empty for email, which uses the account's address
 * @param attempts the number of failed attempts
 * @param nextAttempt the earliest time to send the message
 * @param usefulUntil the time at which the message expires, unless it {@link #needsAnswer}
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

    /** A webhook's receiver keeps its own records, so it shouldn't get notices about next week last. */
    private static final Duration WEBHOOK_DELAY_MAX = Duration.ofHours(1);

    /** Creates a message that can be sent at once. */
    public QueuedMessage(String id, MessageChannel channel, String target, PersonalNotice notice, Instant usefulUntil) {
        this(id, channel, target, notice, 0, notice.time(), usefulUntil, "");
    }

    /** Returns the time by which the message should have been read, which is its place in the queue. */
    public Instant readBy() {
        Instant latest = channel == MessageChannel.WEBHOOK ? notice.time().plus(WEBHOOK_DELAY_MAX) : usefulUntil;
        return ReadingDeadlines.of(notice).filter(latest::isAfter).orElse(latest);
    }

    /**
     * Returns whether a person has to answer. The rules give them time until the message is sent, so it stays in the
     * queue for as long as it is true.
     */
    public boolean needsAnswer() {
        return channel != MessageChannel.WEBHOOK && ReadingDeadlines.needsAnswer(notice);
    }

    public boolean isExpiredAt(Instant time) {
        return !needsAnswer() && !usefulUntil.isAfter(time);
    }

    /** Returns whether the message's time has passed, so that it goes after all others. */
    public boolean isLateAt(Instant time) {
        return !ReadingDeadlines.needsAnswer(notice) && !holdsUpDeadline() && readBy().isBefore(time);
    }

    /** Returns whether a reservation's deadline waits for this message, which doesn't need an answer. */
    public boolean holdsUpDeadline() {
        return channel != MessageChannel.WEBHOOK && !needsAnswer() && ReadingDeadlines.holdsUpDeadline(notice);
    }

    /** Returns how long the message can wait, which is without end once it is late. */
    public Duration timeLeftAt(Instant time) {
        if (holdsUpDeadline() && readBy().isBefore(time)) {
            return Policy.DEFAULT.noShowGrace(); // the deadline has been postponed by about this much
        }
        return isLateAt(time) ? ChronoUnit.FOREVER.getDuration() : Duration.between(time, readBy());
    }

    public QueuedMessage withNotice(PersonalNotice other) {
        return new QueuedMessage(id, channel, target, other, attempts, nextAttempt, usefulUntil, problem);
    }

    public QueuedMessage withFailedAttempt(Instant until, String failure) {
        return new QueuedMessage(id, channel, target, notice, attempts + 1, until, usefulUntil, failure);
    }
}
