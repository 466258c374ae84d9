package dlsms.core.seat.state;

import dlsms.core.seat.Announcement;
import dlsms.core.seat.MessageProgress;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.MessagePriority;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The messages that have to be sent, and how far they were made. Not thread-safe. */
public final class MessageQueue {

    private static final Comparator<QueuedMessage> BY_TIME =
            Comparator.comparing(QueuedMessage::nextAttempt).thenComparing(QueuedMessage::id);

    private final SortedMap<String, QueuedMessage> byId = new TreeMap<>();
    // Each lane is ordered by time. Thousands of messages don't hold up one of a higher priority.
    private final Map<MessageChannel, Map<MessagePriority, NavigableSet<QueuedMessage>>> lanes =
            new EnumMap<>(MessageChannel.class);
    private final SortedMap<String, Integer> sizeByWebhook = new TreeMap<>();
    private final SortedMap<Integer, Announcement> announcements = new TreeMap<>();
    private Optional<MessageProgress> progress = Optional.empty();
    private List<Webhook> webhooks = List.of();

    private NavigableSet<QueuedMessage> lane(QueuedMessage message) {
        return lane(message.channel(), message.notice().priority());
    }

    private NavigableSet<QueuedMessage> lane(MessageChannel channel, MessagePriority priority) {
        return lanes.computeIfAbsent(channel, any -> new EnumMap<>(MessagePriority.class))
                .computeIfAbsent(priority, any -> new TreeSet<>(BY_TIME));
    }

    public void apply(SeatEvent.MessagesChanged event) {
        event.webhooks().ifPresent(this::restore);
        event.progress().ifPresent(this::restore);
        event.removed().forEach(this::remove);
        event.put().forEach(this::restore);
        event.announcements().forEach(this::restore);
    }

    /** Restores a message after a restart, or replaces the one with the same id. */
    public void restore(QueuedMessage message) {
        remove(message.id());
        byId.put(message.id(), message);
        lane(message).add(message);
        count(message, 1);
    }

    public void restore(MessageProgress remembered) {
        progress = Optional.of(remembered);
    }

    public void restore(List<Webhook> remembered) {
        webhooks = List.copyOf(remembered);
    }

    public void restore(Announcement announcement) {
        announcements.put(announcement.key(), announcement);
    }

    /** The newest comes first. */
    public List<Announcement> announcements() {
        return announcements.values().stream()
                .sorted(Comparator.comparing(Announcement::number).reversed())
                .toList();
    }

    /** Ordered by name, also those that are switched off. */
    public List<Webhook> webhooks() {
        return webhooks;
    }

    public Optional<Webhook> webhook(String name) {
        return webhooks.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private void remove(String id) {
        Optional.ofNullable(byId.remove(id)).ifPresent(message -> {
            lane(message).remove(message);
            count(message, -1);
        });
    }

    private void count(QueuedMessage message, int change) {
        if (message.channel() == MessageChannel.WEBHOOK) {
            sizeByWebhook.merge(message.target(), change, (known, more) -> known + more == 0 ? null : known + more);
        }
    }

    public int sizeFor(Webhook webhook) {
        return sizeByWebhook.getOrDefault(webhook.name(), 0);
    }

    /** Absent if no message was ever made. */
    public Optional<MessageProgress> progress() {
        return progress;
    }

    public Optional<QueuedMessage> get(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** All messages, ordered by id. */
    public Collection<QueuedMessage> all() {
        return byId.values();
    }

    public int size() {
        return byId.size();
    }

    /**
     * How far messages were made.
     *
     * @param progress absent if no message was ever made
     * @param forPeople number of messages that wait, without those to webhooks
     */
    public record Fill(Optional<MessageProgress> progress, int forPeople) {}

    public Fill fill() {
        return new Fill(progress, size() - size(MessageChannel.WEBHOOK));
    }

    public int size(MessageChannel channel) {
        return Stream.of(MessagePriority.values())
                .mapToInt(priority -> lane(channel, priority).size())
                .sum();
    }

    /**
     * At most {@code max} messages of a channel whose next attempt is due: by priority, and then those that wait
     * longest. No pause is longer than {@link QueuedMessage#PAUSE_MAX}, so attempts that are planned for later
     * were planned by a clock that was wrong.
     */
    public List<QueuedMessage> due(MessageChannel channel, Instant now, int max) {
        return Stream.of(MessagePriority.values())
                .flatMap(priority -> due(lane(channel, priority), now))
                .limit(max)
                .toList();
    }

    private static Stream<QueuedMessage> due(NavigableSet<QueuedMessage> lane, Instant now) {
        Instant latest = now.plus(QueuedMessage.PAUSE_MAX);
        return Stream.concat(
                lane.stream().takeWhile(message -> !message.nextAttempt().isAfter(now)),
                lane.descendingSet().stream()
                        .takeWhile(message -> message.nextAttempt().isAfter(latest)));
    }
}
