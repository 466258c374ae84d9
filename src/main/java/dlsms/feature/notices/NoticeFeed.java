package dlsms.feature.notices;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Result;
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
 * Passes on to people what they are told, as it happens. The outbox is read only while somebody listens; each node has
 * the same one, so who comes back, to whichever node, is told what they have missed. Its own thread does all of this;
 * methods may be called from any.
 */
public final class NoticeFeed implements AutoCloseable {

    /** What happens within this time is read at once, and so is what those have missed who come within it. */
    private static final Duration PACE = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(NoticeFeed.class);

    private final Gateway gateway;
    private final PersonalNotices notices;
    private final ScheduledThreadPoolExecutor thread;
    private final AtomicBoolean awake = new AtomicBoolean();
    private final AtomicInteger listeners = new AtomicInteger();

    // Only this feed's thread touches what follows.
    private final Map<UserId, Set<Listening>> listening = new HashMap<>();
    private final Set<Listening> behind = new LinkedHashSet<>();
    private final List<Listening> catchingUp = new ArrayList<>();
    private boolean isCatchUpPlanned;

    /** Watchers that aren't behind have the notices of all entries up to here. */
    private long readTo;

    public NoticeFeed(Gateway gateway, PersonalNotices notices) {
        this.gateway = gateway;
        this.notices = notices;
        thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name("notice-feed").daemon().factory());
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        gateway.machine().whenChanged(this::changed);
    }

    /** Receives the notices. Called on the feed's thread, so it must not wait. */
    public interface Listener {

        /** Whether it takes one more notice now. If not, {@link Listening#ready} says when. */
        boolean isReady();

        /** Comes first. @param id to come back with */
        void begins(NoticeId id, UserId user);

        void tell(PersonalNotice notice);
    }

    /** One listener, for one user. */
    public final class Listening implements AutoCloseable {

        private final UserId user;
        private final Listener listener;

        /** Nothing up to here is missing. */
        private NoticeId toldTo;

        private volatile boolean isBehind;

        private Listening(UserId user, Listener listener, NoticeId from) {
            this.user = user;
            this.listener = listener;
            this.toldTo = from;
        }

        /** It takes notices again. */
        public void ready() {
            if (isBehind) { // most have missed nothing
                run(NoticeFeed.this::planCatchUp);
            }
        }

        private boolean isNew(PersonalNotice notice) {
            return notice.id().compareTo(toldTo) > 0;
        }

        private void hear(PersonalNotice notice) {
            if (isBehind || !isNew(notice)) {
                return;
            }
            if (listener.isReady()) {
                tell(notice);
            } else {
                toldTo = notice.id().before();
                fallBehind();
            }
        }

        private void tell(PersonalNotice notice) {
            listener.tell(notice);
            toldTo = notice.id();
        }

        private void fallBehind() {
            isBehind = true;
            behind.add(this);
            planCatchUp();
        }

        /** @param own notices of this user up to the entry {@code through} */
        private void catchUp(List<PersonalNotice> own, long through) {
            for (PersonalNotice notice : own) {
                if (isNew(notice)) {
                    if (!listener.isReady()) {
                        return;
                    }
                    tell(notice);
                }
            }
            if (toldTo.index() <= through) {
                toldTo = NoticeId.after(through);
            }
            if (toldTo.index() > readTo) {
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
     * Begins to tell the caller what they are told.
     *
     * @param after the id of the last notice that the caller knows; empty: only what comes from now on is told
     */
    public CompletableFuture<Result<Listening>> listen(Call call, String after, Listener listener) {
        return known(after)
                .then(known -> gateway.read(call, state -> call.actor().user())
                        .thenCompose(result -> result.then(user -> CompletableFuture.supplyAsync(
                                () -> new Result.Ok<>(begin(user, listener, known), result.basis()), thread))));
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
        if (listening.isEmpty()) { // what nobody asks for is not read
            readTo = applied;
        }
        // A position that this cluster has not reached is of the time before a restore.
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

    /** What people were told before, and other things that they are told. */
    public NoticeList list() {
        return new NoticeList(gateway, notices);
    }

    /** Listeners of all users. */
    public int listeners() {
        return listeners.get();
    }

    // The loop's thread: it does no more than to wake this one.
    private void changed() {
        if (listeners.get() > 0 && awake.compareAndSet(false, true)) {
            soon(this::readOn);
        }
    }

    private void readOn() {
        awake.set(false); // first of all: what changes from now on is read the next time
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
        listening.getOrDefault(notice.user(), Set.of()).forEach(each -> each.hear(notice));
    }

    private void planCatchUp() {
        if (!isCatchUpPlanned) {
            isCatchUpPlanned = true;
            soon(this::catchUp);
        }
    }

    /**
     * Reads one more part of what some have missed, for all of them together. Who falls behind meanwhile waits until
     * these know all: nobody can hold up the others by coming back again and again with a very old position.
     */
    private void catchUp() {
        catchingUp.removeIf(each -> !each.isBehind || !each.listener.isReady());
        if (catchingUp.isEmpty()) {
            behind.stream().filter(each -> each.listener.isReady()).forEach(catchingUp::add);
        }
        isCatchUpPlanned = false; // so that a part that can't be read is tried again when somebody is ready
        if (!catchingUp.isEmpty()) {
            long from = catchingUp.stream()
                            .mapToLong(each -> each.toldTo.index())
                            .min()
                            .orElseThrow()
                    - 1;
            PersonalNotices.Batch batch = notices.after(Math.max(0, from));
            Map<UserId, List<PersonalNotice>> byUser =
                    batch.notices().stream().collect(Collectors.groupingBy(PersonalNotice::user));
            catchingUp.forEach(each -> each.catchUp(byUser.getOrDefault(each.user, List.of()), batch.through()));
            isCatchUpPlanned = true;
            run(this::catchUp); // in between, the others are told what is new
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
