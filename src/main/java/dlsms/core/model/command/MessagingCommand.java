package dlsms.core.model.command;

import dlsms.core.model.Announcement;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.NoticeId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A command about the queue of outgoing messages, or about webhooks. */
public sealed interface MessagingCommand extends LibraryCommand.FeatureCommand, LibraryCommand.StaffOrOperatorOnly {

    /**
     * Queues the messages for new notices, and advances the queue's position, which marks the last notice processed.
     *
     * @param after the expected queue position; empty if no messages were ever created. If the actual position differs,
     *     another leader has already processed the notices, and the command has no effect
     * @param progress the new position, or empty to resend the messages regardless of the position
     * @param affected the users affected by staff actions, including users who get no message
     */
    record QueueMessages(
            Optional<NoticeId> after,
            Optional<MessageProgress> progress,
            List<QueuedMessage> messages,
            List<Announcement.Part> affected)
            implements MessagingCommand {

        /** Creates a command that adds messages without changing the queue's position. */
        public QueueMessages(List<QueuedMessage> messages) {
            this(Optional.empty(), Optional.empty(), messages, List.of());
        }
    }

    /**
     * Records the results of delivery attempts, by message id.
     *
     * @param dropped the messages that were rejected or are obsolete
     */
    record SettleMessages(List<String> sent, List<String> dropped, List<Postponed> postponed)
            implements MessagingCommand {}

    /** Adds a webhook, or replaces the one with the same name. */
    record SetWebhook(Webhook webhook) implements MessagingCommand {

        @Override
        public Level requiredLevel() {
            return webhook.extraKinds().stream()
                    .flatMap(kind -> kind.requiredBehaviour().stream())
                    .map(Behaviour::level)
                    .max(Comparator.naturalOrder())
                    .orElse(Level.OLDEST);
        }
    }

    /** Removes a webhook and its queued messages. */
    record RemoveWebhook(String name) implements MessagingCommand {}

    /**
     * A message to retry later.
     *
     * @param problem why the last attempt failed
     */
    record Postponed(String id, Instant until, String problem) {}
}
