package dlsms.feature.seats;

import dlsms.core.seat.Seat;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.SeatId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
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
 * Tells those who watch a branch which of its seats have changed. Several changes that follow each other quickly are
 * told as one, so that a rush costs no more than {@link #PACE} allows. All watchers of a branch are given the same
 * object, which is then encoded once. Its own thread does all of this; methods may be called from any.
 *
 * <p>What is told is the present state of each seat that has changed, never a difference. So a watcher who comes back
 * needs only the index of what they know, whichever node told them.
 */
public final class SeatFeed implements AutoCloseable {

    /** A change is told at once, and what follows within this time together. */
    static final Duration PACE = Duration.ofMillis(100);

    private static final int WATCHERS_PER_MILLI = 40;

    /** No change waits longer for those who are still told of the one before. */
    private static final Duration PACE_MAX = Duration.ofMillis(500);

    private static final int AGAIN_MILLIS = 10;

    /** So many, and one of so many, may always be slow to read. */
    private static final int FEW = 20;

    /** The same while nobody watches: only so that who comes from another node is told little. */
    private static final Duration PACE_UNWATCHED = Duration.ofSeconds(2);

    /** Changes of single seats that are remembered for watchers who come back; who missed more begins anew. */
    static final int REMEMBERED_MAX = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(SeatFeed.class);

    private final Gateway gateway;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicBoolean awake = new AtomicBoolean();
    private final AtomicInteger watchers = new AtomicInteger();
    private final AtomicLong lookedNanos = new AtomicLong(System.nanoTime());

    /** How many were told of the last change. */
    private volatile int told;

    // Only this feed's thread touches what follows.
    private final Map<String, SequencedSet<Watch>> watches = new HashMap<>();
    private final ArrayDeque<Remembered> remembered = new ArrayDeque<>();
    private int rememberedSeats;
    private Optional<Moment> last = Optional.empty();
    private long rememberedFrom;
    private final Map<Missed, Change> missed = new HashMap<>();

    public SeatFeed(Gateway gateway) {
        this.gateway = gateway;
        thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name("seat-feed").daemon().factory());
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        gateway.machine().whenChanged(this::changed);
        changed(); // who comes here from another node needs a state to compare with
    }

    /**
     * Seats of one branch that have changed.
     *
     * @param index of the last entry that is taken into account
     * @param complete these are all seats of the branch
     */
    public record Change(long index, boolean complete, List<Seats.SeatView> seats) {}

    /** Receives the changes. Called on the feed's thread, so it must not wait. */
    public interface Watcher {

        /** Whether it takes one more change now. If not, {@link Watch#ready} says when. */
        boolean isReady();

        void tell(Change change);
    }

    private record Moment(Timetable seats, Calendars calendars, long index) {}

    private record Remembered(long index, List<SeatId> seats) {}

    /** A watcher's request. Many come at once when another node has failed. @param after 0: all */
    private record Missed(String branch, long after) {}

    /** One watcher of one branch. */
    public final class Watch implements AutoCloseable {

        private final String branch;
        private final Watcher watcher;
        private long toldTo;
        private volatile boolean isBehind;

        private Watch(String branch, Watcher watcher, long toldTo) {
            this.branch = branch;
            this.watcher = watcher;
            this.toldTo = toldTo;
        }

        /** It takes changes again: it is told what it has missed. */
        public void ready() {
            if (isBehind) { // most have missed nothing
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
                tell(since(branch, toldTo));
            }
        }

        /** Also sent if nothing was missed, because it tells the watcher that the watch has begun. */
        private void begin(Change missed) {
            toldTo = missed.index();
            watcher.tell(missed);
        }

        private void next(Change change) {
            if (watcher.isReady()) {
                tell(isBehind ? since(branch, toldTo) : change);
            } else {
                isBehind = true; // it is told when it is ready
                catchUp(); // unless that was just now
            }
        }

        private void tell(Change change) {
            toldTo = change.index();
            isBehind = false;
            if (change.complete() || !change.seats().isEmpty()) {
                watcher.tell(change);
            }
        }
    }

    /**
     * Begins to tell {@code watcher} of a branch's changes: of all that have happened since {@code after}, where this
     * node remembers them, else of all seats first.
     *
     * @param after the index of the last change that the watcher knows; 0: none
     */
    public CompletableFuture<Result<Watch>> watch(Call call, String branch, long after, Watcher watcher) {
        return gateway.read(
                        call,
                        state -> new Beginning(
                                new Moment(state.timetable(), state.calendars(), gateway.appliedIndex()),
                                state.places().branch(branch)))
                .thenCompose(result -> result.then(from -> CompletableFuture.supplyAsync(
                        () -> new Result.Ok<>(begin(from.moment(), from.branch(), after, watcher), result.basis()),
                        thread)));
    }

    private record Beginning(Moment moment, String branch) {}

    private Watch begin(Moment moment, String branch, long after, Watcher watcher) {
        advance(moment);
        var watch = new Watch(branch, watcher, after);
        watches.computeIfAbsent(branch, name -> new LinkedHashSet<>()).add(watch);
        watchers.incrementAndGet();
        watch.begin(since(branch, after));
        return watch;
    }

    /** Watchers of all branches. */
    public int watchers() {
        return watchers.get();
    }

    // The loop's thread: it does no more than to wake this one.
    private void changed() {
        if (awake.compareAndSet(false, true)) {
            try {
                long sinceLook = System.nanoTime() - lookedNanos.get();
                thread.schedule(this::look, paceMillis() * 1_000_000 - sinceLook, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("event=seat-feed-is-over");
            }
        }
    }

    // To tell thousands takes a while: more often than they can be told, they would only be told later.
    private long paceMillis() {
        return watchers.get() == 0 ? PACE_UNWATCHED.toMillis() : PACE.toMillis() + told / WATCHERS_PER_MILLI;
    }

    private Set<Watch> watching(String branch) {
        return watches.getOrDefault(branch, new LinkedHashSet<>());
    }

    private void look() {
        if (isTelling() && System.nanoTime() - lookedNanos.get() < PACE_MAX.toNanos()) {
            thread.schedule(this::look, AGAIN_MILLIS, TimeUnit.MILLISECONDS);
            return;
        }
        lookedNanos.set(System.nanoTime());
        awake.set(false); // before the look: what changes from now on is looked at the next time
        gateway.read(
                        Call.bySystem("", PACE.multipliedBy(10)).here(0),
                        state -> new Moment(state.timetable(), state.calendars(), gateway.appliedIndex()))
                .thenAccept(result -> {
                    switch (result) {
                        case Result.Ok<Moment>(Moment moment, var ignored) -> run(() -> advance(moment));
                        case Result.Failed<Moment> busy -> changed(); // the next look finds it all
                    }
                });
    }

    /** Whether the last change is still on its way to many: another one would only make both late. */
    private boolean isTelling() {
        int few = FEW + told / FEW;
        return told > few
                && watches.values().stream()
                                .flatMap(watching -> watching.reversed().stream()) // who was told last is found at once
                                .filter(watch -> !watch.watcher.isReady())
                                .limit(few)
                                .count()
                        == few;
    }

    /** Remembers and tells what has changed since the last moment. */
    private void advance(Moment now) {
        if (last.isEmpty()) {
            last = Optional.of(now);
            rememberedFrom = now.index();
            return;
        }
        if (now.index() <= last.get().index()) {
            return;
        }
        Moment before = last.get();
        List<SeatSchedule> changed = now.seats().changedSince(before.seats());
        last = Optional.of(now);
        missed.clear();
        if (changed.isEmpty()) {
            told = 0;
            return;
        }
        // Other nodes look at other moments: who comes from one may have been told what was so only in between.
        remember(now.index(), changed);
        Map<String, List<SeatSchedule>> byBranch = new HashMap<>();
        visible(changed, before)
                .forEach(seat -> byBranch.computeIfAbsent(seat.seat().branch(), name -> new ArrayList<>())
                        .add(seat));
        int count = 0;
        for (var entry : byBranch.entrySet()) {
            Set<Watch> watching = watching(entry.getKey());
            if (!watching.isEmpty()) {
                var change = new Change(now.index(), false, views(entry.getValue()));
                watching.forEach(watch -> watch.next(change));
                count += watching.size();
            }
        }
        told = count;
    }

    // A reservation behind those that are shown changes nothing for who watches: in a rush most are of that kind.
    private List<SeatSchedule> visible(List<SeatSchedule> changed, Moment before) {
        var views = new SeatViews(gateway.now(), last.orElseThrow().calendars());
        return changed.stream()
                .filter(seat -> !before.seats()
                        .seat(seat.seat().id())
                        .map(old -> views.timed(List.of(old)))
                        .equals(Optional.of(views.timed(List.of(seat)))))
                .toList();
    }

    private void remember(long index, List<SeatSchedule> changed) {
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
        // An index that this cluster has not reached is of the time before a restore.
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
                        // Watchers that have the seat must learn that it is gone.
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
