package dlsms.feature.seats;

import dlsms.core.model.Seat;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the watchers of a branch when its seats change. Changes in quick succession are coalesced, so that even a
 * rush causes at most one update per {@link #UPDATE_INTERVAL_MIN}. All watchers of a branch get the same object, so it
 * is encoded only once. All work runs on the feed's own thread. Thread-safe.
 *
 * <p>An update holds the current state of each changed seat, never a delta. So a watcher can resume on any node with
 * only the index of its last update.
 *
 * <p>A change of opening hours or other settings is announced to all watchers, so that no page has to poll for it.
 *
 * <p>Each update costs a write per watcher. So crowds get fewer updates, which leaves time for reservations.
 */
public final class SeatFeed implements AutoCloseable {

    /** The minimum interval between updates. The first change is sent immediately; later changes are coalesced. */
    static final Duration UPDATE_INTERVAL_MIN = Duration.ofMillis(100);

    /**
     * Each watcher lengthens the update interval by a millisecond, because every update must be written to each
     * watcher. Watchers beyond this number don't lengthen it further.
     */
    private static final int DELAYING_WATCHERS_MAX = 400;

    /**
     * For every full multiple of this many seats in an update, the next update is delayed by an extra millisecond per
     * watcher. For example, 40 seats and 100 watchers add 200 ms. The delay is acceptable, because nobody can follow
     * individual seats when so many change.
     */
    private static final int SEATS_PER_DELAY_STEP = 20;

    private static final Duration UPDATE_INTERVAL_MAX = Duration.ofSeconds(1);

    /**
     * The target size of a group of watchers. Under peak load, groups are updated in turn, so that sending updates does
     * not delay reservations.
     */
    static final int GROUP_WATCHERS_MAX = 500;

    private static final int GROUPS_MAX = 3;

    /** A new subscription triggers an immediate update only if there are at most this many watchers. */
    private static final int IMMEDIATE_UPDATE_WATCHERS_MAX = 20;

    /**
     * The update interval when there are no watchers. Changes are still tracked, so that a watcher that reconnects from
     * another node can get the changes that it missed.
     */
    private static final Duration IDLE_UPDATE_INTERVAL = Duration.ofSeconds(2);

    /** The number of seat changes kept for watchers that reconnect. A watcher that missed more gets all seats again. */
    static final int RETAINED_CHANGES_MAX = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(SeatFeed.class);

    private final Gateway gateway;
    private final ScheduledThreadPoolExecutor executor;
    private final AtomicBoolean isReadScheduled = new AtomicBoolean();
    private final AtomicInteger watcherCount = new AtomicInteger();
    private final AtomicLong lastReadNanos = new AtomicLong(System.nanoTime());

    /** The number of watchers that the last update was sent to. */
    private volatile int lastRecipientCount;

    /** The number of seats in the last update. */
    private volatile int lastSeatCount;

    // The watches of each branch. This field and those below are confined to the feed's thread.
    private final Map<String, Set<Watch>> watchesByBranch = new HashMap<>();
    private final ArrayDeque<RetainedChange> history = new ArrayDeque<>();
    private final ArrayDeque<PendingWatch> pendingWatches = new ArrayDeque<>();
    private int historySeatCount;
    private Optional<StateCopy> lastStateCopy = Optional.empty();
    private long historyStartIndex;
    private long updateCount;
    private long nextWatchNumber;

    /** The branches with watchers who had to skip the last update. */
    private final Set<String> deferredBranches = new HashSet<>();

    private final Map<CatchUpKey, Change> catchUpCache = new HashMap<>();

    public SeatFeed(Gateway gateway) {
        this.gateway = gateway;
        executor = new ScheduledThreadPoolExecutor(1, Threads.named("seat-feed").factory());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        gateway.machine().addStateListener(this::onStateChanged);
        onStateChanged(); // take a baseline, so that watchers from other nodes can resume
    }

    /**
     * An update with the changed seats of one branch.
     *
     * @param index the last log entry that the update reflects
     * @param settingsVersion changes with the opening hours, booking rules or details of any place
     * @param complete whether the update contains all seats of the branch
     */
    public record Change(long index, long settingsVersion, boolean complete, List<Seats.SeatView> seats) {}

    /** Receives seat updates. Called on the feed's thread, so it must not block. */
    public interface Watcher {

        /**
         * Returns whether the watcher can take another update. After returning false, the watcher must call {@link
         * Watch#resume} when it is ready again.
         */
        boolean isReady();

        void onChange(Change change);
    }

    private record StateCopy(Timetable seats, Calendars calendars, long index, long settingsVersion) {}

    private record RetainedChange(long index, List<SeatId> seats) {}

    /**
     * The cache key of a catch-up update. After a node fails, many watchers request the same update.
     *
     * @param after the watcher's last index; 0 for all seats
     */
    private record CatchUpKey(String branch, long after) {}

    /** The subscription of one watcher to one branch. */
    public final class Watch implements AutoCloseable {

        private final long number = nextWatchNumber++;
        private final String branch;
        private final Watcher watcher;
        private long sentIndex;
        private long sentSettingsVersion;
        private volatile boolean isLagging;

        private Watch(String branch, Watcher watcher, long sentTo) {
            this.branch = branch;
            this.watcher = watcher;
            this.sentIndex = sentTo;
        }

        /** Signals that the watcher can take updates again, so that it is sent what it missed. */
        public void resume() {
            if (isLagging) { // most watchers have missed nothing
                run(this::catchUp);
            }
        }

        @Override
        public void close() {
            run(() -> {
                Set<Watch> branchWatches = watchesOf(branch);
                if (branchWatches.remove(this)) {
                    watcherCount.decrementAndGet();
                }
                if (branchWatches.isEmpty()) {
                    watchesByBranch.remove(branch);
                }
            });
        }

        private void catchUp() {
            if (isLagging && watcher.isReady()) {
                deliver(changesSince(branch, sentIndex));
            }
        }

        /** Sends the first update, even if it is empty, because it tells the watcher that the watch has begun. */
        private void sendFirstUpdate(Change missedChanges) {
            sentIndex = missedChanges.index();
            sentSettingsVersion = missedChanges.settingsVersion();
            watcher.onChange(missedChanges);
        }

        private void offer(Change change) {
            if (watcher.isReady()) {
                deliver(isLagging ? changesSince(branch, sentIndex) : change);
            } else {
                isLagging = true; // it catches up when it is ready
                catchUp(); // in case it became ready just now
            }
        }

        private void skip() {
            isLagging = true;
        }

        private void deliver(Change change) {
            sentIndex = change.index();
            isLagging = false;
            if (change.complete() || !change.seats().isEmpty() || change.settingsVersion() != sentSettingsVersion) {
                sentSettingsVersion = change.settingsVersion();
                watcher.onChange(change);
            }
        }
    }

    /**
     * Subscribes a watcher to a branch, and waits until it has got the first update. That update has the changes since
     * {@code after} if this node still has them, and otherwise all seats.
     *
     * @param branch the branch's stored name
     * @param minIndex an applied log entry that the first update must reflect
     * @param after the index of the last update that the watcher received; 0 for none
     */
    public Watch watch(String branch, long minIndex, long after, Watcher watcher) {
        var registration = new FutureTask<>(() -> registerWatch(branch, after, watcher));
        executor.execute(() -> startWhenCaughtUp(minIndex, registration));
        return Blocking.await(registration);
    }

    /** A new watcher that waits until the feed has reached a log index. */
    private record PendingWatch(long index, Runnable begin) {}

    // Runs `begin` once the feed has reached minIndex. If there are many watchers, the new watcher waits for the next
    // regular update instead of triggering one. Otherwise, when many users connect at once, each would trigger an
    // update for all watchers, and the full seat list would be built separately for each.
    private void startWhenCaughtUp(long minIndex, Runnable begin) {
        if (hasReached(minIndex)) {
            begin.run();
            return;
        }
        pendingWatches.add(new PendingWatch(minIndex, begin));
        if (watcherCount.get() + pendingWatches.size() > IMMEDIATE_UPDATE_WATCHERS_MAX) {
            onStateChanged();
        } else {
            readState();
        }
    }

    private boolean hasReached(long index) {
        return lastStateCopy.isPresent() && lastStateCopy.get().index() >= index;
    }

    private void update(StateCopy current) {
        publishChanges(current);
        while (!pendingWatches.isEmpty() && hasReached(pendingWatches.peek().index())) {
            pendingWatches.remove().begin().run();
        }
    }

    private Watch registerWatch(String branch, long after, Watcher watcher) {
        var watch = new Watch(branch, watcher, after);
        watchesByBranch.computeIfAbsent(branch, name -> new LinkedHashSet<>()).add(watch);
        watcherCount.incrementAndGet();
        watch.sendFirstUpdate(changesSince(branch, after));
        return watch;
    }

    /** Returns the number of watchers of all branches. */
    public int watcherCount() {
        return watcherCount.get();
    }

    // Schedules a read on the feed's thread. Runs on the main loop, so it must stay cheap.
    private void onStateChanged() {
        if (isReadScheduled.compareAndSet(false, true)) {
            try {
                long sinceRead = System.nanoTime() - lastReadNanos.get();
                executor.schedule(
                        this::readChanges, updateIntervalMillis() * 1_000_000 - sinceRead, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("event=seat-feed-is-over");
            }
        }
    }

    // Returns the update interval. It grows with the number of watchers, because faster updates would only queue up.
    private long updateIntervalMillis() {
        return watcherCount.get() == 0
                ? IDLE_UPDATE_INTERVAL.toMillis()
                : updateIntervalMillis(lastRecipientCount, lastSeatCount);
    }

    static long updateIntervalMillis(int recipientCount, int seats) {
        long delay = Math.min(recipientCount, DELAYING_WATCHERS_MAX) * (1L + seats / SEATS_PER_DELAY_STEP);
        return Math.min(UPDATE_INTERVAL_MIN.toMillis() + delay, UPDATE_INTERVAL_MAX.toMillis());
    }

    private Set<Watch> watchesOf(String branch) {
        return watchesByBranch.getOrDefault(branch, new LinkedHashSet<>());
    }

    private void readChanges() {
        // The last update may have lengthened the interval after this read was scheduled.
        long earlyNanos = updateIntervalMillis(lastRecipientCount, lastSeatCount) * 1_000_000
                - (System.nanoTime() - lastReadNanos.get());
        if (earlyNanos > 0) {
            executor.schedule(this::readChanges, earlyNanos, TimeUnit.NANOSECONDS);
            return;
        }
        lastReadNanos.set(System.nanoTime());
        isReadScheduled.set(false); // reset first, so that later changes trigger another read
        readState();
    }

    // Reads on another thread, because watchers need the feed's thread meanwhile. Copies may arrive out of order.
    private void readState() {
        Blocking.start(() -> {
            try {
                Call call =
                        Call.bySystem("", UPDATE_INTERVAL_MIN.multipliedBy(10)).withLocalRead(0);
                StateCopy stateCopy = gateway.read(
                        call,
                        state -> new StateCopy(
                                state.timetable(),
                                state.calendars(),
                                gateway.appliedIndex(),
                                gateway.machine().settingsVersion()));
                run(() -> update(stateCopy));
            } catch (FailureException _) {
                onStateChanged(); // retry: the next read sees all changes
            }
        });
    }

    /** Records the changes since the previous read of the state, and sends them to the watchers. */
    private void publishChanges(StateCopy current) {
        if (lastStateCopy.isEmpty()) {
            lastStateCopy = Optional.of(current);
            historyStartIndex = current.index();
            return;
        }
        Map<String, List<SeatSchedule>> byBranch = new HashMap<>();
        deferredBranches.forEach(branch -> byBranch.put(branch, new ArrayList<>()));
        deferredBranches.clear();
        if (current.index() > lastStateCopy.get().index()) {
            StateCopy previous = lastStateCopy.get();
            List<SeatSchedule> changedSeats = current.seats().changedSince(previous.seats());
            lastStateCopy = Optional.of(current);
            catchUpCache.clear();
            if (current.settingsVersion() != previous.settingsVersion()) {
                watchesByBranch.keySet().forEach(branch -> byBranch.put(branch, new ArrayList<>()));
            }
            // Record every changed seat, even one that looks the same to watchers as in the previous read. The seat may
            // have changed and changed back, and a watcher that reconnects from another node may have seen the
            // intermediate state.
            addToHistory(current.index(), changedSeats);
            filterVisibleChanges(changedSeats, previous)
                    .forEach(seat -> byBranch.computeIfAbsent(seat.seat().branch(), name -> new ArrayList<>())
                            .add(seat));
        }
        updateCount += 1;
        lastRecipientCount = byBranch.keySet().stream()
                .mapToInt(branch -> watchesOf(branch).size())
                .sum();
        lastSeatCount = byBranch.values().stream().mapToInt(List::size).sum();
        StateCopy latest = lastStateCopy.orElseThrow();
        byBranch.forEach((branch, seats) ->
                send(branch, new Change(latest.index(), latest.settingsVersion(), false, views(seats))));
    }

    private void send(String branch, Change change) {
        int groupCount = change.seats().size() < SEATS_PER_DELAY_STEP
                ? 1
                : Math.min(Math.ceilDiv(watchesOf(branch).size(), GROUP_WATCHERS_MAX), GROUPS_MAX);
        for (Watch watch : watchesOf(branch)) {
            if ((watch.number + updateCount) % groupCount == 0) {
                watch.offer(change);
            } else {
                watch.skip();
            }
        }
        if (groupCount > 1) {
            deferredBranches.add(branch);
            onStateChanged(); // the other groups need an update even if nothing else changes
        }
    }

    // Returns the watched seats whose change is visible to watchers. This filters out most changes under peak load,
    // when most new reservations are too far in the future to be shown.
    private List<SeatSchedule> filterVisibleChanges(List<SeatSchedule> changedSeats, StateCopy previous) {
        var views = new SeatViews(gateway.now(), lastStateCopy.orElseThrow().calendars());
        return changedSeats.stream()
                .filter(seat -> watchesByBranch.containsKey(seat.seat().branch()))
                .filter(seat -> !previous.seats()
                        .seat(seat.seat().id())
                        .map(old -> views.viewsWithTimes(List.of(old)))
                        .equals(Optional.of(views.viewsWithTimes(List.of(seat)))))
                .toList();
    }

    private void addToHistory(long index, List<SeatSchedule> changedSeats) {
        if (changedSeats.isEmpty()) {
            return;
        }
        history.add(new RetainedChange(
                index,
                changedSeats.stream().map(SeatSchedule::seat).map(Seat::id).toList()));
        historySeatCount += changedSeats.size();
        while (historySeatCount > RETAINED_CHANGES_MAX) {
            RetainedChange oldest = history.remove();
            historySeatCount -= oldest.seats().size();
            historyStartIndex = oldest.index();
        }
    }

    private Change changesSince(String branch, long after) {
        // If the watcher's index is higher than this node's, the watcher got it before a backup was restored. Send all
        // seats in that case too.
        boolean complete = after <= 0
                || after < historyStartIndex
                || after > lastStateCopy.orElseThrow().index();
        return catchUpCache.computeIfAbsent(new CatchUpKey(branch, complete ? 0 : after), this::changesSince);
    }

    private Change changesSince(CatchUpKey key) {
        StateCopy current = lastStateCopy.orElseThrow();
        boolean complete = key.after() == 0;
        List<SeatSchedule> seats = complete
                ? current.seats().seats()
                : history.stream()
                        .filter(each -> each.index() > key.after())
                        .flatMap(each -> each.seats().stream())
                        .distinct()
                        .sorted()
                        .flatMap(id -> current.seats().seat(id).stream())
                        .toList();
        return new Change(
                current.index(),
                current.settingsVersion(),
                complete,
                views(seats.stream()
                        .filter(seat -> seat.seat().branch().equals(key.branch()))
                        // Keep retired seats in incremental updates, so that watchers learn of their removal.
                        .filter(seat -> !complete || !seat.seat().details().retired())
                        .toList()));
    }

    private List<Seats.SeatView> views(List<SeatSchedule> seats) {
        return new SeatViews(gateway.now(), lastStateCopy.orElseThrow().calendars()).viewsWithTimes(seats);
    }

    private void run(Runnable work) {
        try {
            executor.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=seat-feed-is-over");
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
