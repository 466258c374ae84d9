package dlsms.feature.notices;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams new notices to their users. The outbox is read only while there are listeners. All nodes have the same
 * outbox, so a client that reconnects to any node receives the notices that it missed. All work runs on the feed's own
 * thread. Thread-safe.
 */
public final class NoticeFeed implements AutoCloseable {

    /** The batching interval for reading new notices and for catching up reconnected listeners. */
    private static final Duration PACE = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(NoticeFeed.class);

    private final Gateway gateway;
    private final PersonalNotices notices;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicBoolean awake = new AtomicBoolean();
    private final AtomicInteger listeners = new AtomicInteger();

    // The listeners of each user. This field and those below are confined to the feed's thread.
    private final Map<UserId, Set<Listening>> listening = new HashMap<>();
    private final Set<Listening> behind = new LinkedHashSet<>();
    private final List<Listening> catchingUp = new ArrayList<>();
    private boolean isCatchUpPlanned;

    /** The log index up to which notices have been delivered to all non-lagging listeners. */
    private long readTo;

    public NoticeFeed(Gateway gateway, PersonalNotices notices) {
        this.gateway = gateway;
        this.notices = notices;
        thread = new ScheduledThreadPoolExecutor(1, Threads.named("notice-feed").factory());
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        gateway.machine().whenChanged(this::changed);
    }

    /** Receives a user's notices. Called on the feed's thread, so it must not block. */
    public interface Listener {

        /**
         * Returns whether the listener can take another notice. If not, it calls {@link Listening#ready} once it can.
         */
        boolean isReady();

        /**
         * Called once, before any notice.
         *
         * @param id the position from which the client can resume after reconnecting
         */
        void begins(NoticeId id, UserId user);

        void tell(PersonalNotice notice);
    }

    /** The subscription of one listener to one user's notices. */
    public final class Listening implements AutoCloseable {

        private final UserId user;
        private final Listener listener;

        /** The position up to which all notices have been delivered. */
        private NoticeId deliveredTo;

        private volatile boolean isBehind;

        private Listening(UserId user, Listener listener, NoticeId from) {
            this.user = user;
            this.listener = listener;
            this.deliveredTo = from;
        }

        /** Signals that the listener can take notices again. */
        public void ready() {
            if (isBehind) { // most listeners have missed nothing
                run(NoticeFeed.this::planCatchUp);
            }
        }

        private boolean isNew(PersonalNotice notice) {
            return notice.id().compareTo(deliveredTo) > 0;
        }

        private void offer(PersonalNotice notice) {
            if (isBehind || !isNew(notice)) {
                return;
            }
            if (listener.isReady()) {
                tell(notice);
            } else {
                deliveredTo = notice.id().before();
                fallBehind();
            }
        }

        private void tell(PersonalNotice notice) {
            listener.tell(notice);
            deliveredTo = notice.id();
        }

        private void fallBehind() {
            isBehind = true;
            behind.add(this);
            planCatchUp();
        }

        /** @param own this user's notices up to the log index {@code through} */
        private void catchUp(List<PersonalNotice> own, long through) {
            for (PersonalNotice notice : own) {
                if (isNew(notice)) {
                    if (!listener.isReady()) {
                        return;
                    }
                    tell(notice);
                }
            }
            if (deliveredTo.index() <= through) {
                deliveredTo = NoticeId.after(through);
            }
            if (deliveredTo.index() > readTo) {
                isBehind = false;
                behind.remove(this);
            }
        }

        @Override
        public void close() {
            run(() -> {
                isBehind = false;
                behind.remove(this);
                Set<Listening> others = listening.getOrDefault(user, Set.of());
                if (others.remove(this)) {
                    listeners.decrementAndGet();
                }
                if (others.isEmpty()) {
                    listening.remove(user);
                }
            });
        }
    }

    /**
     * Subscribes a listener to the caller's notices.
     *
     * @param after the id of the last notice that the caller has; empty to receive only new notices
     */
    public CompletableFuture<Result<Listening>> listen(Call call, String after, Listener listener) {
        return known(after)
                .then(known -> gateway.read(call, state -> call.actor().user())
                        .thenCompose(result -> result.then(user -> CompletableFuture.supplyAsync(
                                () -> new Result.Ok<>(begin(user, listener, known), result.basis()), thread))));
    }

