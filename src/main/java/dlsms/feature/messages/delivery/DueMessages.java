package dlsms.feature.messages.delivery;

import dlsms.core.model.QueuedMessage;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.feature.messages.delivery.MessageContentLoader.AddressedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/** Chooses the queued messages to send or drop now. Reads the state, so it must run on the main loop. */
final class DueMessages {

    /** Bounds the work on the main loop if the queue begins with many obsolete messages. */
    private static final int EXAMINED_MESSAGES_MAX = 200;

    private final LibraryState state;
    private final MessageQueue queue;
    private final Instant now;
    private final MessageContentLoader loader;
    private final OutdatedNotices outdatedNotices;

    DueMessages(LibraryState state, Instant now, MessageContentLoader loader) {
        this.state = state;
        this.queue = state.messages();
        this.now = now;
        this.loader = loader;
        this.outdatedNotices = new OutdatedNotices(state, now);
    }

    /** @param toSend the most urgent first */
    record Selection(List<AddressedMessage> toSend, List<QueuedMessage> obsolete) {}

    /**
     * @param inFlightIds the messages that are being sent already
     * @param capacity how many more may be sent of those that could wait for the given time
     */
    Selection select(MessageChannel channel, Set<String> inFlightIds, ToIntFunction<Duration> capacity) {
        var selection = new Selection(new ArrayList<>(), new ArrayList<>());
        Set<String> takenIds = new HashSet<>(inFlightIds);
        for (QueuedMessage message : queue.findDue(channel, now, EXAMINED_MESSAGES_MAX + inFlightIds.size())) {
            if (takenIds.contains(message.id())) {
                continue;
            }
            if (selection.toSend().size() >= capacity.applyAsInt(message.timeLeftAt(now))) {
                break;
            }
            if (isObsolete(message)) {
                takenIds.add(message.id());
                selection.obsolete().add(message); // the rest of its group may be less urgent
                continue;
            }
            List<QueuedMessage> current = new ArrayList<>();
            for (QueuedMessage part : MessageGroups.groupOf(queue, message)) {
                if (takenIds.add(part.id())) {
                    boolean isCurrent = part.id().equals(message.id()) || !isObsolete(part);
                    (isCurrent ? current : selection.obsolete()).add(part);
                }
            }
            selection.toSend().add(loader.load(current));
        }
        return selection;
    }

    /** Returns whether the message has expired, is no longer true, or has lost its address. */
    boolean isObsolete(QueuedMessage message) {
        Optional<User> recipient = state.user(message.notice().user()).filter(user -> !user.isErased());
        if (recipient.isEmpty() || message.isExpiredAt(now)) {
            return true;
        }
        return message.channel() != MessageChannel.WEBHOOK
                && (!RecipientAddresses.targets(recipient.get(), message.channel())
                                .contains(message.target())
                        || outdatedNotices.includes(message.notice()));
    }
}
