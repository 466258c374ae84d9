package dlsms.feature.notices;

import dlsms.core.model.Actor;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.LoanUpdate.Step;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.state.BranchHistory;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.notification.PersonalNotices;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Lists users' recent notices. The newest log entries are read on demand, and their notices are cached. All nodes
 * return the same notices. Thread-safe.
 */
public final class NoticeList {

    /** The number of most recent log entries that are searched for notices. */
    public static final int SEARCHED_ENTRIES_MAX = 200_000;

    /** The maximum number of cached notices, for all users together. */
    public static final int CACHED_NOTICES_MAX = 50_000;

    /** The default number of notices listed for one user. */
    public static final int LISTED_MAX = 50;

    private final Gateway gateway;
    private final PersonalNotices notices;

    // Guarded by this. It covers the log up to lastCachedIndex, without what the erasures up to lastScrubbedErasure
    // have removed.
    private final NoticeCache cache = new NoticeCache();
    private volatile long lastCachedIndex;
    private volatile long lastScrubbedErasure;
    private final AtomicBoolean isLoading = new AtomicBoolean();

    // Concurrent callers of tryLoad share one read, so that they don't queue behind the background load.
    private final Object batchLock = new Object();
    private CompletableFuture<Boolean> batchInProgress = CompletableFuture.completedFuture(true);

    // Callers of load queue here, so that they don't occupy all compute threads while they wait for the cache's lock.
    private final Object loadLock = new Object();

    public NoticeList(Gateway gateway, PersonalNotices notices) {
        this.gateway = gateway;
        this.notices = notices;
    }

    /** Returns a user's recent notices, newest first. */
    public List<PersonalNotice> list(Call call, UserId user) {
        return list(call, user, LISTED_MAX);
    }

    public List<PersonalNotice> list(Call call, UserId user, int max) {
        Inputs.check(Inputs.checkMayQueryUser(call, user));
        Optional<Reader> reader = gateway.read(call, state -> reader(state, user));
        return list(call, reader, max);
    }

    /**
     * Lists a user's notices, using the {@link Reader} that an earlier call to {@link #reader} returned. The state is
     * read a second time only if the user has notices.
     */
    public List<PersonalNotice> list(Call call, Optional<Reader> reader, int max) {
        List<PersonalNotice> found = reader.map(this::load).orElse(List.of());
        if (found.isEmpty()) {
            return found;
        }
        UserId user = reader.orElseThrow().user().id();
        return gateway.read(call.withLocalRead(), state -> visibleNotices(state, call.actor(), user, found, max));
    }

    /**
     * Captures the state needed to list a user's notices. Must be called within a read of the state. Returns empty for
     * an erased account, because the reason given in a notice could identify the person.
     */
    public Optional<Reader> reader(LibraryState state, UserId user) {
        return state.user(user)
                .filter(found -> !found.isErased())
                .map(found -> new Reader(found, state.timetable(), gateway.appliedIndex()));
    }

    /**
     * Reads at most one batch of the log, and returns whether notices can now be listed quickly. If not, the rest is
     * read in the background, which can take seconds after a start or an import.
     */
    public boolean tryLoad(Reader reader) {
        boolean isCached = isCached(reader);
        if (isCached || isLoading.get()) {
            return isCached;
        }
        return Blocking.await(sharedBatch());
    }

    private boolean isCached(Reader reader) {
        return lastCachedIndex >= reader.appliedIndex()
                && lastScrubbedErasure == gateway.machine().history().scrubbedErasureIndex();
    }

    private CompletableFuture<Boolean> sharedBatch() {
        synchronized (batchLock) {
            if (batchInProgress.isDone()) {
                batchInProgress = Blocking.computeShared(this::loadBatch);
            }
            return batchInProgress;
        }
    }

    private boolean loadBatch() {
        long applied = gateway.appliedIndex();
        boolean isComplete = !isLoading.get() && readBatch(applied);
        if (!isComplete && isLoading.compareAndSet(false, true)) {
            Blocking.computeShared(() -> {
                try {
                    readUpTo(applied);
                    return applied;
                } finally {
                    isLoading.set(false);
                }
            });
        }
        return isComplete;
    }

    private List<PersonalNotice> load(Reader reader) {
        if (isCached(reader) && !reader.receivesStaffNotices()) {
            return cachedNoticesOf(reader);
        }
        synchronized (loadLock) {
            return Blocking.compute(() -> loadNewestFirst(reader));
        }
    }

    /**
     * The state needed to list one user's notices.
     *
     * @param appliedIndex the index of the last log entry to search
     */
    public record Reader(User user, Timetable seats, long appliedIndex) {

        boolean receivesStaffNotices() {
            return user.rights().has(Permission.MANAGE);
        }

        boolean receives(PersonalNotice notice) {
            return notice.isForStaff()
                    ? notice.seat()
                            .flatMap(seats::seat)
                            .filter(found -> user.rights()
                                    .has(Permission.MANAGE, found.seat().branch()))
                            .isPresent()
                    : notice.user().equals(user.id());
        }
    }

