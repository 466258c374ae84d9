package dlsms.feature.messages;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.User;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.MessageChannel;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import dlsms.threads.Threads;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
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
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages that are queued in the state, and stores the results. If the leader fails between sending and
 * storing, the next leader sends the message again with the same id. Methods must be called on the courier's thread;
 * senders run on their own threads.
 */
public final class Dispatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Dispatch.class);

    private static final int EXPIRED_MAX = 100;

    /** The delay before the first retry. It doubles with each further attempt. */
    private static final Duration PAUSE_MIN = Duration.ofMinutes(1);

    private static final int DOUBLINGS_MAX = 7;
    private static final int SETTLED_PER_ENTRY_MAX = 500;
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Gateway gateway;
    private final Map<MessageChannel, Sender> senders;
    private final Optional<URI> site;
    private final BiFunction<User, PersonalNotice, List<Letter.Link>> links;
    private final MessageCounts counts;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Threads.named("sender").factory());
    private final BlockingQueue<Attempt> attempts = new LinkedBlockingQueue<>();
    private final Map<MessageChannel, Set<String>> inFlight = new EnumMap<>(MessageChannel.class);
    private final Map<String, Instant> acceptedAt = new HashMap<>(); // last success, by webhook name
    private final Instant began;

    /**
     * @param site the base URL of the web pages
     * @param links creates the links for a notice
     */
    public Dispatch(
            Gateway gateway,
            Map<MessageChannel, Sender> senders,
            Optional<URI> site,
            BiFunction<User, PersonalNotice, List<Letter.Link>> links,
            MessageCounts counts) {
        this.gateway = gateway;
        this.senders = Map.copyOf(senders);
        this.site = site;
        this.links = links;
        this.counts = counts;
        this.began = gateway.now();
        senders.keySet().forEach(channel -> inFlight.put(channel, new HashSet<>()));
    }

    private record Attempt(QueuedMessage message, String address, Delivery delivery) {}

    Set<MessageChannel> channels() {
        return senders.keySet();
    }

    /** Stores the results of finished attempts, and starts the next attempts. */
    void advance() {
        settle();
        if (!senders.isEmpty()) {
            gateway.translations(); // the first call reads the language files, which must not stall the main loop
        }
        Instant now = gateway.now();
        List<Ready> due = read(state -> Stream.of(MessageChannel.values())
                .flatMap(channel -> works(channel) ? due(state, channel, now) : expired(state, channel, now))
                .toList());
        List<String> obsolete = new ArrayList<>();
        for (Ready ready : due) {
            if (ready.letter().isEmpty()) {
                obsolete.add(ready.message().id());
                counts.dropped(ready.message().channel(), 1);
            } else if (inFlight.get(ready.message().channel())
                    .add(ready.message().id())) {
                threads.execute(() -> send(ready.letter().get()));
            }
        }
        if (!obsolete.isEmpty()) {
            propose(new MessagingCommand.SettleMessages(List.of(), obsolete, List.of()));
        }
    }

    private boolean works(MessageChannel channel) {
        return senders.containsKey(channel) && !senders.get(channel).isAway();
    }

    /** Logs and counts messages that were not created because the webhook's queue is full. */
    void leftOut(String webhook, int messages) {
        LOG.warn("event=webhook-full name={} messages={}", webhook, messages);
        counts.dropped(MessageChannel.WEBHOOK, messages);
    }

    /** @param letter empty if the message is obsolete */
    private record Ready(QueuedMessage message, Optional<Letters.Addressed> letter) {}

    /** Returns the channel's messages to send now. Runs on the main loop while the courier's thread waits. */
    private Stream<Ready> due(SeatState state, MessageChannel channel, Instant now) {
        var letters = new Letters(state, gateway.translations(), site, links);
        Set<String> sending = inFlight.get(channel);
        int max = senders.get(channel).atOnceMax();
        return state.messages().due(channel, now, max + sending.size()).stream()
                .filter(message -> !sending.contains(message.id()))
                .limit(Math.max(0, max - sending.size()))
                .map(message -> new Ready(
                        message, message.usefulUntil().isAfter(now) ? letters.of(message) : Optional.empty()));
    }

    /** Finds the expired messages of a channel that is disabled or whose server is down. */
    private static Stream<Ready> expired(SeatState state, MessageChannel channel, Instant now) {
        return state.messages().due(channel, now, EXPIRED_MAX).stream()
                .filter(message -> !message.usefulUntil().isAfter(now))
                .map(message -> new Ready(message, Optional.empty()));
    }

    /** Waits until a sender finishes an attempt or {@code endNanos} is reached. Returns whether an attempt finished. */
    boolean awaitsAttempt(long endNanos) {
        try {
            Attempt attempt = attempts.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (attempt != null) {
                attempts.add(attempt);
            }
            return attempt != null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void send(Letters.Addressed addressed) {
        Delivery delivery;
        try {
            delivery = senders.get(addressed.message().channel()).send(addressed.letter(), addressed.target());
        } catch (RuntimeException e) {
            LOG.error("event=message-failed id={}", addressed.message().id(), e);
            delivery = new Delivery.Later("the node failed: " + e.getClass().getSimpleName(), PAUSE_MIN);
        }
        attempts.add(new Attempt(addressed.message(), addressed.target(), delivery));
    }

    private void settle() {
        List<Attempt> finished = new ArrayList<>();
        attempts.drainTo(finished, SETTLED_PER_ENTRY_MAX);
        if (finished.isEmpty()) {
            return;
        }
        List<String> sent = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        List<MessagingCommand.Postponed> postponed = new ArrayList<>();
        for (Attempt attempt : finished) {
            List<String> done = attempt.delivery() instanceof Delivery.Sent ? sent : dropped;
            retry(attempt)
                    .ifPresentOrElse(
                            postponed::add, () -> done.add(attempt.message().id()));
        }
        try {
            finished.forEach(this::markIfUnknown);
            propose(new MessagingCommand.SettleMessages(sent, dropped, postponed));
        } catch (RuntimeException e) {
            attempts.addAll(finished); // retry storing the results, not sending
            throw e;
        }
        finished.forEach(attempt -> {
            inFlight.get(attempt.message().channel()).remove(attempt.message().id());
            count(attempt, dropped);
        });
        finished.stream()
                .filter(attempt -> attempt.message().channel() == MessageChannel.WEBHOOK)
                .forEach(attempt -> disableIfDead(
                        attempt, dropped.contains(attempt.message().id())));
    }

    private void count(Attempt attempt, List<String> dropped) {
        if (attempt.delivery() instanceof Delivery.Later
                && dropped.contains(attempt.message().id())) {
            counts.dropped(attempt.message().channel(), 1);
        } else {
            counts.count(attempt.message().channel(), attempt.delivery());
        }
    }

    private void markIfUnknown(Attempt attempt) {
        if (attempt.delivery() instanceof Delivery.Never never && never.isUnknownAddress()) {
            propose(new SeatCommand.MarkAddress(attempt.message().notice().user(), attempt.address(), true));
        }
    }

    /** Schedules a retry. Returns empty if the message was sent, failed permanently, or would arrive too late. */
    private Optional<MessagingCommand.Postponed> retry(Attempt attempt) {
        QueuedMessage message = attempt.message();
        return switch (attempt.delivery()) {
            case Delivery.Sent sent -> Optional.empty();
            case Delivery.Never(String problem, boolean isUnknownAddress) -> {
                LOG.warn(
                        "event=message-refused id={} user={} problem={}",
                        message.id(),
                        message.notice().user(),
                        problem);
                yield Optional.empty();
            }
            case Delivery.Later(String problem, Duration pause) -> {
                // Don't back off if the server is down: the message must be ready as soon as the server recovers.
                Instant until = gateway.now().plus(works(message.channel()) ? pause(message, pause) : pause);
                if (until.isAfter(message.usefulUntil())) {
                    LOG.warn("event=message-too-late id={} problem={}", message.id(), problem);
                    yield Optional.empty();
                }
                yield Optional.of(new MessagingCommand.Postponed(message.id(), until, problem));
            }
        };
    }

    /** Returns an exponential backoff, capped so that another attempt is possible before the message expires. */
    private Duration pause(QueuedMessage message, Duration atLeast) {
        Duration growing = PAUSE_MIN.multipliedBy(1L << Math.min(message.attempts(), DOUBLINGS_MAX));
        Duration half = Duration.between(gateway.now(), message.usefulUntil()).dividedBy(2);
        return Stream.of(growing, half, QueuedMessage.PAUSE_MAX)
                .min(Comparator.naturalOrder())
                .filter(pause -> pause.compareTo(atLeast) > 0)
                .orElse(atLeast);
    }

    /** Disables a webhook that fails permanently, or that has accepted nothing during a message's entire lifetime. */
    private void disableIfDead(Attempt attempt, boolean isOver) {
        QueuedMessage message = attempt.message();
        switch (attempt.delivery()) {
            case Delivery.Sent sent -> acceptedAt.put(message.target(), gateway.now());
            case Delivery.Never never -> switchOff(message.target(), never.problem());
            case Delivery.Later(String problem, Duration pause) -> {
                Instant accepted = acceptedAt.getOrDefault(message.target(), began);
                if (isOver && accepted.isBefore(message.notice().time())) {
                    switchOff(message.target(), problem);
                }
            }
        }
    }

    private void switchOff(String webhook, String problem) {
        read(state -> state.messages().webhook(webhook)).filter(Webhook::isOn).ifPresent(on -> {
            LOG.warn("event=webhook-off name={} problem={}", webhook, problem);
            propose(new MessagingCommand.SetWebhook(on.offBecause(problem)));
        });
    }

    private void propose(SeatCommand command) {
        value(gateway.propose(Call.bySystem("", TIMEOUT), command, answer -> true)
                .join());
    }

    private <R> R read(Function<SeatState, R> query) {
        return value(gateway.read(Call.bySystem("", TIMEOUT), query).join());
    }

    static <R> R value(Result<R> result) {
        return switch (result) {
            case Result.Ok<R>(R value, Result.Basis basis) -> value;
            case Result.Failed<R>(var failure, Result.Basis basis) ->
                throw new IllegalStateException("no answer: " + failure);
        };
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
