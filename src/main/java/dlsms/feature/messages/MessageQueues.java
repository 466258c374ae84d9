package dlsms.feature.messages;

import dlsms.core.model.Announcement;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.notification.PersonalNotices;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageFactory;
import dlsms.feature.messages.mail.MailSender;
import dlsms.feature.messages.webhook.WebhookRequest;
import dlsms.feature.messages.webhook.WebhookSender;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Lets operators inspect and retry queued messages, and manage webhooks. Thread-safe. */
public final class MessageQueues {

    private static final int LISTED_MAX = 100;
    private static final Duration ANNOUNCEMENT_AGE_MAX = Duration.ofDays(1);
    private static final int RETRY_MESSAGES_MAX = 1_000;
    private static final int REPLAY_NOTICES_MAX = 10_000;
    private static final int MESSAGES_PER_ENTRY_MAX = 500;

    private static final Comparator<QueuedMessage> PROBLEMS_FIRST =
            Comparator.comparing(QueuedMessage::attempts).reversed().thenComparing(QueuedMessage::nextAttempt);

    private final Gateway gateway;
    private final PersonalNotices notices;
    private final Optional<WebhookSender> webhookSender;
    private final Optional<MailSender> mailSender;

    /** @param webhookSender empty if webhooks are disabled on this node */
    public MessageQueues(Gateway gateway, PersonalNotices notices, Optional<WebhookSender> webhookSender) {
        this(gateway, notices, webhookSender, Optional.empty());
    }

    /** @param mailSender empty if this node sends no emails */
    public MessageQueues(
            Gateway gateway,
            PersonalNotices notices,
            Optional<WebhookSender> webhookSender,
            Optional<MailSender> mailSender) {
        this.mailSender = mailSender;
        this.gateway = gateway;
        this.notices = notices;
        this.webhookSender = webhookSender;
    }

    /**
     * @param listed a selection of the queued messages, those with failed attempts first
     * @param progress the totals of sent and dropped messages
     */
    public record QueueStatus(List<QueuedMessage> listed, int total, Optional<MessageProgress> progress) {

        /** Returns a copy that lists at most {@link #LISTED_MAX} messages. */
        private QueueStatus truncate() {
            return new QueueStatus(
                    listed.stream().sorted(PROBLEMS_FIRST).limit(LISTED_MAX).toList(), total, progress);
        }
    }

    public CompletableFuture<Result<QueueStatus>> status(Call call) {
        return gateway.read(call, state -> {
                    MessageQueue queue = state.messages();
                    return new QueueStatus(List.copyOf(queue.all()), queue.size(), queue.progress());
                })
                .thenCompose(result -> result.then(all -> gateway.runAsync(() -> Result.ok(all.truncate()))));
    }

    public boolean hasMailServer() {
        return mailSender.isPresent();
    }

