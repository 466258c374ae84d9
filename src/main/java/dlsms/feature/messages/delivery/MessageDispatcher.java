package dlsms.feature.messages.delivery;

import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MessageChannel;
import dlsms.feature.messages.delivery.MessageContentLoader.AddressedMessage;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.integration.language.Translations;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.threads.Threads;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages that are queued in the state, and stores the results. If the leader fails between sending and
 * storing, the next leader sends the message again with the same id. Methods must be called on the thread of
 * {@link MessageProducer}; senders run on their own threads.
 */
public final class MessageDispatcher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MessageDispatcher.class);

    private static final int SWEPT_PER_ROUND_MAX = 100;

    /** The delay before the first retry. It doubles with each further attempt. */
    private static final Duration RETRY_DELAY_MIN = Duration.ofMinutes(1);

    private static final int BACKOFF_DOUBLINGS_MAX = 7;
    private static final int RESULTS_PER_ENTRY_MAX = 500;
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Gateway gateway;
    private final Map<MessageChannel, MessageSender> senders;
    private final Optional<URI> siteUrl;
    private final LinkFactory linkFactory;
    private final DeliveryCounters counters;
    private final ExecutorService executor =
            Executors.newCachedThreadPool(Threads.named("sender").factory());
    private final BlockingQueue<Attempt> finishedAttempts = new LinkedBlockingQueue<>();
    private final List<AddressedMessage> inFlight = new ArrayList<>();
    private final Map<String, Instant> lastSuccessByWebhook = new HashMap<>(); // last success, by webhook name
    private final Instant startedAt;
    private String lastSweptId = "";

    /**
     * @param siteUrl the base URL of the web pages
     * @param linkFactory creates the links for a notice
     */
    public MessageDispatcher(
            Gateway gateway,
            Map<MessageChannel, MessageSender> senders,
            Optional<URI> siteUrl,
            LinkFactory linkFactory,
            DeliveryCounters counters) {
        this.gateway = gateway;
        this.senders = Map.copyOf(senders);
        this.siteUrl = siteUrl;
        this.linkFactory = linkFactory;
        this.counters = counters;
        this.startedAt = gateway.now();
    }

    private record Attempt(AddressedMessage addressed, DeliveryResult delivery) {

        QueuedMessage message() {
            return addressed.messages().getFirst();
        }
    }

    Set<MessageChannel> channels() {
        return senders.keySet();
    }

    /** See {@link MessageSender#takeOver}. */
    void takeOver() {
        senders.values().forEach(MessageSender::takeOver);
    }

    /** Returns the messages that are being sent, or whose result is not stored yet. */
    public Set<String> inFlightIds() {
        return inFlight.stream()
                .flatMap(each -> each.messages().stream())
                .map(QueuedMessage::id)
                .collect(Collectors.toSet());
    }

    /** Stores the results of finished attempts, and starts the next attempts. */
    void dispatch() {
        storeResults();
        Set<String> inFlightIds = inFlightIds();
        List<DueMessages.Selection> selections = readDue((_, due) -> Stream.of(MessageChannel.values())
                .filter(this::isAvailable)
                .map(channel -> due.select(channel, inFlightIds, timeLeft -> capacity(channel, timeLeft)))
                .toList());
        for (DueMessages.Selection selection : selections) {
            inFlight.addAll(selection.toSend());
            selection.toSend().forEach(addressed -> executor.execute(() -> send(addressed)));
        }
        drop(selections.stream().flatMap(each -> each.obsolete().stream()).toList());
    }

    /** Runs the query on the main loop, while the producer's thread waits. */
    private <R> R readDue(BiFunction<MessageQueue, DueMessages, R> query) {
        // The first call reads the language files, which must not stall the main loop.
        Translations translations = gateway.translations();
        Instant now = gateway.now();
        return read(state -> query.apply(
                state.messages(),
                new DueMessages(state, now, new MessageContentLoader(state, now, translations, siteUrl, linkFactory))));
    }

    private int capacity(MessageChannel channel, Duration timeLeft) {
        long underWay =
                inFlight.stream().filter(each -> each.channel() == channel).count();
        return senders.get(channel).sendsAllowedNow(timeLeft) - (int) underWay;
    }

    /** Checks the next few messages, so that obsolete ones leave the queue while it is long or nothing can be sent. */
    void sweep() {
        record Swept(List<QueuedMessage> obsolete, String lastId) {}
        Set<String> inFlightIds = inFlightIds();
        Instant now = gateway.now();
        Swept swept = readDue((queue, due) -> {
            List<QueuedMessage> next =
                    queue.after(lastSweptId).limit(SWEPT_PER_ROUND_MAX).toList();
            return new Swept(
                    next.stream()
                            .filter(message -> !inFlightIds.contains(message.id()))
                            .filter(message -> due.isObsolete(message) || canNeverBeSent(message, now))
                            .toList(),
                    next.size() < SWEPT_PER_ROUND_MAX ? "" : next.getLast().id());
        });
        lastSweptId = swept.lastId();
        drop(swept.obsolete());
    }

    /** Without this, an offer for a channel that has been switched off would hold its seat. */
    private boolean canNeverBeSent(QueuedMessage message, Instant now) {
        return !senders.containsKey(message.channel()) && !message.usefulUntil().isAfter(now);
    }

    /** Drops messages that are obsolete or replaced. */
    void drop(List<QueuedMessage> messages) {
        remove(messages);
        messages.forEach(message -> counters.recordDropped(message.channel(), 1));
    }

    /** Drops the least urgent messages if more than {@code sizeMax} wait. */
    void shed(int sizeMax) {
        Instant now = gateway.now();
        List<QueuedMessage> excess = read(state -> state.messages().findExcess(sizeMax, now));
        if (!excess.isEmpty()) {
            remove(excess);
            LOG.warn("event=message-queue-full messages={}", excess.size());
            excess.forEach(message -> counters.recordShed(message.channel()));
        }
    }

    private void remove(List<QueuedMessage> messages) {
        if (!messages.isEmpty()) {
            List<String> ids = messages.stream().map(QueuedMessage::id).toList();
            propose(new MessagingCommand.SettleMessages(List.of(), ids, List.of()));
        }
    }

    private boolean isAvailable(MessageChannel channel) {
        return senders.containsKey(channel) && !senders.get(channel).isDown();
    }

    /** Logs and counts messages that were not created because the webhook's queue is full. */
    void recordSkipped(String webhook, int messageCount) {
        LOG.warn("event=webhook-full name={} messages={}", webhook, messageCount);
        counters.recordDropped(MessageChannel.WEBHOOK, messageCount);
    }

    /** Waits until a sender finishes an attempt or {@code endNanos} is reached. Returns whether an attempt finished. */
    boolean awaitAttempt(long endNanos) {
        try {
            Attempt attempt = finishedAttempts.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (attempt != null) {
                finishedAttempts.add(attempt);
            }
            return attempt != null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void send(AddressedMessage addressed) {
        DeliveryResult delivery;
        try {
            delivery = senders.get(addressed.channel()).send(addressed.content(), addressed.address());
        } catch (RuntimeException e) {
            LOG.error("event=message-failed id={}", addressed.content().id(), e);
            delivery = new DeliveryResult.TemporaryFailure(
                    "the node failed: " + e.getClass().getSimpleName(), RETRY_DELAY_MIN);
        }
        finishedAttempts.add(new Attempt(addressed, delivery));
    }

    private void storeResults() {
        List<Attempt> finished = new ArrayList<>();
        finishedAttempts.drainTo(finished, RESULTS_PER_ENTRY_MAX);
        if (finished.isEmpty()) {
            return;
        }
        List<String> sent = new ArrayList<>();
        List<String> droppedIds = new ArrayList<>();
        List<MessagingCommand.Postponed> postponed = new ArrayList<>();
        for (Attempt attempt : finished) {
            List<String> settledIds = attempt.delivery() instanceof DeliveryResult.Sent ? sent : droppedIds;
            for (QueuedMessage message : attempt.addressed().messages()) {
                scheduleRetry(attempt, message).ifPresentOrElse(postponed::add, () -> settledIds.add(message.id()));
            }
        }
        try {
            finished.forEach(this::markIfAddressUnknown);
            propose(new MessagingCommand.SettleMessages(sent, droppedIds, postponed));
        } catch (RuntimeException e) {
            finishedAttempts.addAll(finished); // retry storing the results, not sending
            throw e;
        }
        finished.forEach(attempt -> {
            inFlight.removeIf(each -> each == attempt.addressed());
            recordMetrics(attempt, droppedIds);
        });
        finished.stream()
                .filter(attempt -> attempt.message().channel() == MessageChannel.WEBHOOK)
                .forEach(attempt -> disableWebhookIfFailing(
                        attempt, droppedIds.contains(attempt.message().id())));
    }

    private void recordMetrics(Attempt attempt, List<String> droppedIds) {
        if (attempt.delivery() instanceof DeliveryResult.TemporaryFailure
                && droppedIds.contains(attempt.message().id())) {
            counters.recordDropped(attempt.message().channel(), 1);
        } else {
            counters.recordAttempt(attempt.message().channel(), attempt.delivery());
        }
    }

    private void markIfAddressUnknown(Attempt attempt) {
        if (attempt.delivery() instanceof DeliveryResult.PermanentFailure permanentFailure
                && permanentFailure.isUnknownAddress()) {
            propose(new LibraryCommand.MarkAddress(
                    attempt.message().notice().user(), attempt.addressed().address(), true));
        }
    }

    /** Schedules a retry. Returns empty if the message was sent, failed permanently, or would arrive too late. */
    private Optional<MessagingCommand.Postponed> scheduleRetry(Attempt attempt, QueuedMessage message) {
        return switch (attempt.delivery()) {
            case DeliveryResult.Sent sent -> Optional.empty();
            case DeliveryResult.PermanentFailure(String problem, boolean isUnknownAddress) -> {
                LOG.warn(
                        "event=message-refused id={} user={} problem={}",
                        message.id(),
                        message.notice().user(),
                        problem);
                yield Optional.empty();
            }
            case DeliveryResult.TemporaryFailure(String problem, Duration delay) -> {
                // Don't back off if the server is down: the message must be ready as soon as the server recovers.
                Instant until = gateway.now().plus(isAvailable(message.channel()) ? backoff(message, delay) : delay);
                if (message.isExpiredAt(until)) {
                    LOG.warn("event=message-too-late id={} problem={}", message.id(), problem);
                    yield Optional.empty();
                }
                yield Optional.of(new MessagingCommand.Postponed(message.id(), until, problem));
            }
        };
    }

    /** Returns an exponential backoff, capped so that another attempt is possible while the message is useful. */
    private Duration backoff(QueuedMessage message, Duration minDelay) {
        Duration exponential = RETRY_DELAY_MIN.multipliedBy(1L << Math.min(message.attempts(), BACKOFF_DOUBLINGS_MAX));
        Instant now = gateway.now();
        Instant target = message.readBy().isAfter(now) ? message.readBy() : message.usefulUntil();
        // A message that needs an answer outlives its time, and is then retried less and less often.
        Duration halfDistance = Duration.between(now, target).abs().dividedBy(2);
        return Stream.of(exponential, halfDistance, QueuedMessage.RETRY_DELAY_MAX)
                .min(Comparator.naturalOrder())
                .filter(delay -> delay.compareTo(minDelay) > 0)
                .orElse(minDelay);
    }

    /** Disables a webhook that fails permanently, or that has accepted nothing during a message's entire lifetime. */
    private void disableWebhookIfFailing(Attempt attempt, boolean isDropped) {
        QueuedMessage message = attempt.message();
        switch (attempt.delivery()) {
            case DeliveryResult.Sent sent -> lastSuccessByWebhook.put(message.target(), gateway.now());
            case DeliveryResult.PermanentFailure permanentFailure ->
                disableWebhook(message.target(), permanentFailure.problem());
            case DeliveryResult.TemporaryFailure(String problem, Duration delay) -> {
                Instant lastSuccess = lastSuccessByWebhook.getOrDefault(message.target(), startedAt);
                if (isDropped && lastSuccess.isBefore(message.notice().time())) {
                    disableWebhook(message.target(), problem);
                }
            }
        }
    }

    private void disableWebhook(String webhook, String problem) {
        read(state -> state.messages().webhook(webhook))
                .filter(Webhook::isEnabled)
                .ifPresent(enabled -> {
                    LOG.warn("event=webhook-off name={} problem={}", webhook, problem);
                    propose(new MessagingCommand.SetWebhook(enabled.asDisabled(problem)));
                });
    }

    private void propose(LibraryCommand command) {
        gateway.propose(Call.bySystem("", TIMEOUT), command);
    }

    private <R> R read(Function<LibraryState, R> query) {
        return gateway.read(Call.bySystem("", TIMEOUT), query);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
