package dlsms.feature.notices;

import dlsms.core.seat.Actor;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lists users' recent notices. The newest log entries are read on demand, and their notices are cached. All nodes
 * return the same notices. Thread-safe.
 */
public final class NoticeList {

    /** The number of most recent log entries that are searched for notices. */
    public static final int ENTRIES_MAX = 200_000;

    /** The maximum number of cached notices, for all users together. */
    public static final int REMEMBERED_MAX = 50_000;

    /** The default number of notices listed for one user. */
    public static final int LISTED_MAX = 50;

    /** The maximum number of unread log entries for which {@link #isNearlyLoaded} holds. */
    private static final int BACKLOG_ENTRIES_MAX = 20_000;

    private final Gateway gateway;
    private final PersonalNotices notices;

    // Guarded by this.
    private final Deque<PersonalNotice> remembered = new ArrayDeque<>();
    private long readTo;

    // The cached notices of each user, newest first, complete up to indexedTo. Only writers need the lock.
    private final Map<UserId, Deque<PersonalNotice>> byUser = new ConcurrentHashMap<>();
    private volatile long indexedTo;
    private final AtomicBoolean isLoading = new AtomicBoolean();

    public NoticeList(Gateway gateway, PersonalNotices notices) {
        this.gateway = gateway;
        this.notices = notices;
    }

    /** Returns a user's recent notices, newest first. */
    public CompletableFuture<Result<List<PersonalNotice>>> of(Call call, UserId user) {
        return of(call, user, LISTED_MAX);
    }

    public CompletableFuture<Result<List<PersonalNotice>>> of(Call call, UserId user, int max) {
        return Inputs.check(Inputs.mayAskFor(call, user))
                .then(valid -> gateway.read(call, state -> reader(state, user)))
                .thenCompose(reader -> of(call, reader, max));
    }

