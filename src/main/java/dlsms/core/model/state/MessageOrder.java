package dlsms.core.model.state;

import dlsms.core.model.QueuedMessage;
import dlsms.core.model.ReadingDeadlines;
import dlsms.core.model.value.NoticeId;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The messages of one channel, ordered by {@link QueuedMessage#readBy}. Once that time has passed, a message that asks
 * for an answer goes before all others, followed by those that hold up a deadline. Any other message goes last. Not
 * thread-safe.
 */
final class MessageOrder {

    private record Position(Instant readBy, NoticeId notice, String id) {

        static final Comparator<Position> ORDER = Comparator.comparing(Position::readBy)
                .thenComparing(Position::notice)
                .thenComparing(Position::id);

        static Position of(QueuedMessage message) {
            return new Position(message.readBy(), message.notice().id(), message.id());
        }

        static Position firstAt(Instant time) {
            return new Position(time, new NoticeId(0, 0), "");
        }
    }

    private final NavigableMap<Position, QueuedMessage> all = new TreeMap<>(Position.ORDER);
    private final NavigableMap<Position, QueuedMessage> needingAnswer = new TreeMap<>(Position.ORDER);
    private final NavigableMap<Position, QueuedMessage> holdingUpDeadline = new TreeMap<>(Position.ORDER);

    void add(QueuedMessage message) {
        var position = Position.of(message);
        all.put(position, message);
        if (ReadingDeadlines.needsAnswer(message.notice())) {
            needingAnswer.put(position, message);
        } else if (message.holdsUpDeadline()) {
            holdingUpDeadline.put(position, message);
        }
    }

    void remove(QueuedMessage message) {
        var position = Position.of(message);
        all.remove(position);
        needingAnswer.remove(position);
        holdingUpDeadline.remove(position);
    }

    int size() {
        return all.size();
    }

    Stream<QueuedMessage> mostUrgentFirst(Instant now) {
        var present = Position.firstAt(now);
        return Stream.concat(
                Stream.concat(
                        Stream.concat(
                                stream(needingAnswer.headMap(present).values()),
                                stream(holdingUpDeadline.headMap(present).values())),
                        stream(all.tailMap(present).values())),
                stream(all.headMap(present).values()).filter(message -> message.isLateAt(now)));
    }

    /** Leaves out the messages that need an answer, and those for which a deadline is already waiting. */
    Stream<QueuedMessage> leastUrgentFirst(Instant now) {
        var present = Position.firstAt(now);
        return Stream.concat(
                        stream(all.headMap(present).values()).filter(message -> message.isLateAt(now)),
                        stream(all.tailMap(present, true).descendingMap().values()))
                .filter(message -> !message.needsAnswer());
    }

    /** A stream of a submap would count all its entries before it returns the first. */
    static Stream<QueuedMessage> stream(Collection<QueuedMessage> part) {
        Iterable<QueuedMessage> uncounted = part::iterator;
        return StreamSupport.stream(uncounted.spliterator(), false);
    }
}