    /**
     * Connects to the mail server, if one is configured. Returns the reason why this node can't send emails, or empty
     * if no problem was found.
     */
    public CompletableFuture<Optional<String>> mailProblem() {
        return mailSender
                .map(MailSender::checkServer)
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    /** @param waiting the number of people who have not been notified yet and whose message is still queued */
    public record AnnouncementStatus(Announcement announcement, int waiting) {}

    /** Returns recent staff changes that affected several people, or empty if messaging was never enabled. */
    public CompletableFuture<Result<Optional<List<AnnouncementStatus>>>> recentAnnouncements(Call call) {
        Instant since = gateway.now().minus(ANNOUNCEMENT_AGE_MAX);
        return gateway.read(
                        call,
                        state -> state.messages().progress().map(any -> QueueSnapshot.of(state.messages(), since)))
                .thenCompose(result -> result.then(
                        recent -> gateway.runAsync(() -> Result.ok(recent.map(QueueSnapshot::toStatuses)))));
    }

    /** A copy of the queue, taken on the main loop so that another thread can do the counting. */
    private record QueueSnapshot(List<Announcement> announcements, List<QueuedMessage> waiting) {

        static QueueSnapshot of(MessageQueue queue, Instant since) {
            List<Announcement> recent = queue.announcements().stream()
                    .filter(each -> each.affectsSeveralUsers() && each.time().isAfter(since))
                    .toList();
            return new QueueSnapshot(recent, recent.isEmpty() ? List.of() : List.copyOf(queue.all()));
        }

        List<AnnouncementStatus> toStatuses() {
            return announcements.stream()
                    .map(each -> new AnnouncementStatus(
                            each, each.findNewlyNotifiedUsers(waiting).size()))
                    .toList();
        }
    }

    /** Makes postponed messages due immediately, and returns their number. */
    public CompletableFuture<Result<Integer>> retry(Call call) {
        Instant now = gateway.now();
        return gateway.read(
                        call,
                        state -> state.messages().all().stream()
                                .filter(message -> message.nextAttempt().isAfter(now))
                                .limit(RETRY_MESSAGES_MAX)
                                .map(message -> new MessagingCommand.Postponed(message.id(), now, message.problem()))
                                .toList())
                .thenCompose(result -> result.then(postponed -> gateway.propose(
                        call,
                        new MessagingCommand.SettleMessages(List.of(), List.of(), postponed),
                        answer -> postponed.size())));
    }

    public CompletableFuture<Result<List<Webhook>>> webhooks(Call call) {
        return gateway.read(call, state -> state.messages().webhooks());
    }

    /**
     * Creates or replaces a webhook, and returns it with its new secret.
     *
     * @param extraKinds the names of the optional kinds of notice that it receives (case-insensitive)
     */
    public CompletableFuture<Result<Webhook>> setWebhook(Call call, String name, String url, List<String> extraKinds) {
        return setWebhook(call, new WebhookRequest(name, url, extraKinds, Optional.empty(), Optional.empty()));
    }

    CompletableFuture<Result<Webhook>> setWebhook(Call call, WebhookRequest request) {
        return Inputs.check(request.validate(webhookSender))
                .then(valid -> gateway.read(call, state -> state.messages().webhook(request.name())))
                .thenCompose(result -> result.then(oldWebhook -> {
                    Webhook webhook = request.toWebhook(oldWebhook, gateway.now());
                    return gateway.propose(call, new MessagingCommand.SetWebhook(webhook), answer -> webhook);
                }))
                // If this call is a retry, the secret generated above was not stored. Return the stored webhook, which
                // has the secret from the first attempt.
                .thenCompose(result -> result.basis().replayed()
                        ? result.thenRead(unused -> findWebhook(call.withLocalRead(result.index()), request.name()))
                        : CompletableFuture.completedFuture(result));
    }

    /** Removes a webhook, and returns its name. */
    public CompletableFuture<Result<String>> removeWebhook(Call call, String name) {
        CompletableFuture<Result<String>> attempt = findWebhook(call, name)
                .thenCompose(result -> result.then(
                        webhook -> gateway.propose(call, new MessagingCommand.RemoveWebhook(name), answer -> name)));
        return gateway.orOriginalOutcome(
                call, attempt, first -> CompletableFuture.completedFuture(first.map(outcome -> name)));
    }

    private CompletableFuture<Result<Webhook>> findWebhook(Call call, String name) {
        return gateway.read(call, state -> state.messages().webhook(name))
                .thenApply(result -> result.flatMap(found -> found.map(Result::ok)
                        .orElseGet(() -> Result.failed(
                                WebhookRequest.invalidField("webhook", "there is no webhook '" + name + "'")))));
    }

    /** Sends a test message to a webhook. Returns the error, or an empty string if the receiver accepted it. */
    public CompletableFuture<Result<String>> testWebhook(Call call, String name) {
        return findWebhook(call, name)
                .thenCompose(result -> result.then(webhook -> gateway.runAsync(() -> Result.ok(testWebhook(webhook)))));
    }

    private String testWebhook(Webhook webhook) {
        if (webhookSender.isEmpty()) {
            return "this node's option --webhook-hosts names no host";
        }
        return webhookSender
                .get()
                .sendTest(webhook, "test-" + UUID.randomUUID())
                .failure()
                .orElse("");
    }

    /** @param next the time from which to replay the remaining notices; empty if all were replayed */
    public record ReplayResult(int messages, Optional<Instant> next) {}

    public CompletableFuture<Result<ReplayResult>> replay(Call call, String name, Instant from) {
        return findWebhook(call, name)
                .thenApply(result -> result.flatMap(MessageQueues::requireEnabled))
                .thenCompose(result -> result.then(webhook -> gateway.runAsync(() -> noticesSince(from, webhook))
                        .thenCompose(found -> replay(call, name, found))));
    }

    private static Result<Webhook> requireEnabled(Webhook webhook) {
        return webhook.isEnabled()
                ? Result.ok(webhook)
                : Result.failed(new Failure.NotNow(
                        "webhook " + webhook.name() + " is switched off. Add it again first: " + webhook.problem()));
    }

    private List<PersonalNotice> noticesSince(Instant from, Webhook webhook) {
        var found = new ArrayList<PersonalNotice>();
        long index = 0;
        long appliedIndex = gateway.appliedIndex();
        while (index < appliedIndex && found.size() <= REPLAY_NOTICES_MAX) {
            PersonalNotices.Batch batch = notices.forMessages(index);
            batch.notices().stream()
                    .filter(notice ->
                            webhook.isSubscribedTo(notice) && !notice.time().isBefore(from))
                    .forEach(found::add);
            index = Math.max(index + 1, batch.through());
        }
        return found;
    }

    private CompletableFuture<Result<ReplayResult>> replay(Call call, String name, List<PersonalNotice> found) {
        List<PersonalNotice> selectedNotices = found.subList(0, Math.min(found.size(), REPLAY_NOTICES_MAX));
        Optional<Instant> next = found.size() > REPLAY_NOTICES_MAX
                ? Optional.of(found.get(REPLAY_NOTICES_MAX).time())
                : Optional.empty();
        CompletableFuture<Result<Integer>> enqueueResult = CompletableFuture.completedFuture(Result.ok(0));
        for (int offset = 0; offset < selectedNotices.size(); offset += MESSAGES_PER_ENTRY_MAX) {
            List<PersonalNotice> part =
                    selectedNotices.subList(offset, Math.min(offset + MESSAGES_PER_ENTRY_MAX, selectedNotices.size()));
            Call step =
                    offset == 0 ? call : call.forStep(Integer.toString(offset)).withInputHash(call.inputHash());
            enqueueResult = enqueueResult.thenCompose(before -> before.then(count -> enqueue(step, name, part)));
        }
        return enqueueResult.thenApply(result -> result.map(count -> new ReplayResult(selectedNotices.size(), next)));
    }

    private CompletableFuture<Result<Integer>> enqueue(Call call, String name, List<PersonalNotice> part) {
        Instant now = gateway.now();
        List<QueuedMessage> messages = part.stream()
                .map(notice -> MessageFactory.createWebhookMessage(
                        name,
                        notice,
                        MessageFactory.withClusterPrefix(
                                gateway.machine().cluster(), notice.id().toString()),
                        now))
                .toList();
        return gateway.propose(call, new MessagingCommand.QueueMessages(messages), answer -> messages.size());
    }

    /** Reads a webhook from the current state, so that the sender always signs with the newest secret. */
    public static Optional<Webhook> currentWebhook(Gateway gateway, String name) {
        return MessageDispatcher.valueOrThrow(gateway.read(
                        Call.bySystem("", MessageDispatcher.TIMEOUT),
                        (LibraryState state) -> state.messages().webhook(name))
                .join());
    }
}
