package dlsms.core.model.state;

import dlsms.core.model.Announcement;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.Webhook;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The queue of outgoing messages, with the position up to which notices have been processed. Not thread-safe. */
public final class MessageQueue {

    /** The most emails and push notifications that wait. Beyond that, the leader drops the least urgent. */
    public static final int USER_MESSAGES_MAX = 100_000;

    private final NavigableMap<String, QueuedMessage> byId = new TreeMap<>();
    private final Map<MessageChannel, MessageOrder> byChannel = new EnumMap<>(MessageChannel.class);
    private final SortedMap<UserId, SortedSet<String>> idsByRecipient = new TreeMap<>(); // without webhooks
    private final SortedMap<UserId, SortedSet<String>> approvalRequestIdsByHost = new TreeMap<>(); // likewise
    private final SortedMap<String, Integer> sizeByWebhook = new TreeMap<>();
    private final SortedMap<Integer, Announcement> announcements = new TreeMap<>();
    private final EmailedEntries emailedEntries = new EmailedEntries();
    private Optional<MessageProgress> progress = Optional.empty();
    private List<Webhook> webhooks = List.of();

    private MessageOrder order(MessageChannel channel) {
        return byChannel.computeIfAbsent(channel, _ -> new MessageOrder());
    }

    public void apply(LibraryEvent.MessagesChanged event) {
        event.webhooks().ifPresent(this::restore);
        event.progress().ifPresent(this::restore);
        event.removed().forEach(this::remove);
        event.put().forEach(this::restore);
        event.announcements().forEach(this::restore);
        event.removedEntries().forEach(emailedEntries::remove);
        event.putEntries().forEach(emailedEntries::put);
    }

    /** Restores a message after a restart, or replaces the one with the same id. */
    public void restore(QueuedMessage message) {
        remove(message.id());
        byId.put(message.id(), message);
        order(message.channel()).add(message);
        adjustWebhookCount(message, 1);
        if (message.channel() != MessageChannel.WEBHOOK) {
            addId(idsByRecipient, message.notice().user(), message.id());
            requestingHost(message).ifPresent(host -> addId(approvalRequestIdsByHost, host, message.id()));
        }
    }

    private static Optional<UserId> requestingHost(QueuedMessage message) {
        return message.notice().kind() == PersonalNotice.Kind.APPROVAL_REQUESTED
                ? message.notice().reservation().map(Reservation::user)
                : Optional.empty();
    }

    private static void addId(Map<UserId, SortedSet<String>> index, UserId user, String id) {
        index.computeIfAbsent(user, _ -> new TreeSet<>()).add(id);
    }

    private static void removeId(Map<UserId, SortedSet<String>> index, UserId user, String id) {
        index.computeIfPresent(user, (_, ids) -> {
            ids.remove(id);
            return ids.isEmpty() ? null : ids;
        });
    }

    public void restore(MessageProgress stored) {
        progress = Optional.of(stored);
    }

    public void restore(List<Webhook> stored) {
        webhooks = List.copyOf(stored);
    }

    public void restore(Announcement announcement) {
        announcements.put(announcement.storageKey(), announcement);
    }

    /** Returns the announcements, newest first. */
    public List<Announcement> announcements() {
        return announcements.values().stream()
                .sorted(Comparator.comparing(Announcement::number).reversed())
                .toList();
    }

    public EmailedEntries emailedEntries() {
        return emailedEntries;
    }

    /** Returns all webhooks, including disabled ones, ordered by name. */
    public List<Webhook> webhooks() {
        return webhooks;
    }

    public Optional<Webhook> webhook(String name) {
        return webhooks.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    private void remove(String id) {
        Optional.ofNullable(byId.remove(id)).ifPresent(message -> {
            order(message.channel()).remove(message);
            adjustWebhookCount(message, -1);
            removeId(idsByRecipient, message.notice().user(), id);
            requestingHost(message).ifPresent(host -> removeId(approvalRequestIdsByHost, host, id));
        });
    }

    private void adjustWebhookCount(QueuedMessage message, int change) {
        if (message.channel() == MessageChannel.WEBHOOK) {
            sizeByWebhook.merge(message.target(), change, (count, delta) -> count + delta == 0 ? null : count + delta);
        }
    }

    public int sizeFor(Webhook webhook) {
        return sizeByWebhook.getOrDefault(webhook.name(), 0);
    }

    /** Returns the queue's progress, or empty if no message was ever created. */
    public Optional<MessageProgress> progress() {
        return progress;
    }

    public Optional<QueuedMessage> get(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns the emails and push notifications that wait to be sent to a user, ordered by id. */
    public Stream<QueuedMessage> queuedFor(UserId user) {
        return withIds(idsByRecipient, user);
    }

    /** Returns the emails and push notifications that ask staff to approve a host's rooms, ordered by id. */
    public Stream<QueuedMessage> approvalRequestsOf(UserId host) {
        return withIds(approvalRequestIdsByHost, host);
    }

    private Stream<QueuedMessage> withIds(Map<UserId, SortedSet<String>> index, UserId user) {
        return Stream.ofNullable(index.get(user)).flatMap(SortedSet::stream).map(byId::get);
    }

    /** All messages, ordered by id. */
    public Collection<QueuedMessage> all() {
        return byId.values();
    }

    /** Returns the messages whose id comes after {@code id}, ordered by id. */
    public Stream<QueuedMessage> after(String id) {
        return MessageOrder.stream(byId.tailMap(id, false).values());
    }

    public int size() {
        return byId.size();
    }

    public int size(MessageChannel channel) {
        return order(channel).size();
    }

    /** Returns the number of emails and push notifications. */
    public int userMessageCount() {
        return size() - size(MessageChannel.WEBHOOK);
    }

    /**
     * Returns at most {@code max} due messages of a channel, the most urgent first.
     *
     * <p>A message also counts as due if its next attempt is more than {@link QueuedMessage#RETRY_DELAY_MAX} in the
     * future. No retry delay is that long, so the clock must have been wrong when the attempt was scheduled.
     */
    public List<QueuedMessage> findDue(MessageChannel channel, Instant now, int max) {
        Instant latestValidAttempt = now.plus(QueuedMessage.RETRY_DELAY_MAX);
        return order(channel)
                .mostUrgentFirst(now)
                .filter(message -> !message.nextAttempt().isAfter(now)
                        || message.nextAttempt().isAfter(latestValidAttempt))
                .limit(max)
                .toList();
    }

    /**
     * Returns the emails and push notifications to drop so that {@code sizeMax} remain: first those whose time has
     * passed, then those that can wait longest, but none that needs an answer.
     */
    public List<QueuedMessage> findExcess(int sizeMax, Instant now) {
        int excess = Math.max(0, userMessageCount() - sizeMax);
        return Stream.of(MessageChannel.PHONE, MessageChannel.MAIL)
                .flatMap(channel -> order(channel).leastUrgentFirst(now).limit(excess))
                .sorted(Comparator.comparing((QueuedMessage message) -> message.isLateAt(now))
                        .thenComparing(QueuedMessage::readBy)
                        .reversed())
                .limit(excess)
                .toList();
    }
}