    /**
     * Returns the notices that the reader may see. The host's name in an invitation is looked up again, because the
     * host may have been erased.
     */
    private static List<PersonalNotice> visibleNotices(
            LibraryState state, Actor reader, UserId user, List<PersonalNotice> found, int max) {
        return found.stream()
                .filter(notice -> reader.maySee(user, branchOf(state, notice)))
                .limit(max)
                .map(notice -> notice.kind() == PersonalNotice.Kind.INVITED
                        ? notice.withReason("").withHostName(state::user)
                        : withPlaceName(state, user, notice))
                .toList();
    }

    private static PersonalNotice withPlaceName(LibraryState state, UserId user, PersonalNotice notice) {
        return state.user(user)
                .map(found -> notice.withPlaceName(
                        found,
                        place -> state.places()
                                .detailsOf(place)
                                .displayName(found.details().profile().messageLanguage())))
                .orElse(notice);
    }

    /** Returns the branch that a notice concerns, or an empty string for the whole library. */
    private static String branchOf(LibraryState state, PersonalNotice notice) {
        return notice.seat()
                .flatMap(state::seat)
                .map(Seat::branch)
                .or(() -> notice.loan()
                        .flatMap(update -> state.loans()
                                .place(update.place())
                                .map(LoanPlace::branch)
                                .or(() -> state.loans()
                                        .allocation(update.allocation())
                                        .map(found -> found.terms().branch()))))
                .orElse(notice.branch());
    }

    private boolean hasRemovedHost(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.INVITED
                && gateway.machine()
                        .accountTracker()
                        .isRemoved(notice.reservation().orElseThrow().user());
    }

    /**
     * Returns how long users had been on the waitlist when they were offered a seat during the period. Excludes waits
     * that are already in the anonymous totals. Reads from disk.
     */
    public synchronized List<NameRetentionCommand.Wait> unrecordedWaitingTimes(long applied, Slot period) {
        readUpTo(applied);
        Instant recordingStart = BranchHistory.recordingStart(
                gateway.machine().level().has(Behaviour.RECORDED_AVAILABILITY),
                gateway.machine().history().availabilityChanges(AvailabilityChange.LIBRARY));
        return cache.newestFirst()
                .filter(notice -> notice.kind() == PersonalNotice.Kind.SEAT_FREE && period.contains(notice.time()))
                .filter(notice -> notice.time().isBefore(recordingStart))
                .flatMap(notice -> waitingTime(notice).stream())
                .toList();
    }

    private static Optional<NameRetentionCommand.Wait> waitingTime(PersonalNotice notice) {
        return notice.seat()
                .flatMap(seat -> notice.since()
                        .map(since -> new NameRetentionCommand.Wait(seat, notice.time(), (int)
                                Duration.between(since, notice.time()).toMinutes())));
    }

    /** Returns the users who were last told that one of their loans ends, or has ended. */
    public Set<UserId> usersNotifiedOfLoanEnd() {
        record Holding(UserId user, int place) {}
        readUpTo(gateway.appliedIndex());
        Set<Holding> seen = new HashSet<>();
        Set<UserId> users = new HashSet<>();
        for (LoanUpdate update : cachedLoanUpdates()) {
            boolean isEnd = update.step() == Step.LOAN_ENDED || update.step() == Step.LOAN_ENDS_SOON;
            boolean isPeriod = isEnd || update.step() == Step.LOAN_MADE;
            if (isPeriod && seen.add(new Holding(update.user(), update.place())) && isEnd) {
                users.add(update.user());
            }
        }
        return users;
    }

    private synchronized List<LoanUpdate> cachedLoanUpdates() {
        return cache.newestFirst().flatMap(notice -> notice.loan().stream()).toList();
    }

    /** Evicts the cached notices that are older than {@code keep_names_days}, or exceed the limit. */
    public synchronized void evictExpired() {
        cache.evict(gateway.machine().history().nameRetention().droppedBefore(), CACHED_NOTICES_MAX);
    }

    private void readUpTo(long applied) {
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = readBatch(applied);
        }
    }

    /** Returns true if nothing remains to be read up to the index {@code applied}. */
    private synchronized boolean readBatch(long applied) {
        long scrubbedErasure = gateway.machine().history().scrubbedErasureIndex();
        if (scrubbedErasure != lastScrubbedErasure) {
            cache.refreshReasons(notices::at);
            lastScrubbedErasure = scrubbedErasure;
        }
        long from = Math.max(lastCachedIndex, applied - SEARCHED_ENTRIES_MAX);
        long through = from;
        if (from < applied) {
            PersonalNotices.Batch batch = notices.after(from);
            batch.notices().forEach(cache::add);
            through = Math.max(from, batch.through());
        }
        evictExpired();
        lastCachedIndex = through;
        return through >= applied || through == from;
    }

    private synchronized List<PersonalNotice> loadNewestFirst(Reader reader) {
        readUpTo(reader.appliedIndex());
        return reader.receivesStaffNotices() ? filterForReader(cache.newestFirst(), reader) : cachedNoticesOf(reader);
    }

    private List<PersonalNotice> cachedNoticesOf(Reader reader) {
        return filterForReader(cache.newestFirst(reader.user().id()), reader);
    }

    private List<PersonalNotice> filterForReader(Stream<PersonalNotice> candidates, Reader reader) {
        return candidates
                .filter(notice -> reader.receives(notice) && !hasRemovedHost(notice))
                .toList();
    }
}
