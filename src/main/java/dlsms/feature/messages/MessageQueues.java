package dlsms.feature.messages;

import dlsms.core.model.Announcement;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.notification.PersonalNotices;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageFactory;
import dlsms.feature.messages.mail.MailSender;
import dlsms.feature.messages.webhook.WebhookRequest;
import dlsms.feature.messages.webhook.WebhookSender;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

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

    public QueueStatus status(Call call) {
        QueueStatus all = gateway.read(call, state -> {
            MessageQueue queue = state.messages();
            return new QueueStatus(List.copyOf(queue.all()), queue.size(), queue.progress());
        });
        return Blocking.compute(all::truncate);
    }

    public boolean hasMailServer() {
        return mailSender.isPresent();
    }

    /**
     * Connects to the mail server, if one is configured. Returns the reason why this node can't send emails, or empty
     * if no problem was found.
     */
    public Optional<String> mailProblem() {
        return mailSender.flatMap(MailSender::checkServer);
    }

    /** @param waiting the number of people who have not been notified yet and whose message is still queued */
    public record AnnouncementStatus(Announcement announcement, int waiting) {}

    /** Returns recent staff changes that affected several people, or empty if messaging was never enabled. */
    public Optional<List<AnnouncementStatus>> recentAnnouncements(Call call) {
        Instant since = gateway.now().minus(ANNOUNCEMENT_AGE_MAX);
        Optional<QueueSnapshot> recent = gateway.read(
                call, state -> state.messages().progress().map(any -> QueueSnapshot.of(state.messages(), since)));
        return Blocking.compute(() -> recent.map(QueueSnapshot::toStatuses));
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
    public int retry(Call call) {
        Instant now = gateway.now();
        List<MessagingCommand.Postponed> postponed = gateway.read(
                call,
                state -> state.messages().all().stream()
                        .filter(message -> message.nextAttempt().isAfter(now))
                        .limit(RETRY_MESSAGES_MAX)
                        .map(message -> new MessagingCommand.Postponed(message.id(), now, message.problem()))
                        .toList());
        gateway.propose(call, new MessagingCommand.SettleMessages(List.of(), List.of(), postponed));
        return postponed.size();
    }

    public List<Webhook> webhooks(Call call) {
        return gateway.read(call, state -> state.messages().webhooks());
    }

    /**
     * Creates or replaces a webhook, and returns it with its new secret.
     *
     * @param extraKinds the names of the optional kinds of notice that it receives (case-insensitive)
     */
    public Webhook setWebhook(Call call, String name, String url, List<String> extraKinds) {
        return setWebhook(call, new WebhookRequest(name, url, extraKinds, Optional.empty(), Optional.empty()));
    }

    Webhook setWebhook(Call call, WebhookRequest request) {
        Inputs.check(request.validate(webhookSender));
        Webhook webhook = request.toWebhook(readWebhook(call, request.name()), gateway.now());
        gateway.propose(call, new MessagingCommand.SetWebhook(webhook));
        if (!call.basis().isReplayed()) {
            return webhook;
        }
        // This call is a retry, so the secret generated above was not stored. Return the stored webhook, which has the
        // secret from the first attempt.
        return readWebhook(call.withLocalRead(), request.name())
                .orElseThrow(() -> new FailureException(new Failure.Unavailable(
                        Failure.Reason.OUTCOME_UNKNOWN, "it was written, but can't be shown yet: ask again")));
    }

    /** Removes a webhook, and returns its name. */
    public String removeWebhook(Call call, String name) {
        return gateway.orOriginalOutcome(
                call,
                () -> {
                    findWebhook(call, name);
                    gateway.propose(call, new MessagingCommand.RemoveWebhook(name));
                    return name;
                },
                _ -> name);
    }

    private Webhook findWebhook(Call call, String name) {
        return readWebhook(call, name)
                .orElseThrow(() -> new FailureException(
                        WebhookRequest.invalidField("webhook", "there is no webhook '" + name + "'")));
    }

    private Optional<Webhook> readWebhook(Call call, String name) {
        return gateway.read(call, state -> state.messages().webhook(name));
    }

    /** Sends a test message to a webhook. Returns the error, or an empty string if the receiver accepted it. */
    public String testWebhook(Call call, String name) {
        Webhook webhook = findWebhook(call, name);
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

    public ReplayResult replay(Call call, String name, Instant from) {
        Webhook webhook = findWebhook(call, name);
        if (!webhook.isEnabled()) {
            throw new FailureException(new Failure.NotNow(
                    "webhook " + webhook.name() + " is switched off. Add it again first: " + webhook.problem()));
        }
        List<PersonalNotice> found = Blocking.compute(() -> noticesSince(from, webhook));
        int count = Math.min(found.size(), REPLAY_NOTICES_MAX);
        for (int offset = 0; offset < count; offset += MESSAGES_PER_ENTRY_MAX) {
            Call step =
                    offset == 0 ? call : call.forStep(Integer.toString(offset)).withInputHash(call.inputHash());
            enqueue(step, name, found.subList(offset, Math.min(offset + MESSAGES_PER_ENTRY_MAX, count)));
        }
        Optional<Instant> next =
                found.size() > count ? Optional.of(found.get(count).time()) : Optional.empty();
        return new ReplayResult(count, next);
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

    private void enqueue(Call call, String name, List<PersonalNotice> part) {
        Instant now = gateway.now();
        List<QueuedMessage> messages = part.stream()
                .map(notice -> MessageFactory.createWebhookMessage(
                        name,
                        notice,
                        MessageFactory.withClusterPrefix(
                                gateway.machine().cluster(), notice.id().toString()),
                        now))
                .toList();
        gateway.propose(call, new MessagingCommand.QueueMessages(messages));
    }

    /** Reads a webhook from the current state, so that the sender always signs with the newest secret. */
    public static Optional<Webhook> currentWebhook(Gateway gateway, String name) {
        return gateway.read(
                Call.bySystem("", MessageDispatcher.TIMEOUT),
                state -> state.messages().webhook(name));
    }
}