    /** Subscribes a listener to a user's notices after the last applied entry, without asking the leader. */
    public CompletableFuture<Listening> listenFromNow(UserId user, Listener listener) {
        return CompletableFuture.supplyAsync(() -> begin(user, listener, Optional.empty()), thread);
    }

    private static Result<Optional<NoticeId>> known(String after) {
        Optional<NoticeId> known = NoticeId.parse(after);
        return known.isPresent() || after.isEmpty()
                ? Result.ok(known)
                : Result.failed(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE,
                        "after_id",
                        "after_id (over HTTP Last-Event-ID) must be the id of a notification"));
    }

    private Listening begin(UserId user, Listener listener, Optional<NoticeId> known) {
        long applied = gateway.appliedIndex();
        if (listening.isEmpty()) { // skip entries written while nobody was listening
            readTo = applied;
        }
        // A position beyond the applied index must predate a restore, so ignore it.
        NoticeId now = NoticeId.after(applied);
        NoticeId from = known.filter(position -> position.compareTo(now) < 0).orElse(now);
        var begun = new Listening(user, listener, from);
        listener.begins(from, user);
        listening.computeIfAbsent(user, key -> new LinkedHashSet<>()).add(begun);
        listeners.incrementAndGet();
        if (from.index() <= readTo) {
            begun.fallBehind();
        }
        changed();
        return begun;
    }

    /** Returns a list of recent notices from the same source as this feed. */
    public NoticeList list() {
        return new NoticeList(gateway, notices);
    }

    /** Returns the number of listeners of all users. */
    public int listeners() {
        return listeners.get();
    }

    // Schedules a read on the feed's thread. Runs on the main loop, so it must stay cheap.
    private void changed() {
        if (listeners.get() > 0 && awake.compareAndSet(false, true)) {
            soon(this::readNew);
        }
    }

    private void readNew() {
        awake.set(false); // reset first, so that later changes trigger another read
        long applied = gateway.appliedIndex();
        boolean more = true;
        while (more && readTo < applied) {
            PersonalNotices.Batch batch = notices.after(readTo);
            batch.notices().forEach(this::tell);
            more = batch.through() > readTo;
            readTo = Math.max(readTo, batch.through());
        }
    }

    private void tell(PersonalNotice notice) {
        listening.getOrDefault(notice.user(), Set.of()).forEach(each -> each.offer(notice));
    }

    private void planCatchUp() {
        if (!isCatchUpPlanned) {
            isCatchUpPlanned = true;
            soon(this::catchUp);
        }
    }

    /**
     * Reads the next batch of missed notices for a group of lagging listeners. Listeners that fall behind later wait
     * until this group has caught up, so a client that keeps reconnecting with a very old position cannot starve the
     * others.
     */
    private void catchUp() {
        catchingUp.removeIf(each -> !each.isBehind || !each.listener.isReady());
        if (catchingUp.isEmpty()) {
            behind.stream().filter(each -> each.listener.isReady()).forEach(catchingUp::add);
        }
        isCatchUpPlanned = false; // reset first, so that a failed read can be retried
        if (!catchingUp.isEmpty()) {
            long from = catchingUp.stream()
                            .mapToLong(each -> each.deliveredTo.index())
                            .min()
                            .orElseThrow()
                    - 1;
            PersonalNotices.Batch batch = notices.after(Math.max(0, from));
            Map<UserId, List<PersonalNotice>> byUser =
                    batch.notices().stream().collect(Collectors.groupingBy(PersonalNotice::user));
            catchingUp.forEach(each -> each.catchUp(byUser.getOrDefault(each.user, List.of()), batch.through()));
            isCatchUpPlanned = true;
            run(this::catchUp); // requeue, so that new notices go out between batches
        }
    }

    private void run(Runnable work) {
        in(0, work);
    }

    private void soon(Runnable work) {
        in(PACE.toMillis(), work);
    }

    private void in(long millis, Runnable work) {
        try {
            thread.schedule(work, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=notice-feed-is-over");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
