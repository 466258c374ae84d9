package dlsms.feature.messages.delivery;

import dlsms.core.model.Announcement;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.ReadingDeadlines;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which queued messages are sent as one. The queue has a message for each notice, so that each is checked,
 * replaced and recorded as sent by itself. An email has all that one action has done to its reader. A push notification
 * has room for one text only, so it combines just the dates of a series. Webhooks get each notice.
 *
 * <p>An action is one log entry, or the entries of one {@link Announcement}.
 */
final class MessageGroups {

    /** A staff action that spans several entries counts as complete after this time without another. */
    private static final Duration ACTION_PAUSE = Duration.ofSeconds(2);

    /** The longest that a message waits for the rest of its action. */
    private static final Duration ACTION_WAIT_MAX = Duration.ofMinutes(1);

    private final MessageQueue queue;
    private final List<Announcement> announcements;

    MessageGroups(MessageQueue queue) {
        this.queue = queue;
        this.announcements = queue.announcements();
    }

    /** Returns whether the email's action may still add to it, as while staff close an area seat by seat. */
    boolean isIncomplete(QueuedMessage message, Instant now) {
        return message.channel() == MessageChannel.MAIL
                && isWithin(ACTION_WAIT_MAX, message.notice().time(), now)
                && announcementOf(message.notice())
                        .filter(action ->
                                action.lastIndex() > action.firstIndex() && isWithin(ACTION_PAUSE, action.time(), now))
                        .isPresent();
    }

    private static boolean isWithin(Duration distance, Instant time, Instant now) {
        return Duration.between(time, now).abs().compareTo(distance) < 0;
    }

    /** Returns the message and those that are sent with it. */
    List<QueuedMessage> groupOf(QueuedMessage message) {
        if (message.channel() == MessageChannel.WEBHOOK) {
            return List.of(message);
        }
        return queue.queuedFor(message.notice().user())
                .filter(other -> other.id().equals(message.id()) || belongTogether(message, other))
                .toList();
    }

    private boolean belongTogether(QueuedMessage one, QueuedMessage other) {
        return one.channel() == other.channel()
                && one.target().equals(other.target())
                && isSameAction(one.notice(), other.notice())
                && (one.channel() == MessageChannel.MAIL || areDatesOfOneText(one.notice(), other.notice()));
    }

    /** A reminder has the position at which it was found due, so it may share the index of an entry. */
    private boolean isSameAction(PersonalNotice one, PersonalNotice other) {
        if (one.kind().isReminder() || other.kind().isReminder()) {
            return false;
        }
        return one.id().index() == other.id().index() && one.time().equals(other.time())
                || announcementOf(one).filter(action -> includes(action, other)).isPresent();
    }

    private Optional<Announcement> announcementOf(PersonalNotice notice) {
        return announcements.stream().filter(action -> includes(action, notice)).findFirst();
    }

    private static boolean includes(Announcement action, PersonalNotice notice) {
        return notice.kind().isChangeByStaff()
                && notice.id().index() >= action.firstIndex()
                && notice.id().index() <= action.lastIndex();
    }

    /**
     * Divides a group into the parts of its text, the most urgent first. A part is one message, or the same news about
     * several dates of a series, the earliest first.
     */
    static List<List<QueuedMessage>> parts(List<QueuedMessage> group) {
        List<List<QueuedMessage>> parts = new ArrayList<>();
        List<QueuedMessage> byUrgency = group.stream()
                .sorted(Comparator.comparing(QueuedMessage::readBy)
                        .thenComparing(message -> message.notice().id()))
                .toList();
        for (QueuedMessage message : byUrgency) {
            parts.stream()
                    .filter(part -> areDatesOfOneText(part.getFirst().notice(), message.notice()))
                    .findFirst()
                    .ifPresentOrElse(part -> part.add(message), () -> parts.add(new ArrayList<>(List.of(message))));
        }
        parts.forEach(dates -> dates.sort(Comparator.comparing(
                date -> date.notice().reservation().orElseThrow().slot().start())));
        return parts;
    }

    /** A request keeps its own text and buttons, which already cover its series. */
    private static boolean areDatesOfOneText(PersonalNotice one, PersonalNotice other) {
        return one.kind() == other.kind()
                && one.reason().equals(other.reason())
                && !ReadingDeadlines.needsAnswer(one)
                && one.reservation()
                        .flatMap(date -> other.reservation().filter(date::isInSeriesWith))
                        .isPresent();
    }
}
