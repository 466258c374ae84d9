package dlsms.feature.notices;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.PersonalNotices;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(NoticeFeed.class);

    private final Gateway gateway;
    private final PersonalNotices notices;
    private final ScheduledThreadPoolExecutor executor;
    private final AtomicBoolean isReadScheduled = new AtomicBoolean();
    private final AtomicInteger listenerCount = new AtomicInteger();

    // The listeners of each user. This field and those below are confined to the feed's thread.
    private final Map<UserId, Set<Subscription>> subscriptions = new HashMap<>();
    private final Set<Subscription> laggingSubscriptions = new LinkedHashSet<>();
    private final List<Subscription> catchUpGroup = new ArrayList<>();
    private boolean isCatchUpScheduled;

    /** The log index up to which notices have been delivered to all non-lagging listeners. */
    private long lastReadIndex;

    public NoticeFeed(Gateway gateway, PersonalNotices notices) {
        this.gateway = gateway;
        this.notices = notices;
        executor =
                new ScheduledThreadPoolExecutor(1, Threads.named("notice-feed").factory());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        gateway.machine().addStateListener(this::onStateChanged);
    }

    /** Receives a user's notices. Called on the feed's thread, so it must not block. */
    public interface Listener {

        /**
         * Returns whether the listener can take another notice. After returning false, the listener must call {@link
         * Subscription#resume} when it is ready again.
         */
        boolean isReady();

        /**
         * Called once, before any notice.
         *
         * @param id the position from which the client can resume after reconnecting
         */
        void onStart(NoticeId id, UserId user);

        void onNotice(PersonalNotice notice);
    }

    /** The subscription of one listener to one user's notices. */
    public final class Subscription implements AutoCloseable {

        private final UserId user;
        private final Listener listener;

        /** The position up to which all notices have been delivered. */
        private NoticeId lastDeliveredId;

        private volatile boolean isLagging;

        private Subscription(UserId user, Listener listener, NoticeId from) {
            this.user = user;
            this.listener = listener;
            this.lastDeliveredId = from;
        }

        /** Signals that the listener can take notices again. */
        public void resume() {
            if (isLagging) { // most listeners have missed nothing
                run(NoticeFeed.this::scheduleCatchUp);
            }
        }

        private boolean isNew(PersonalNotice notice) {
            return notice.id().compareTo(lastDeliveredId) > 0;
        }

        private void offer(PersonalNotice notice) {
            if (isLagging || !isNew(notice)) {
                return;
            }
            if (listener.isReady()) {
                deliver(notice);
            } else {
                lastDeliveredId = notice.id().before();
                markLagging();
            }
        }

        private void deliver(PersonalNotice notice) {
            listener.onNotice(notice);
            lastDeliveredId = notice.id();
        }

        private void markLagging() {
            isLagging = true;
            laggingSubscriptions.add(this);
            scheduleCatchUp();
        }

        /** @param userNotices this user's notices up to the log index {@code lastIndex} */
        private void catchUp(List<PersonalNotice> userNotices, long lastIndex) {
            for (PersonalNotice notice : userNotices) {
                if (isNew(notice)) {
                    if (!listener.isReady()) {
                        return;
                    }
                    deliver(notice);
                }
            }
            if (lastDeliveredId.index() <= lastIndex) {
                lastDeliveredId = NoticeId.after(lastIndex);
            }
            if (lastDeliveredId.index() > lastReadIndex) {
                isLagging = false;
                laggingSubscriptions.remove(this);
            }
        }

        @Override
        public void close() {
            run(() -> {
                isLagging = false;
                laggingSubscriptions.remove(this);
                Set<Subscription> userSubscriptions = subscriptions.getOrDefault(user, Set.of());
                if (userSubscriptions.remove(this)) {
                    listenerCount.decrementAndGet();
                }
                if (userSubscriptions.isEmpty()) {
                    subscriptions.remove(user);
                }
            });
        }
    }

    /**
     * Subscribes a listener to the caller's notices.
     *
     * @param after the id of the last notice that the caller has; empty to receive only new notices
     */
    public Subscription listen(Call call, String after, Listener listener) {
        Optional<NoticeId> resumeFrom = parsePosition(after);
        UserId user = gateway.read(call, _ -> call.actor().user()); // waits until this node is up to date
        return Blocking.await(executor.submit(() -> subscribe(user, listener, resumeFrom)));
    }

    /** Subscribes a listener to a user's notices after the last applied entry, without asking the leader. */
    public Subscription listenFromNow(UserId user, Listener listener) {
        return Blocking.await(executor.submit(() -> subscribe(user, listener, Optional.empty())));
    }

    private static Optional<NoticeId> parsePosition(String after) {
        Optional<NoticeId> resumeFrom = NoticeId.parse(after);
        if (resumeFrom.isEmpty() && !after.isEmpty()) {
            throw Inputs.badValue("after_id", "after_id (over HTTP Last-Event-ID) must be the id of a notification");
        }
        return resumeFrom;
    }

    private Subscription subscribe(UserId user, Listener listener, Optional<NoticeId> resumeFrom) {
        long appliedIndex = gateway.appliedIndex();
        if (subscriptions.isEmpty()) { // skip entries written while nobody was listening
            lastReadIndex = appliedIndex;
        }
        // Ignore a resume position beyond the applied index. The client must have got that position before the cluster
        // was restored from a backup.
        NoticeId now = NoticeId.after(appliedIndex);
        NoticeId from =
                resumeFrom.filter(position -> position.compareTo(now) < 0).orElse(now);
        var subscription = new Subscription(user, listener, from);
        listener.onStart(from, user);
        subscriptions.computeIfAbsent(user, key -> new LinkedHashSet<>()).add(subscription);
        listenerCount.incrementAndGet();
        if (from.index() <= lastReadIndex) {
            subscription.markLagging();
        }
        onStateChanged();
        return subscription;
    }

    /** Returns a new {@link NoticeList} that reads the same notices as this feed. */
    public NoticeList list() {
        return new NoticeList(gateway, notices);
    }

    /** Returns the number of listeners of all users. */
    public int listenerCount() {
        return listenerCount.get();
    }

    // Schedules a read on the feed's thread. Runs on the main loop, so it must stay cheap.
    private void onStateChanged() {
        if (listenerCount.get() > 0 && isReadScheduled.compareAndSet(false, true)) {
            runAfterInterval(this::readNewNotices);
        }
    }

    private void readNewNotices() {
        isReadScheduled.set(false); // reset first, so that later changes trigger another read
        long appliedIndex = gateway.appliedIndex();
        boolean hasMore = true;
        while (hasMore && lastReadIndex < appliedIndex) {
            PersonalNotices.Batch batch = notices.after(lastReadIndex);
            batch.notices().forEach(this::deliver);
            hasMore = batch.through() > lastReadIndex;
            lastReadIndex = Math.max(lastReadIndex, batch.through());
        }
    }

    private void deliver(PersonalNotice notice) {
        subscriptions.getOrDefault(notice.user(), Set.of()).forEach(each -> each.offer(notice));
    }

    private void scheduleCatchUp() {
        if (!isCatchUpScheduled) {
            isCatchUpScheduled = true;
            runAfterInterval(this::catchUp);
        }
    }

    /**
     * Reads the next batch of missed notices for a group of lagging listeners. Listeners that fall behind later wait
     * until this group has caught up, so a client that keeps reconnecting with a very old position cannot starve the
     * others.
     */
    private void catchUp() {
        catchUpGroup.removeIf(each -> !each.isLagging || !each.listener.isReady());
        if (catchUpGroup.isEmpty()) {
            laggingSubscriptions.stream()
                    .filter(each -> each.listener.isReady())
                    .forEach(catchUpGroup::add);
        }
        isCatchUpScheduled = false; // reset first, so that a failed read can be retried
        if (!catchUpGroup.isEmpty()) {
            long from = catchUpGroup.stream()
                            .mapToLong(each -> each.lastDeliveredId.index())
                            .min()
                            .orElseThrow()
                    - 1;
            PersonalNotices.Batch batch = notices.after(Math.max(0, from));
            Map<UserId, List<PersonalNotice>> byUser =
                    batch.notices().stream().collect(Collectors.groupingBy(PersonalNotice::user));
            catchUpGroup.forEach(each -> each.catchUp(byUser.getOrDefault(each.user, List.of()), batch.through()));
            isCatchUpScheduled = true;
            run(this::catchUp); // requeue, so that new notices go out between batches
        }
    }

    private void run(Runnable work) {
        schedule(0, work);
    }

    private void runAfterInterval(Runnable work) {
        schedule(BATCH_INTERVAL.toMillis(), work);
    }

    private void schedule(long millis, Runnable work) {
        try {
            executor.schedule(work, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=notice-feed-is-over");
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
