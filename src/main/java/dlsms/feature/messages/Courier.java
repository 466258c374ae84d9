package dlsms.feature.messages;

import dlsms.core.seat.Announcement;
import dlsms.core.seat.MessageProgress;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.MessageQueue;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.Slot;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.threads.Threads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns notices into messages, on the leader. The messages are queued in the replicated state until {@link Dispatch}
 * has sent them, so this class never waits for a mail server, and a new leader continues where the previous one
 * stopped. Runs on its own thread.
 */
public final class Courier implements AutoCloseable {

    /** The queue size at which no new messages are created. Further events stay in the outbox until there is room. */
    static final int WAITING_MAX = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(Courier.class);

    private static final long ROUND_MILLIS = 500;
    private static final long PAUSE_MILLIS = 1; // short, because each round already lasts ROUND_MILLIS
    private static final int MESSAGES_PER_ENTRY_MAX = 500;

    /** The maximum number of notice batches per round. At 20,000 reservations per second, a round has two. */
    private static final int PARTS_MAX = 100;

    /** The read position is stored after at most this many entries, so that a new leader has little to reread. */
    private static final long ENTRIES_UNSTORED_MAX = 50_000;

    private static final Duration REMIND_EVERY = Duration.ofSeconds(15);
    private static final Duration OVERDUE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Gateway gateway;
    private final GuestMessageLimit guestLimit = new GuestMessageLimit();
    private final PersonalNotices notices;
    private final Set<MessageChannel> channels;
    private final Dispatch dispatch;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Threads.named("courier").factory());

    // The in-memory read position, ahead of the stored one. This field and those below are confined to the courier's
    // thread.
    private NoticeId scannedTo = NoticeId.after(0);
    private Instant remindedTo = Instant.MIN;
    private Optional<Rest> rest = Optional.empty();

    /**
     * Notices that were read but did not fit into the previous batch.
     *
     * @param after the last notice of that batch
     */
    private record Rest(NoticeId after, PersonalNotices.Batch batch) {}

    public Courier(Gateway gateway, PersonalNotices notices, Dispatch dispatch) {
        this.gateway = gateway;
        this.notices = notices;
        this.dispatch = dispatch;
        this.channels = dispatch.channels();
    }

    public void start() {
        if (!channels.isEmpty()) {
            thread.scheduleWithFixedDelay(this::round, ROUND_MILLIS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void round() {
        long endNanos = System.nanoTime() + Duration.ofMillis(ROUND_MILLIS).toNanos();
        createAndSend();
        // Give the senders more messages as soon as they finish, until the round is over.
        while (leads() && dispatch.awaitsAttempt(endNanos)) {
            attempt(dispatch::advance);
        }
        LockSupport.parkNanos(endNanos - System.nanoTime()); // a follower skips the loop above
    }

    void createAndSend() {
        if (leads()) {
            attempt(this::makeAll);
            attempt(dispatch::advance);
        }
    }

    private boolean leads() {
        return gateway.node().leads() && gateway.has(Behaviour.MESSAGES);
    }

    /** Runs one step and logs any failure, so that queued messages are sent even if creating new ones fails. */
    private void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
                LOG.warn("event=messages-failed", e);
            }
        }
    }

    private void makeAll() {
        Optional<Position> position = position();
        for (int part = 0; part < PARTS_MAX && position.filter(this::make).isPresent(); part++) {
            dispatch.advance(); // start sending before the whole backlog is read
            position = position();
        }
        // Use the absolute difference, because remindedTo is in the future if the clock was set back.
        if (Duration.between(remindedTo, gateway.now()).abs().compareTo(REMIND_EVERY) >= 0) {
            position().ifPresent(this::remind);
        }
    }

    /** @param applied the index of the last entry that this node has applied */
    private record Position(MessageProgress progress, long applied) {}

    /** Returns the position from which to create messages, or empty if none should be created now. */
    private Optional<Position> position() {
        boolean isCatchingUp = isCatchingUp();
        long applied = gateway.appliedIndex();
        // A stalled leader may have been replaced, so this read is confirmed by a majority.
        MessageQueue.Fill fill = read(state -> state.messages().fill());
        if (fill.progress().isEmpty() && !isCatchingUp) {
            // Start at the current entry: events from before messages were enabled are not sent.
            propose(Optional.empty(), new MessageProgress(NoticeId.after(applied), gateway.now()));
        }
        return fill.forPeople() < WAITING_MAX
                ? fill.progress().map(known -> new Position(known, applied))
                : Optional.empty();
    }

    /**
     * Returns whether long-overdue reservations are still being expired, as after a restore. The resulting no-shows may
     * be spurious.
     */
    private boolean isCatchingUp() {
        Instant longAgo = gateway.now().minus(OVERDUE);
        return gateway.machine().nextDue().filter(longAgo::isAfter).isPresent();
    }

    /** Creates the messages for one batch of notices. Returns whether more notices remain. */
    private boolean make(Position position) {
        MessageProgress stored = position.progress();
        NoticeId from = later(stored.readTo(), scannedTo, position.applied());
        PersonalNotices.Batch batch =
                rest.filter(left -> left.after().equals(from)).map(Rest::batch).orElseGet(() -> noticesFrom(from));
        List<PersonalNotice> next = batch.notices().stream()
                .filter(notice -> notice.id().compareTo(from) > 0)
                .limit(MESSAGES_PER_ENTRY_MAX)
                .toList();
        boolean isWhole = next.size() < MESSAGES_PER_ENTRY_MAX;
        NoticeId to = isWhole
                ? NoticeId.after(Math.max(batch.through(), from.index() - 1))
                : next.getLast().id();
        rest = isWhole ? Optional.empty() : Optional.of(new Rest(to, batch));
        List<QueuedMessage> messages =
                messages(next, (maker, notice) -> maker.of(notice, notice.id().toString()));
        List<Announcement.Part> affected = affected(next);
        if (!messages.isEmpty()
                || !affected.isEmpty()
                || to.index() - stored.readTo().index() > ENTRIES_UNSTORED_MAX) {
            var progress = new MessageProgress(to, stored.remindedTo());
            propose(new MessagingCommand.QueueMessages(
                    Optional.of(stored.readTo()), Optional.of(progress), messages, affected));
            // Continue from the stored position, because another leader may have advanced it first.
            scannedTo = NoticeId.after(0);
        } else {
            scannedTo = to;
        }
        return to.index() <= position.applied();
    }

    private PersonalNotices.Batch noticesFrom(NoticeId from) {
        boolean ofAllUsers = channels.contains(MessageChannel.WEBHOOK)
                && read(state -> state.messages().webhooks()).stream()
                        .anyMatch(each -> each.isOn() && each.ownActions());
        PersonalNotices.Batch batch = notices.forMessages(
                from.index() - 1, ofAllUsers ? user -> true : gateway.machine().roles()::hearsOfOwn);
        if (batch.missed() > 0) {
            LOG.warn("event=messages-missed after={} entries={}", from.index() - 1, batch.missed());
        }
        return batch;
    }

    /** @param leftOut the number of skipped messages for each webhook whose queue is full */
    private record Made(List<QueuedMessage> messages, Map<String, Integer> leftOut) {}

    private <T> List<QueuedMessage> messages(List<T> sources, BiFunction<MessageMaker, T, Stream<QueuedMessage>> make) {
        if (sources.isEmpty()) {
            return List.of();
        }
        Made made = read(state -> {
            var maker = new MessageMaker(state, channels);
            return new Made(
                    sources.stream().flatMap(each -> make.apply(maker, each)).toList(), maker.leftOut());
        });
        made.leftOut().forEach(dispatch::leftOut);
        return made.messages().stream().filter(guestLimit::admits).toList();
    }

    private static List<Announcement.Part> affected(List<PersonalNotice> next) {
        SortedMap<Long, List<PersonalNotice>> byEntry = next.stream()
                .filter(notice -> notice.kind().isChangeByStaff())
                .collect(Collectors.groupingBy(notice -> notice.id().index(), TreeMap::new, Collectors.toList()));
        return byEntry.values().stream()
                .map(ofEntry -> new Announcement.Part(
                        ofEntry.getFirst().id().index(),
                        ofEntry.getFirst().time(),
                        ofEntry.getFirst().reason(),
                        ofEntry.stream().map(PersonalNotice::user).toList()))
                .toList();
    }

    /** Queues the due reminders in batches, because thousands of reservations may start at the same time. */
    private void remind(Position position) {
        Slot time = reminderPeriod(position.progress().remindedTo());
        if (time.length().compareTo(REMIND_EVERY) < 0) {
            return;
        }
        NoticeId readTo = position.progress().readTo();
        List<Reminders.Reminder> due =
                Reminders.due(read(SeatState::timetable), time, readTo).toList();
        boolean isAny = false;
        for (int at = 0; at < due.size(); at += MESSAGES_PER_ENTRY_MAX) {
            List<Reminders.Reminder> part = due.subList(at, Math.min(at + MESSAGES_PER_ENTRY_MAX, due.size()));
            List<QueuedMessage> messages = messages(part, (maker, each) -> maker.of(each.notice(), each.id()));
            if (!messages.isEmpty()) {
                propose(new MessagingCommand.QueueMessages(messages));
                isAny = true;
            }
        }
        if (isAny) {
            propose(Optional.of(readTo), new MessageProgress(readTo, time.end()));
        }
        remindedTo = time.end();
    }

    /**
     * Returns the later of the stored and the local read position. A local position from before a restore is ignored.
     */
    private static NoticeId later(NoticeId stored, NoticeId scanned, long applied) {
        return scanned.compareTo(stored) > 0 && scanned.index() <= applied + 1 ? scanned : stored;
    }

    /**
     * Returns the period whose reminders are due. The period is capped to avoid sending stale reminders after a long
     * outage.
     */
    private Slot reminderPeriod(Instant stored) {
        Instant now = gateway.now();
        Instant earliest = now.minus(Reminders.BEFORE);
        Instant from = Stream.of(stored, remindedTo, earliest)
                .filter(moment -> !moment.isAfter(now)) // ignore times from before a clock reset
                .max(Instant::compareTo)
                .orElse(now);
        return new Slot(from, now);
    }

    private void propose(Optional<NoticeId> after, MessageProgress progress) {
        propose(new MessagingCommand.QueueMessages(after, Optional.of(progress), List.of(), List.of()));
    }

    private void propose(SeatCommand command) {
        Dispatch.value(gateway.propose(Call.bySystem("", TIMEOUT), command, answer -> true)
                .join());
    }

    private <R> R read(Function<SeatState, R> query) {
        return Dispatch.value(gateway.read(Call.bySystem("", TIMEOUT), query).join());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        dispatch.close();
    }
}
