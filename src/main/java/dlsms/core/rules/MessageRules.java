package dlsms.core.rules;

import dlsms.core.seat.Announcement;
import dlsms.core.seat.MessageProgress;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.state.MessageQueue;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.UserId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rules for the queue of outgoing messages, for webhooks and for announcements. */
final class MessageRules {

    private MessageRules() {}

    static Decision decide(RuleContext context, MessagingCommand command) {
        return switch (command) {
            case MessagingCommand.QueueMessages queue -> queue(context, queue);
            case MessagingCommand.SettleMessages settle -> settle(context, settle);
            case MessagingCommand.SetWebhook set -> set(context, set.webhook());
            case MessagingCommand.RemoveWebhook remove -> remove(context, remove.name());
        };
    }

    private static Decision queue(RuleContext context, MessagingCommand.QueueMessages command) {
        Optional<MessageProgress> progress = context.state().messages().progress();
        Optional<MessageProgress> next = command.progress()
                .map(moved -> progress.map(known -> moved.plus(known.sent(), known.dropped()))
                        .orElse(moved));
        return command.progress().isEmpty()
                        || progress.map(MessageProgress::readTo).equals(command.after())
                ? changed(next, command.messages(), List.of(), announced(context, command.affected()))
                : Decision.of(new Outcome.Done());
    }

    private static List<Announcement> announced(RuleContext context, List<Announcement.Part> parts) {
        SortedMap<Integer, Announcement> changed = new TreeMap<>();
        Optional<Announcement> newest =
                context.state().messages().announcements().stream().findFirst();
        for (Announcement.Part part : parts) {
            Announcement next = newest.map(last -> following(last, part)).orElseGet(() -> Announcement.of(0, part));
            changed.put(next.key(), next);
            newest = Optional.of(next);
        }
        return List.copyOf(changed.values());
    }

    /**
     * Returns the next announcement. If the previous one affected only one person, it is replaced, so that routine desk
     * work doesn't evict other announcements.
     */
    private static Announcement following(Announcement last, Announcement.Part part) {
        return last.isContinuedBy(part)
                ? last.with(part)
                : Announcement.of(last.number() + (last.isForMany() ? 1 : 0), part);
    }

    private static Decision settle(RuleContext context, MessagingCommand.SettleMessages command) {
        MessageQueue queue = context.state().messages();
        List<String> done = Stream.concat(command.sent().stream(), command.dropped().stream())
                .filter(id -> queue.get(id).isPresent())
                .toList();
        List<QueuedMessage> postponed = command.postponed().stream()
                .flatMap(each ->
                        queue.get(each.id()).stream().map(message -> message.postponed(each.until(), each.problem())))
                .toList();
        List<QueuedMessage> sent =
                command.sent().stream().flatMap(id -> queue.get(id).stream()).toList();
        List<Announcement> told = queue.announcements().stream()
                .flatMap(each -> each.after(sent).stream())
                .toList();
        Optional<MessageProgress> counted = done.isEmpty()
                ? Optional.empty()
                : queue.progress().map(known -> known.plus(sent.size(), done.size() - sent.size()));
        return done.isEmpty() && postponed.isEmpty()
                ? Decision.of(new Outcome.Done())
                : changed(counted, postponed, done, told);
    }

    private static Decision set(RuleContext context, Webhook webhook) {
        List<Webhook> others = others(context, webhook.name());
        if (others.size() >= Webhook.WEBHOOKS_MAX) {
            return Decision.of(Refusal.limitReached("webhooksMax", Webhook.WEBHOOKS_MAX));
        }
        List<Webhook> all = Stream.concat(others.stream(), Stream.of(webhook))
                .sorted(Comparator.comparing(Webhook::name))
                .toList();
        return Decision.of(
                new Outcome.Done(),
                new SeatEvent.MessagesChanged(Optional.empty(), List.of(), List.of(), Optional.of(all), List.of()));
    }

    private static List<Webhook> others(RuleContext context, String name) {
        return context.state().messages().webhooks().stream()
                .filter(each -> !each.name().equals(name))
                .toList();
    }

    private static Decision remove(RuleContext context, String name) {
        List<String> theirs = ids(
                context,
                message -> message.channel() == MessageChannel.WEBHOOK
                        && message.target().equals(name));
        return Decision.of(
                new Outcome.Done(),
                new SeatEvent.MessagesChanged(
                        Optional.empty(), List.of(), theirs, Optional.of(others(context, name)), List.of()));
    }

    private static List<String> ids(RuleContext context, Predicate<QueuedMessage> wanted) {
        return context.state().messages().all().stream()
                .filter(wanted)
                .map(QueuedMessage::id)
                .toList();
    }

    /** Removes all messages to these users, and the invitations that contain their names. */
    static Optional<SeatEvent> withdrawn(RuleContext context, Predicate<UserId> users) {
        List<String> theirs = ids(
                context,
                message -> users.test(message.notice().user())
                        || message.notice().kind() == PersonalNotice.Kind.INVITED
                                && message.notice()
                                        .reservation()
                                        .map(Reservation::user)
                                        .filter(users)
                                        .isPresent());
        return theirs.isEmpty()
                ? Optional.empty()
                : Optional.of(new SeatEvent.MessagesChanged(Optional.empty(), List.of(), theirs));
    }

    private static Decision changed(
            Optional<MessageProgress> progress,
            List<QueuedMessage> put,
            List<String> removed,
            List<Announcement> announcements) {
        return Decision.of(
                new Outcome.Done(),
                new SeatEvent.MessagesChanged(progress, put, removed, Optional.empty(), announcements));
    }
}
