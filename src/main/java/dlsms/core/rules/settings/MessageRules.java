package dlsms.core.rules.settings;

import dlsms.core.model.Announcement;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.Outcome;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rules for the queue of outgoing messages, for webhooks and for announcements. */
public final class MessageRules {

    private MessageRules() {}

    public static Decision decide(RuleContext context, MessagingCommand command) {
        return switch (command) {
            case MessagingCommand.QueueMessages queue -> enqueue(context, queue);
            case MessagingCommand.SettleMessages settle -> recordDeliveryResults(context, settle);
            case MessagingCommand.SetWebhook set -> setWebhook(context, set.webhook());
            case MessagingCommand.RemoveWebhook remove -> removeWebhook(context, remove.name());
        };
    }

    private static Decision enqueue(RuleContext context, MessagingCommand.QueueMessages command) {
        Optional<MessageProgress> progress = context.state().messages().progress();
        Optional<MessageProgress> next = command.progress()
                .map(newProgress -> progress.map(
                                storedProgress -> newProgress.plus(storedProgress.sent(), storedProgress.dropped()))
                        .orElse(newProgress));
        if (command.progress().isPresent()
                && !progress.map(MessageProgress::lastProcessed).equals(command.after())) {
            return Decision.of(new Outcome.Done());
        }
        Decision queued =
                toDecision(next, command.messages(), List.of(), updateAnnouncements(context, command.affected()));
        return EmailedEntryRules.afterQueueing(context.state(), command.messages(), context.now())
                .map(queued::with)
                .orElse(queued);
    }

    private static List<Announcement> updateAnnouncements(RuleContext context, List<Announcement.Part> parts) {
        SortedMap<Integer, Announcement> changedByKey = new TreeMap<>();
        Optional<Announcement> newest =
                context.state().messages().announcements().stream().findFirst();
        for (Announcement.Part part : parts) {
            Announcement next =
                    newest.map(previous -> nextAnnouncement(previous, part)).orElseGet(() -> Announcement.of(0, part));
            changedByKey.put(next.storageKey(), next);
            newest = Optional.of(next);
        }
        return List.copyOf(changedByKey.values());
    }

    /**
     * Returns {@code previous} with the part added if the two belong together, and otherwise a new announcement.
     *
     * <p>If {@code previous} affected only one user, the new announcement reuses its number and overwrites it. This
     * keeps routine desk work from pushing other announcements out of the list.
     */
    private static Announcement nextAnnouncement(Announcement previous, Announcement.Part part) {
        return previous.isContinuedBy(part)
                ? previous.with(part)
                : Announcement.of(previous.number() + (previous.affectsSeveralUsers() ? 1 : 0), part);
    }

    private static Decision recordDeliveryResults(RuleContext context, MessagingCommand.SettleMessages command) {
        MessageQueue queue = context.state().messages();
        List<String> finishedIds = Stream.concat(command.sent().stream(), command.dropped().stream())
                .filter(id -> queue.get(id).isPresent())
                .toList();
        List<QueuedMessage> postponedMessages = command.postponed().stream()
                .flatMap(each -> queue.get(each.id()).stream()
                        .map(message -> message.withFailedAttempt(each.until(), each.problem())))
                .toList();
        List<QueuedMessage> sentMessages =
                command.sent().stream().flatMap(id -> queue.get(id).stream()).toList();
        List<Announcement> announcements = queue.announcements().stream()
                .flatMap(each -> each.withSentMessages(sentMessages).stream())
                .toList();
        Optional<MessageProgress> updatedProgress = finishedIds.isEmpty()
                ? Optional.empty()
                : queue.progress()
                        .map(storedProgress ->
                                storedProgress.plus(sentMessages.size(), finishedIds.size() - sentMessages.size()));
        return finishedIds.isEmpty() && postponedMessages.isEmpty()
                ? Decision.of(new Outcome.Done())
                : toDecision(updatedProgress, postponedMessages, finishedIds, announcements);
    }

    private static Decision setWebhook(RuleContext context, Webhook webhook) {
        List<Webhook> otherWebhooks = otherWebhooks(context, webhook.name());
        if (otherWebhooks.size() >= Webhook.WEBHOOKS_MAX) {
            return Decision.of(Refusal.limitReached("webhooksMax", Webhook.WEBHOOKS_MAX));
        }
        List<Webhook> webhooks = Stream.concat(otherWebhooks.stream(), Stream.of(webhook))
                .sorted(Comparator.comparing(Webhook::name))
                .toList();
        return Decision.of(
                new Outcome.Done(),
                new LibraryEvent.MessagesChanged(
                        Optional.empty(), List.of(), List.of(), Optional.of(webhooks), List.of()));
    }

    private static List<Webhook> otherWebhooks(RuleContext context, String name) {
        return context.state().messages().webhooks().stream()
                .filter(each -> !each.name().equals(name))
                .toList();
    }

    private static Decision removeWebhook(RuleContext context, String name) {
        List<String> removedIds = messageIds(
                context,
                message -> message.channel() == MessageChannel.WEBHOOK
                        && message.target().equals(name));
        return Decision.of(
                new Outcome.Done(),
                new LibraryEvent.MessagesChanged(
                        Optional.empty(), List.of(), removedIds, Optional.of(otherWebhooks(context, name)), List.of()));
    }

    private static List<String> messageIds(RuleContext context, Predicate<QueuedMessage> filter) {
        return context.state().messages().all().stream()
                .filter(filter)
                .map(QueuedMessage::id)
                .toList();
    }

    /**
     * Removes the queued messages to these users. Also removes the invitations that they sent, because an invitation
     * contains the host's name.
     */
    public static Optional<LibraryEvent> removeMessagesOf(RuleContext context, Predicate<UserId> users) {
        List<String> removedIds = messageIds(
                context,
                message -> users.test(message.notice().user())
                        || message.notice().kind() == PersonalNotice.Kind.INVITED
                                && message.notice()
                                        .reservation()
                                        .map(Reservation::user)
                                        .filter(users)
                                        .isPresent());
        return removedIds.isEmpty()
                ? Optional.empty()
                : Optional.of(new LibraryEvent.MessagesChanged(Optional.empty(), List.of(), removedIds));
    }

    private static Decision toDecision(
            Optional<MessageProgress> progress,
            List<QueuedMessage> upsertedMessages,
            List<String> removed,
            List<Announcement> announcements) {
        return Decision.of(
                new Outcome.Done(),
                new LibraryEvent.MessagesChanged(progress, upsertedMessages, removed, Optional.empty(), announcements));
    }
}
