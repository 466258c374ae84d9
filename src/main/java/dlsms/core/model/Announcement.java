package dlsms.core.model;

import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.UserSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tracks which users a staff action affected, and which of them have been notified. One action can span many log
 * entries, because the staff pages close seats one by one.
 *
 * @param number the sequence number of the announcement
 * @param firstIndex the index of the action's first log entry
 * @param time the time of the action's last log entry
 * @param told the users for whom a mail server or a push service has accepted a message
 */
public record Announcement(
        int number, long firstIndex, long lastIndex, Instant time, String reason, UserSet people, UserSet told) {

    /** The number of announcements kept in the state. A new one replaces the oldest. */
    public static final int ANNOUNCEMENTS_MAX = 20;

    /** Log entries with the same reason belong to one staff action if they are at most this far apart. */
    private static final Duration ENTRY_GAP_MAX = Duration.ofSeconds(10);

    /** A batch of the users affected by one log entry. */
    public record Part(long index, Instant time, String reason, List<UserId> people) {}

    public static Announcement of(int number, Part part) {
        return new Announcement(
                number,
                part.index(),
                part.index(),
                part.time(),
                part.reason(),
                UserSet.EMPTY.with(part.people()),
                UserSet.EMPTY);
    }

    /**
     * Returns the key under which this announcement is stored, in memory and on disk. Keys repeat every
     * {@link #ANNOUNCEMENTS_MAX} announcements, so a new announcement overwrites the oldest.
     */
    public int storageKey() {
        return number % ANNOUNCEMENTS_MAX;
    }

    public boolean isContinuedBy(Part part) {
        return reason.equals(part.reason())
                && Duration.between(time, part.time()).abs().compareTo(ENTRY_GAP_MAX) <= 0;
    }

    public Announcement with(Part part) {
        return new Announcement(
                number, firstIndex, part.index(), part.time(), reason, people.with(part.people()), told);
    }

    /** Returns a copy without the affected users and without the reason. */
    public Announcement anonymized() {
        return new Announcement(number, firstIndex, lastIndex, time, "", UserSet.EMPTY, UserSet.EMPTY);
    }

    public Announcement withoutReason() {
        return new Announcement(number, firstIndex, lastIndex, time, "", people, told);
    }

    public boolean affectsSeveralUsers() {
        return people.size() > 1;
    }

    /** Returns the recipients of these messages who are affected by the staff action and have not been notified yet. */
    public List<UserId> findNewlyNotifiedUsers(List<QueuedMessage> messages) {
        return messages.stream()
                .filter(message -> message.channel() != MessageChannel.WEBHOOK)
                .map(QueuedMessage::notice)
                .filter(notice ->
                        notice.id().index() >= firstIndex && notice.id().index() <= lastIndex)
                .filter(notice -> notice.kind().isChangeByStaff())
                .map(PersonalNotice::user)
                .filter(user -> people.contains(user) && !told.contains(user))
                .distinct()
                .toList();
    }

    /**
     * Returns a copy in which the recipients of the sent messages are marked as notified, or empty if this would change
     * nothing.
     */
    public Optional<Announcement> withSentMessages(List<QueuedMessage> sent) {
        return Optional.of(findNewlyNotifiedUsers(sent))
                .filter(users -> !users.isEmpty())
                .map(users -> new Announcement(number, firstIndex, lastIndex, time, reason, people, told.with(users)));
    }
}
