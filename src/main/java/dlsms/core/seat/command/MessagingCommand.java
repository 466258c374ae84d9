package dlsms.core.seat.command;

import dlsms.core.seat.Announcement;
import dlsms.core.seat.MessageProgress;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.value.NoticeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A command about messages to people. */
public sealed interface MessagingCommand extends SeatCommand.SinceTwo, SeatCommand.ForOperators {

    /**
     * Makes messages of what has happened since {@code after}.
     *
     * @param after how far messages had been made; absent if there were none. If it is another position now, another
     *     leader has been faster, and nothing changes
     * @param progress absent: the messages are repeated, whatever was made before
     * @param affected whom steps of staff have affected, also people who get no message
     */
    record QueueMessages(
            Optional<NoticeId> after,
            Optional<MessageProgress> progress,
            List<QueuedMessage> messages,
            List<Announcement.Part> affected)
            implements MessagingCommand {

        /** Adds messages, and leaves the position as it is. */
        public QueueMessages(List<QueuedMessage> messages) {
            this(Optional.empty(), Optional.empty(), messages, List.of());
        }
    }

    /** Says what became of messages, by their ids. @param dropped those that were refused or are useless */
    record SettleMessages(List<String> sent, List<String> dropped, List<Postponed> postponed)
            implements MessagingCommand {}

    /** Adds a webhook, or replaces the one with the same name. */
    record SetWebhook(Webhook webhook) implements MessagingCommand {}

    /** Removes a webhook with the messages that wait for it. */
    record RemoveWebhook(String name) implements MessagingCommand {}

    /** A message that is tried again. @param problem why the last attempt failed */
    record Postponed(String id, Instant until, String problem) {}
}
