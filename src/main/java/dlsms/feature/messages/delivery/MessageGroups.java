package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.ReadingDeadlines;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which queued messages are sent as one. The queue has a message for each notice, so that each is checked,
 * replaced and recorded as sent by itself. An email has all that one log entry has done to its reader. A push
 * notification has room for one text only, so it combines just one of the {@link #parts}. Webhooks get each notice.
 */
final class MessageGroups {

    /** More reservations than this with the same news are listed like a series, without buttons of their own. */
    private static final int SEPARATE_PARTS_MAX = 3;

    /** The news that a list of changes, a closure or a report can bring about many reservations. */
    private static final Set<PersonalNotice.Kind> LISTED_KINDS = EnumSet.of(
            PersonalNotice.Kind.CANCELLED,
            PersonalNotice.Kind.MOVED,
            PersonalNotice.Kind.CHANGED,
            PersonalNotice.Kind.NO_SHOW_WITHDRAWN,
            PersonalNotice.Kind.REPORTED_BROKEN,
            PersonalNotice.Kind.MEETING_CANCELLED,
            PersonalNotice.Kind.OWN_CANCELLED);

    private MessageGroups() {}

    /** Returns the message and those that are sent with it. */
    static List<QueuedMessage> groupOf(MessageQueue queue, QueuedMessage message) {
        if (message.channel() == MessageChannel.WEBHOOK) {
            return List.of(message);
        }
        List<QueuedMessage> ofAction = queue.queuedFor(message.notice().user())
                .filter(other -> other.id().equals(message.id()) || belongTogether(message, other))
                .toList();
        if (message.channel() == MessageChannel.MAIL) {
            return ofAction;
        }
        return parts(ofAction).stream()
                .filter(part -> part.contains(message))
                .findFirst()
                .orElseThrow();
    }

    private static boolean belongTogether(QueuedMessage one, QueuedMessage other) {
        return one.channel() == other.channel()
                && one.target().equals(other.target())
                && isSameAction(one.notice(), other.notice());
    }

    /** A reminder has the position at which it was found due, so it may share the index of an entry. */
    private static boolean isSameAction(PersonalNotice one, PersonalNotice other) {
        return !one.kind().isReminder()
                && !other.kind().isReminder()
                && one.id().index() == other.id().index()
                && one.time().equals(other.time());
    }

    /**
     * Divides a group into the parts of its text, the most urgent first. A part is one message, or the same news about
     * several dates of a series or about many reservations, the earliest first.
     */
    static List<List<QueuedMessage>> parts(List<QueuedMessage> group) {
        List<List<QueuedMessage>> parts = new ArrayList<>();
        List<QueuedMessage> byUrgency = group.stream()
                .sorted(Comparator.comparing(QueuedMessage::readBy)
                        .thenComparing(message -> message.notice().id()))
                .toList();
        Map<PersonalNotice.Kind, Long> counts = group.stream()
                .collect(Collectors.groupingBy(each -> each.notice().kind(), Collectors.counting()));
        for (QueuedMessage message : byUrgency) {
            PersonalNotice.Kind kind = message.notice().kind();
            boolean isOneOfMany = LISTED_KINDS.contains(kind) && counts.get(kind) > SEPARATE_PARTS_MAX;
            parts.stream()
                    .filter(part -> areDatesOfOneText(part.getFirst().notice(), message.notice(), isOneOfMany))
                    .findFirst()
                    .ifPresentOrElse(part -> part.add(message), () -> parts.add(new ArrayList<>(List.of(message))));
        }
        parts.forEach(dates -> dates.sort(Comparator.comparing(
                date -> date.notice().reservation().orElseThrow().slot().start())));
        return parts;
    }

    /** A request keeps its own text and buttons, which already cover its series. */
    private static boolean areDatesOfOneText(PersonalNotice one, PersonalNotice other, boolean areOfMany) {
        return one.kind() == other.kind()
                && one.reason().equals(other.reason())
                && !ReadingDeadlines.needsAnswer(one)
                && one.reservation()
                        .flatMap(date ->
                                other.reservation().filter(another -> areOfMany || date.isInSeriesWith(another)))
                        .isPresent();
    }
}
