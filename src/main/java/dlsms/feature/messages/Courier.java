package dlsms.feature.messages;

import dlsms.core.seat.Announcement;
import dlsms.core.seat.MessageProgress;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.MessageQueue;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.Slot;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.service.Call;
import dlsms.service.Gateway;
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
 * Makes messages of what happens to people, on the leader. They wait in the replicated state until {@link Dispatch} has
 * sent them. So this never waits for a mail server, and a new leader goes on where the last one stopped. Has one
 * thread.
 */
public final class Courier implements AutoCloseable {

    /** While more messages wait, no new ones are made: what happens meanwhile stays in the outbox. */
    static final int WAITING_MAX = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(Courier.class);

    private static final long LOOK_EVERY_MILLIS = 500;
    private static final long PAUSE_MILLIS = 1; // a round lasts until the next look
    private static final int MESSAGES_PER_ENTRY_MAX = 500;

    /** The most batches of notices in one round. 20,000 reservations per second make two. */
    private static final int PARTS_MAX = 100;

    /** The position is stored at least this often, so that a new leader has little to read again. */
    private static final long ENTRIES_UNSTORED_MAX = 50_000;

    private static final Duration REMIND_EVERY = Duration.ofSeconds(15);
    private static final Duration OVERDUE = Duration.ofMinutes(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Gateway gateway;
    private final PersonalNotices notices;
    private final Set<MessageChannel> channels;
    private final Dispatch dispatch;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("courier").daemon().factory());

    // Only the thread touches what follows: how far it has looked beyond the stored progress.
    private NoticeId lookedTo = NoticeId.after(0);
    private Instant remindedTo = Instant.MIN;
    private Optional<Rest> rest = Optional.empty();

    /** Notices that were read but didn't fit into the last part. @param after the last notice of that part */
    private record Rest(NoticeId after, PersonalNotices.Batch batch) {}

    public Courier(Gateway gateway, PersonalNotices notices, Dispatch dispatch) {
        this.gateway = gateway;
        this.notices = notices;
        this.dispatch = dispatch;
        this.channels = dispatch.channels();
    }

    public void start() {
        if (!channels.isEmpty()) {
            thread.scheduleWithFixedDelay(this::round, LOOK_EVERY_MILLIS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void round() {
        long endNanos = System.nanoTime() + Duration.ofMillis(LOOK_EVERY_MILLIS).toNanos();
        look();
        // Senders get the next messages as soon as they have finished with the last ones.
        while (leads() && dispatch.awaitsAttempt(endNanos)) {
            attempt(dispatch::look);
        }
        LockSupport.parkNanos(endNanos - System.nanoTime()); // a follower has not waited yet
    }

    void look() {
        if (leads()) {
            attempt(this::makeAll);
            attempt(dispatch::look);
        }
    }

    private boolean leads() {
        return gateway.node().leads() && gateway.machine().level().compareTo(Level.TWO) >= 0;
    }

    /** If no new messages can be made, the others are sent nevertheless. */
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
            dispatch.look(); // sending begins before the whole backlog is read
            position = position();
        }
        // After a clock was set back, the last time lies in the future.
        if (Duration.between(remindedTo, gateway.now()).abs().compareTo(REMIND_EVERY) >= 0) {
            position().ifPresent(this::remind);
        }
    }

    /** @param applied the last entry that this node has applied */
    private record Position(MessageProgress progress, long applied) {}

    /** Absent if no messages are to be made now. */
    private Optional<Position> position() {
        boolean catchesUp = catchesUp();
        long applied = gateway.appliedIndex();
        // A leader that was paused may have been replaced, so a majority confirms this read.
        MessageQueue.Fill fill = read(state -> state.messages().fill());
        if (fill.progress().isEmpty() && !catchesUp) {
            // Nobody wants to hear of what happened before messages were switched on.
            propose(Optional.empty(), new MessageProgress(NoticeId.after(applied), gateway.now()));
        }
        return fill.progress().filter(any -> fill.forPeople() < WAITING_MAX).map(known -> new Position(known, applied));
    }

    /** Whether old reservations still have to end, as after a restore. Their owners may have come long ago. */
    private boolean catchesUp() {
        Instant longAgo = gateway.now().minus(OVERDUE);
        return gateway.machine().nextDue().filter(longAgo::isAfter).isPresent();
    }

    /** Makes messages of one part of what has happened. Returns whether there is more. */
    private boolean make(Position position) {
        MessageProgress stored = position.progress();
        NoticeId from = later(stored.readTo(), lookedTo, position.applied());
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
            // Another leader may have been faster. What is stored counts.
            lookedTo = NoticeId.after(0);
        } else {
            lookedTo = to;
        }
        return to.index() <= position.applied();
    }

    private PersonalNotices.Batch noticesFrom(NoticeId from) {
        PersonalNotices.Batch batch =
                notices.forMessages(from.index() - 1, gateway.machine().roles()::hearsOfOwn);
        if (batch.missed() > 0) {
            LOG.warn("event=messages-missed after={} entries={}", from.index() - 1, batch.missed());
        }
        return batch;
    }

    /** @param leftOut the number of messages for each webhook whose queue is full */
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
        return made.messages();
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

    /** Thousands of reservations may begin at the same time, so the reminders are made in parts. */
    private void remind(Position position) {
        Slot time = reminding(position.progress().remindedTo());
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

    /** What this thread has looked at as leader counts, unless the cluster was restored meanwhile. */
    private static NoticeId later(NoticeId stored, NoticeId looked, long applied) {
        return looked.compareTo(stored) > 0 && looked.index() <= applied + 1 ? looked : stored;
    }

    /** After a long time without a leader, nobody is reminded of what is over. */
    private Slot reminding(Instant stored) {
        Instant now = gateway.now();
        Instant earliest = now.minus(Reminders.BEFORE);
        Instant from = Stream.of(stored, remindedTo, earliest)
                .filter(moment -> !moment.isAfter(now)) // else the clock was set back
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
