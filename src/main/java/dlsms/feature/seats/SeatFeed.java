package dlsms.feature.seats;

import dlsms.core.seat.Seat;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.SeatId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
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
import java.util.concurrent.CompletableFuture;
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
 * rush causes at most one update per {@link #PACE}. All watchers of a branch get the same object, so it is encoded only
 * once. All work runs on the feed's own thread. Thread-safe.
 *
 * <p>An update holds the current state of each changed seat, never a delta. So a watcher can resume on any node with
 * only the index of its last update.
 */
public final class SeatFeed implements AutoCloseable {

    /** The minimum interval between updates. The first change is sent immediately; later changes are coalesced. */
    static final Duration PACE = Duration.ofMillis(100);

    /** Each watcher up to this number lengthens the interval by a millisecond, because it costs a write per update. */
    private static final int PACED_WATCHERS_MAX = 400;

    /**
     * The delay per watcher is added again each time an update has this many more seats, because nobody can follow
     * single seats under peak load.
     */
    private static final int SEATS_PER_DELAY = 20;

    private static final Duration PACE_RUSH_MAX = Duration.ofSeconds(1);

    /**
     * Under peak load, more watchers than this are split into groups that are updated in turn, so that the updates
     * don't delay reservations.
     */
    static final int GROUP_WATCHERS_MAX = 500;

    private static final int GROUPS_MAX = 3;

    /** With up to this many watchers, a new one causes an immediate update. */
    private static final int FEW = 20;

    /**
     * The update interval when there are no watchers. Changes are still tracked, so that another node's watchers can
     * resume here.
     */
    private static final Duration PACE_UNWATCHED = Duration.ofSeconds(2);

    /** The number of seat changes kept for watchers that reconnect. A watcher that missed more gets all seats again. */
    static final int REMEMBERED_MAX = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(SeatFeed.class);

    private final Gateway gateway;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicBoolean awake = new AtomicBoolean();
    private final AtomicInteger watchers = new AtomicInteger();
    private final AtomicLong lastReadNanos = new AtomicLong(System.nanoTime());

    /** The number of watchers that the last update was sent to. */
    private volatile int lastRecipients;

    /** The number of seats in the last update. */
    private volatile int lastSeats;

    // The watches of each branch. This field and those below are confined to the feed's thread.
    private final Map<String, Set<Watch>> watches = new HashMap<>();
    private final ArrayDeque<Remembered> remembered = new ArrayDeque<>();
    private final ArrayDeque<Joining> joining = new ArrayDeque<>();
    private int rememberedSeats;
    private Optional<Moment> last = Optional.empty();
    private long rememberedFrom;
    private long updates;
    private long watchesBegun;

    /** The branches with watchers who had to skip the last update. */
    private final Set<String> deferred = new HashSet<>();

    private final Map<Missed, Change> missed = new HashMap<>();

    public SeatFeed(Gateway gateway) {
        this.gateway = gateway;
        thread = new ScheduledThreadPoolExecutor(1, Threads.named("seat-feed").factory());
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        gateway.machine().whenChanged(this::changed);
        changed(); // take a baseline, so that watchers from other nodes can resume
    }

    /**
     * An update with the changed seats of one branch.
     *
     * @param index the last log entry that the update reflects
     * @param complete whether the update contains all seats of the branch
     */
    public record Change(long index, boolean complete, List<Seats.SeatView> seats) {}

    /** Receives seat updates. Called on the feed's thread, so it must not block. */
    public interface Watcher {

        /** Returns whether the watcher can take another update. If not, it calls {@link Watch#ready} once it can. */
        boolean isReady();

        void tell(Change change);
    }

    private record Moment(Timetable seats, Calendars calendars, long index) {}

    private record Remembered(long index, List<SeatId> seats) {}

    /**
     * The cache key of a catch-up update. After a node fails, many watchers request the same update.
     *
     * @param after the watcher's last index; 0 for all seats
     */
    private record Missed(String branch, long after) {}

    /** The subscription of one watcher to one branch. */
    public final class Watch implements AutoCloseable {

        private final long number = watchesBegun++;
        private final String branch;
        private final Watcher watcher;
        private long sentTo;
        private volatile boolean isBehind;

        private Watch(String branch, Watcher watcher, long sentTo) {
            this.branch = branch;
            this.watcher = watcher;
            this.sentTo = sentTo;
        }

        /** Signals that the watcher can take updates again, so that it is sent what it missed. */
        public void ready() {
            if (isBehind) { // most watchers have missed nothing
                run(this::catchUp);
            }
        }

        @Override
        public void close() {
            run(() -> {
                Set<Watch> others = watching(branch);
                if (others.remove(this)) {
                    watchers.decrementAndGet();
                }
                if (others.isEmpty()) {
                    watches.remove(branch);
                }
            });
        }

        private void catchUp() {
            if (isBehind && watcher.isReady()) {
                tell(since(branch, sentTo));
            }
        }

        /** Sends the first update, even if it is empty, because it tells the watcher that the watch has begun. */
        private void begin(Change missed) {
            sentTo = missed.index();
            watcher.tell(missed);
        }

        private void next(Change change) {
            if (watcher.isReady()) {
                tell(isBehind ? since(branch, sentTo) : change);
            } else {
                isBehind = true; // it catches up when it is ready
                catchUp(); // in case it became ready just now
            }
        }

        private void skip() {
            isBehind = true;
        }

        private void tell(Change change) {
            sentTo = change.index();
            isBehind = false;
            if (change.complete() || !change.seats().isEmpty()) {
                watcher.tell(change);
            }
        }
    }

    /**
     * Subscribes a watcher to a branch. The first update has the changes since {@code after} if this node still has
     * them, and otherwise all seats.
     *
     * @param branch the branch's stored name
     * @param minIndex an applied log entry that the first update must reflect
     * @param after the index of the last update that the watcher received; 0 for none
     */
    public CompletableFuture<Watch> watch(String branch, long minIndex, long after, Watcher watcher) {
        return CompletableFuture.supplyAsync(
                () -> begin(branch, after, watcher), begin -> thread.execute(() -> join(minIndex, begin)));
    }

    /** A new watcher that waits until the feed has reached a log index. */
    private record Joining(long index, Runnable begin) {}

    // With many watchers, a new one waits for the next regular update. Otherwise, each arrival in a rush would cause an
    // update for everybody, and would need its own list of all seats.
    private void join(long minIndex, Runnable begin) {
        if (hasReached(minIndex)) {
            begin.run();
            return;
        }
        joining.add(new Joining(minIndex, begin));
        if (watchers.get() + joining.size() > FEW) {
            changed();
        } else {
            readState();
        }
    }

    private boolean hasReached(long index) {
        return last.isPresent() && last.get().index() >= index;
    }

    private void update(Moment now) {
        advance(now);
        while (!joining.isEmpty() && hasReached(joining.peek().index())) {
            joining.remove().begin().run();
        }
    }

    private Watch begin(String branch, long after, Watcher watcher) {
        var watch = new Watch(branch, watcher, after);
        watches.computeIfAbsent(branch, name -> new LinkedHashSet<>()).add(watch);
        watchers.incrementAndGet();
        watch.begin(since(branch, after));
        return watch;
    }

    /** Returns the number of watchers of all branches. */
    public int watchers() {
        return watchers.get();
    }

    // Schedules a read on the feed's thread. Runs on the main loop, so it must stay cheap.
    private void changed() {
        if (awake.compareAndSet(false, true)) {
            try {
                long sinceRead = System.nanoTime() - lastReadNanos.get();
                thread.schedule(this::readChanges, paceMillis() * 1_000_000 - sinceRead, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("event=seat-feed-is-over");
            }
        }
    }

    // Returns the update interval. It grows with the number of watchers, because faster updates would only queue up.
    private long paceMillis() {
        return watchers.get() == 0 ? PACE_UNWATCHED.toMillis() : paceMillis(lastRecipients, lastSeats);
    }

    static long paceMillis(int recipients, int seats) {
        long delay = Math.min(recipients, PACED_WATCHERS_MAX) * (1L + seats / SEATS_PER_DELAY);
        return Math.min(PACE.toMillis() + delay, PACE_RUSH_MAX.toMillis());
    }

    private Set<Watch> watching(String branch) {
        return watches.getOrDefault(branch, new LinkedHashSet<>());
    }

    private void readChanges() {
        // The last update may have lengthened the interval after this read was scheduled.
        long earlyNanos = paceMillis(lastRecipients, lastSeats) * 1_000_000 - (System.nanoTime() - lastReadNanos.get());
        if (earlyNanos > 0) {
            thread.schedule(this::readChanges, earlyNanos, TimeUnit.NANOSECONDS);
            return;
        }
        lastReadNanos.set(System.nanoTime());
        awake.set(false); // reset first, so that later changes trigger another read
        readState();
    }

    private void readState() {
        gateway.read(
                        Call.bySystem("", PACE.multipliedBy(10)).here(0),
                        state -> new Moment(state.timetable(), state.calendars(), gateway.appliedIndex()))
                .thenAccept(result -> {
                    switch (result) {
                        case Result.Ok<Moment>(Moment moment, var ignored) -> run(() -> update(moment));
                        case Result.Failed<Moment> busy -> changed(); // retry: the next read sees all changes
                    }
                });
    }

    /** Records the changes since the previous read of the state, and sends them to the watchers. */
    private void advance(Moment now) {
        if (last.isEmpty()) {
            last = Optional.of(now);
            rememberedFrom = now.index();
            return;
        }
        Map<String, List<SeatSchedule>> byBranch = new HashMap<>();
        deferred.forEach(branch -> byBranch.put(branch, new ArrayList<>()));
        deferred.clear();
        if (now.index() > last.get().index()) {
            Moment before = last.get();
            List<SeatSchedule> changed = now.seats().changedSince(before.seats());
            last = Optional.of(now);
            missed.clear();
            // Record invisible changes too: a watcher from another node may have seen an intermediate state.
            remember(now.index(), changed);
            visible(changed, before)
                    .forEach(seat -> byBranch.computeIfAbsent(seat.seat().branch(), name -> new ArrayList<>())
                            .add(seat));
        }
        updates += 1;
        lastRecipients = byBranch.keySet().stream()
                .mapToInt(branch -> watching(branch).size())
                .sum();
        lastSeats = byBranch.values().stream().mapToInt(List::size).sum();
        byBranch.forEach(
                (branch, seats) -> send(branch, new Change(last.orElseThrow().index(), false, views(seats))));
    }

    private void send(String branch, Change change) {
        int groups = change.seats().size() < SEATS_PER_DELAY
                ? 1
                : Math.min(Math.ceilDiv(watching(branch).size(), GROUP_WATCHERS_MAX), GROUPS_MAX);
        for (Watch watch : watching(branch)) {
            if ((watch.number + updates) % groups == 0) {
                watch.next(change);
            } else {
                watch.skip();
            }
        }
        if (groups > 1) {
            deferred.add(branch);
            changed(); // the others need their turn even if nothing else changes
        }
    }

    // Returns the watched seats whose visible data changed. Under peak load, most new reservations are too far ahead
    // to be shown.
    private List<SeatSchedule> visible(List<SeatSchedule> changed, Moment before) {
        var views = new SeatViews(gateway.now(), last.orElseThrow().calendars());
        return changed.stream()
                .filter(seat -> watches.containsKey(seat.seat().branch()))
                .filter(seat -> !before.seats()
                        .seat(seat.seat().id())
                        .map(old -> views.timed(List.of(old)))
                        .equals(Optional.of(views.timed(List.of(seat)))))
                .toList();
    }

    private void remember(long index, List<SeatSchedule> changed) {
        if (changed.isEmpty()) {
            return;
        }
        remembered.add(new Remembered(
                index, changed.stream().map(SeatSchedule::seat).map(Seat::id).toList()));
        rememberedSeats += changed.size();
        while (rememberedSeats > REMEMBERED_MAX) {
            Remembered oldest = remembered.remove();
            rememberedSeats -= oldest.seats().size();
            rememberedFrom = oldest.index();
        }
    }

    private Change since(String branch, long after) {
        // An index ahead of this node's must predate a restore, so send all seats.
        boolean complete = after <= 0
                || after < rememberedFrom
                || after > last.orElseThrow().index();
        return missed.computeIfAbsent(new Missed(branch, complete ? 0 : after), this::since);
    }

    private Change since(Missed wanted) {
        Moment now = last.orElseThrow();
        boolean complete = wanted.after() == 0;
        List<SeatSchedule> seats = complete
                ? now.seats().seats()
                : remembered.stream()
                        .filter(each -> each.index() > wanted.after())
                        .flatMap(each -> each.seats().stream())
                        .distinct()
                        .sorted()
                        .flatMap(id -> now.seats().seat(id).stream())
                        .toList();
        return new Change(
                now.index(),
                complete,
                views(seats.stream()
                        .filter(seat -> seat.seat().branch().equals(wanted.branch()))
                        // Keep retired seats in incremental updates, so that watchers learn of their removal.
                        .filter(seat -> !complete || !seat.seat().details().retired())
                        .toList()));
    }

    private List<Seats.SeatView> views(List<SeatSchedule> seats) {
        return new SeatViews(gateway.now(), last.orElseThrow().calendars()).timed(seats);
    }

    private void run(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            LOG.debug("event=seat-feed-is-over");
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