    /** Returns the notices as of an earlier read. Needs no further read if there are none. */
    public CompletableFuture<Result<List<PersonalNotice>>> of(Call call, Result<Optional<Reader>> read, int max) {
        return read.then(reader -> reader.map(this::load)
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedFuture(read.map(any -> found))
                        : gateway.readAfter(
                                call,
                                read.map(any -> reader.orElseThrow().user().id()),
                                (state, user) -> shown(state, call.actor(), user, found, max))));
    }

    /** Call this within a read. An erased account has no notices, because their reasons may identify the person. */
    public Optional<Reader> reader(SeatState state, UserId user) {
        return state.user(user)
                .filter(found -> !found.isErased())
                .map(found -> new Reader(found, state.timetable(), gateway.appliedIndex()));
    }

    /** Returns whether notices can be listed without reading much of the log. */
    public boolean isNearlyLoaded() {
        return gateway.appliedIndex() - indexedTo <= BACKLOG_ENTRIES_MAX;
    }

    /** Starts reading the unread log entries, unless that is already in progress. */
    public void loadInBackground() {
        if (isLoading.compareAndSet(false, true)) {
            gateway.runAsync(this::loadAll).whenComplete((index, error) -> isLoading.set(false));
        }
    }

    private synchronized long loadAll() {
        readUpTo(gateway.appliedIndex());
        return readTo;
    }

    private CompletableFuture<List<PersonalNotice>> load(Reader reader) {
        return indexedTo >= reader.applied() && !reader.getsStaffNotices()
                ? CompletableFuture.completedFuture(indexed(reader))
                : gateway.runAsync(() -> newestFirst(reader));
    }

    /**
     * The state needed to list one user's notices.
     *
     * @param applied the index of the last log entry to search
     */
    public record Reader(User user, Timetable seats, long applied) {

        boolean getsStaffNotices() {
            return user.rights().has(Permission.MANAGE);
        }

        boolean gets(PersonalNotice notice) {
            return notice.isForStaff()
                    ? notice.seat()
                            .flatMap(seats::seat)
                            .filter(found -> user.rights()
                                    .has(Permission.MANAGE, found.seat().branch()))
                            .isPresent()
                    : notice.user().equals(user.id());
        }
    }

    /** Returns the notices that the reader may see. Invitations get the host's current name, which may be erased. */
    private static List<PersonalNotice> shown(
            SeatState state, Actor reader, UserId user, List<PersonalNotice> found, int max) {
        return found.stream()
                .filter(notice -> reader.maySee(user, branchOf(state, notice)))
                .limit(max)
                .map(notice -> notice.kind() == PersonalNotice.Kind.INVITED
                        ? notice.because("").withHostName(state::user)
                        : notice)
                .toList();
    }

    /** Returns the branch that a notice concerns, or an empty string for the whole library. */
    private static String branchOf(SeatState state, PersonalNotice notice) {
        return notice.seat()
                .flatMap(state::seat)
                .map(Seat::branch)
                .or(() -> notice.loan()
                        .flatMap(news -> state.loans()
                                .place(news.place())
                                .map(LoanPlace::branch)
                                .or(() -> state.loans()
                                        .allocation(news.allocation())
                                        .map(found -> found.terms().branch()))))
                .orElse(notice.branch());
    }

    private boolean namesRemovedHost(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.INVITED
                && gateway.machine()
                        .accounts()
                        .isRemoved(notice.reservation().orElseThrow().user());
    }

    /**
     * Returns the period's waitlist waiting times that ended with a free seat and are not yet in the totals. Reads from
     * disk.
     */
    public synchronized List<NamesCommand.Wait> waits(long applied, Slot when) {
        readUpTo(applied);
        return remembered.stream()
                .filter(notice -> notice.kind() == PersonalNotice.Kind.SEAT_FREE && when.contains(notice.time()))
                .flatMap(notice -> wait(notice).stream())
                .toList();
    }

    private static Optional<NamesCommand.Wait> wait(PersonalNotice notice) {
        return notice.seat()
                .flatMap(seat -> notice.since()
                        .map(since -> new NamesCommand.Wait(seat, notice.time(), (int)
                                Duration.between(since, notice.time()).toMinutes())));
    }

    /** Evicts the cached notices that are older than {@code keep_names_days}. */
    public synchronized void forgetOld() {
        Instant before = gateway.machine().history().names().droppedBefore();
        while (!remembered.isEmpty() && remembered.getFirst().time().isBefore(before)) {
            forgetOldest();
        }
    }

    private void readUpTo(long applied) {
        readTo = Math.max(readTo, applied - ENTRIES_MAX);
        boolean more = true;
        while (more && readTo < applied) {
            PersonalNotices.Batch batch = notices.after(readTo);
            batch.notices().forEach(this::remember);
            while (remembered.size() > REMEMBERED_MAX) {
                forgetOldest();
            }
            more = batch.through() > readTo;
            readTo = Math.max(readTo, batch.through());
        }
        forgetOld();
        indexedTo = readTo;
    }

    private void remember(PersonalNotice notice) {
        remembered.addLast(notice);
        byUser.computeIfAbsent(notice.user(), any -> new ConcurrentLinkedDeque<>())
                .addFirst(notice);
    }

    private void forgetOldest() {
        UserId user = remembered.removeFirst().user();
        Deque<PersonalNotice> own = byUser.get(user);
        own.removeLast();
        if (own.isEmpty()) {
            byUser.remove(user);
        }
    }

    private synchronized List<PersonalNotice> newestFirst(Reader reader) {
        readUpTo(reader.applied());
        return reader.getsStaffNotices() ? select(remembered.reversed(), reader) : indexed(reader);
    }

    private List<PersonalNotice> indexed(Reader reader) {
        Deque<PersonalNotice> own = byUser.get(reader.user().id());
        return own == null ? List.of() : select(own, reader);
    }

    private List<PersonalNotice> select(Deque<PersonalNotice> candidates, Reader reader) {
        return candidates.stream()
                .filter(notice -> reader.gets(notice) && !namesRemovedHost(notice))
                .toList();
    }
}
