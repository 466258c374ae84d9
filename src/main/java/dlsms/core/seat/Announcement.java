package dlsms.core.seat;

import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.UserSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The people whom one action of staff has affected, and those of them who have been told. An action may be many log
 * entries, because the pages close seats one by one.
 *
 * @param number counts the announcements
 * @param firstIndex of the action's first log entry
 * @param time of its last entry
 * @param told those for whom a mail server or a push service has accepted a message
 */
public record Announcement(
        int number, long firstIndex, long lastIndex, Instant time, String reason, UserSet people, UserSet told) {

    /** The state keeps this many. A further one replaces the oldest. */
    public static final int ANNOUNCEMENTS_MAX = 20;

    /** Entries with the same reason belong to one step if they follow each other within this time. */
    private static final Duration GAP_MAX = Duration.ofSeconds(10);

    /** Some of the people whom one log entry has affected. */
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

    /** The announcement replaces the one with the same key, in memory and on disk. */
    public int key() {
        return number % ANNOUNCEMENTS_MAX;
    }

    public boolean isContinuedBy(Part part) {
        return reason.equals(part.reason())
                && Duration.between(time, part.time()).abs().compareTo(GAP_MAX) <= 0;
    }

    public Announcement with(Part part) {
        return new Announcement(
                number, firstIndex, part.index(), part.time(), reason, people.with(part.people()), told);
    }

    /** Returns a copy that says neither whom the action has affected nor why. */
    public Announcement withoutPeople() {
        return new Announcement(number, firstIndex, lastIndex, time, "", UserSet.EMPTY, UserSet.EMPTY);
    }

    public boolean isForMany() {
        return people.size() > 1;
    }

    /** Returns the people who haven't been told yet, and whom one of these messages would tell. */
    public List<UserId> reachedBy(List<QueuedMessage> messages) {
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

    /** Returns the announcement after these messages were sent. Empty if it stays the same. */
    public Optional<Announcement> after(List<QueuedMessage> sent) {
        return Optional.of(reachedBy(sent))
                .filter(users -> !users.isEmpty())
                .map(users -> new Announcement(number, firstIndex, lastIndex, time, reason, people, told.with(users)));
    }
}
