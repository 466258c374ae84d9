package dlsms.core.statemachine;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.Request;
import dlsms.core.rules.Decision;
import dlsms.core.rules.SeatRules;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.Picture;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.UpgradeHold;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.UserId;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.LatestTimeReset;
import dlsms.core.storage.SeatRecords;
import dlsms.core.storage.StateChange;
import dlsms.engine.node.AppliedProposal;
import dlsms.engine.node.DiskException;
import dlsms.engine.node.StateMachine;
import dlsms.engine.node.StateReport;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Applies committed entries to the seat state, exactly once. Confined to the main loop's thread unless a method says
 * otherwise.
 */
public final class SeatMachine implements StateMachine {

    private final SeatRecords records;
    private final Policy policy;
    private final OutageDetector outages;
    private final int requestIdsMax;
    private final SeatRules rules;
    private SeatState state;
    private RequestDeduplicator requestIds;
    private DropDue dropDue;
    private AppliedState applied;
    private LatestTimeReset setBack;
    private PendingWrite changes;
    private BranchVersions versions;
    private CalendarChanges calendars;
    private final HashMarks marks = new HashMarks();
    private final UserRoles roles = new UserRoles();
    private final AccountWatch accounts = new AccountWatch();
    private final PresenceWatch presence = new PresenceWatch();
    private final History history;
    private volatile Published published;
    private volatile long picturesVersion; // only the main loop writes it
    private final AtomicReference<UpgradeHold> reportedUpgradeHold = new AtomicReference<>(UpgradeHold.NONE);
    private final List<Runnable> whenChanged = new CopyOnWriteArrayList<>();

    /**
     * Loads the state from the records.
     *
     * @throws CorruptDataException if they can't be read
     */
    public SeatMachine(SeatRecords records, Policy policy) {
        this(records, policy, OutageDetector.DEFAULT);
    }

    public SeatMachine(SeatRecords records, Policy policy, OutageDetector outages) {
        this(records, policy, outages, RequestDeduplicator.REQUEST_IDS_MAX);
    }

    SeatMachine(SeatRecords records, Policy policy, OutageDetector outages, int requestIdsMax) {
        this.records = records;
        this.policy = policy;
        this.outages = outages;
        this.requestIdsMax = requestIdsMax;
        this.history =
                new History(records, () -> published.applied().retention().names());
        this.rules = new SeatRules(policy, this::findPast);
        reload();
    }

    /**
     * Reloads the in-memory state from the stored records.
     *
     * @throws CorruptDataException if the records can't be read
     */
    @Override
    public void reload() {
        // Release the old request table first, so that the largest structure is not in memory twice. Readers keep the
        // old state until the new one is complete.
        requestIds = new RequestDeduplicator(records, requestIdsMax);
        var loaded = new SeatState(policy);
        AppliedState loadedTo = records.load(loaded);
        setBack = loadedTo.setBack();
        requestIds.timeSetBack(setBack);
        requestIds.load(loadedTo.stampMicros());
        state = loaded;
        applied = loadedTo;
        changes = new PendingWrite(applied.eventsHash());
        dropDue = new DropDue();
        versions = new BranchVersions(applied.position().index());
        calendars = new CalendarChanges(records.calendarChanges(), state, this::now);
        picturesVersion += 1;
        marks.forget();
        history.changes();
        accounts.load(state);
        roles.load(state.users());
        presence.load(state);
        publish();
        whenChanged.forEach(Runnable::run);
    }

    /**
     * Writes the changes of all entries in one batch, together with the last entry's index.
     *
     * @throws CorruptDataException if an entry holds no valid command
     * @throws DiskException if the batch can't be written; the changes stay in memory until {@link #reload}
     */
    @Override
    public List<AppliedProposal> apply(List<LogEntry> committed) {
        if (committed.isEmpty()) {
            return List.of();
        }
        var answers = new ArrayList<AppliedProposal>(committed.size());
        for (LogEntry entry : committed) {
            answers.add(new AppliedProposal(entry.position(), apply(entry)));
        }
        boolean happened = !changes.events().isEmpty();
        try {
            write();
        } catch (DiskException e) {
            // The changes are in memory although the write failed, so readers must see the matching index.
            published = published(published.nextDrop());
            throw e;
        }
        publish();
        if (happened) {
            whenChanged.forEach(Runnable::run);
        }
        return answers;
    }

    private SeatAnswer apply(LogEntry entry) {
        LogPosition position = entry.position();
        if (position.index() != applied.position().index() + 1) {
            throw new IllegalStateException("entry " + entry + " can't be applied after " + applied.position());
        }
        // A new leader's clock may lag slightly. The state's time never goes backwards unless an operator resets it.
        long stampMicros = Math.max(applied.stampMicros(), entry.stampMicros());
        Instant stamp = Micros.toInstant(stampMicros);
        if (outages.isOutage(state, Micros.toInstant(applied.stampMicros()), stamp)) {
            state.outageEnded(stamp);
        }
        SeatAnswer answer = switch (entry.kind()) {
            case NOOP, MEMBERS -> new SeatAnswer(new Outcome.Done(), position);
            case COMMAND -> apply(entry, decode(entry), stampMicros);
        };
        takeUpgradeHold(position.index());
        applied = new AppliedState(
                position,
                setBack.index() == position.index() ? setBack.stampMicros() : stampMicros,
                changes.eventsHash(),
                state.lastIds(),
                state.retention(),
                state.level(),
                state.upgradeHold(),
                setBack,
                state.outageEnd(),
                state.lastReservationBelowLevelThree());
        marks.applied(applied);
        return answer;
    }

    // Adopts an upgrade hold reported by another node, but only once its log index is reached, so that earlier entries
    // have the same result on all nodes.
    private void takeUpgradeHold(long index) {
        UpgradeHold heard = reportedUpgradeHold.get();
        if (heard.index() <= index) {
            state.restore(heard);
        }
    }

    private static Request decode(LogEntry entry) {
        try {
            return CommandCodec.decode(entry.command());
        } catch (CorruptDataException e) {
            throw new CorruptDataException("log entry " + entry.index() + ": " + e.getMessage(), e);
        }
    }

    private SeatAnswer apply(LogEntry entry, Request request, long stampMicros) {
        LogPosition position = entry.position();
        List<Reservation> forgotten = state.forget(Micros.toInstant(stampMicros));
        changes.forgot(forgotten);
        calendars.forget(forgotten);
        versions.left(position.index(), forgotten, state);
        return request.requestId().isEmpty()
                ? decide(request, position, stampMicros)
                : requestIds.once(
                        request, entry.command(), position, stampMicros, () -> decide(request, position, stampMicros));
    }

    private SeatAnswer decide(Request request, LogPosition position, long stampMicros) {
        Instant stamp = Micros.toInstant(stampMicros);
        Actor actor = rules.withRights(state, request.actor(), stamp, request.command());
        Decision decision = rules.apply(
                state,
                stamp,
                request.command(),
                rules.decide(state, actor, stamp, request.command()),
                event -> happens(position.index(), stamp, event));
        if (request.command() instanceof SeatCommand.SetPicture set) {
            set.change()
                    .upload()
                    .ifPresent(upload ->
                            changes.uploaded(upload, decision, state.pictures().hashes()));
        }
        requestIds.applied(request.command(), stampMicros);
        changes.happened(position, stampMicros, actor, decision);
        presence.applied(request.command(), stamp, state);
        return new SeatAnswer(decision.outcome(), position);
    }

    private void happens(long index, Instant stamp, SeatEvent event) {
        versions.happens(index, event, state);
        state.apply(event);
        event.changed().ifPresent(accounts::happens);
        event.changed().ifPresent(roles::happens);
        calendars.happened(event, stamp);
        UpgradeHold.of(index, event).ifPresent(state::restore);
        if (event instanceof SeatEvent.TimeSetBack(Instant before, Instant now)) {
            setBack = new LatestTimeReset(index, Micros.of(now));
            requestIds.timeSetBack(setBack);
        } else if (event instanceof NamesEvent) {
            history.changes();
        } else if (event instanceof SeatEvent.Changed changed && changed.cause() == Cause.USER_ERASED) {
            changes.eraseRoomAnswers(((User) changed.record()).id(), records);
        }
    }

    private void write() {
        long keptFrom = requestIds.keptFrom(applied.position().index() + 1);
        StateChange change = changes.change(applied, calendars.takeUnwritten(), requestIds.unwritten(), keptFrom);
        records.write(change);
        if (!change.pictures().isEmpty()) {
            picturesVersion += 1;
        }
        requestIds.written();
        changes = new PendingWrite(applied.eventsHash());
    }

    private void publish() {
        accounts.publish(state);
        state.loans().prepareOrders();
        published = published(dropDue.of(state, this::findPast));
    }

    private Published published(Optional<Instant> nextDrop) {
        return new Published(
                applied,
                state.nextDue(),
                state.draws().nextDue(),
                outages.nextHeartbeat(state, Micros.toInstant(applied.stampMicros())),
                nextDrop,
                state.cluster(),
                state.ownTexts(),
                state.defaultLanguage(),
                state.messages().size(),
                state.messages().webhooks());
    }

    /** Returns the fixed limits that the rules use. Thread-safe. */
    public Policy policy() {
        return policy;
    }

    @Override
    public long appliedIndex() {
        return published.applied().position().index();
    }

    @Override
    public boolean knows(byte[] command) {
        return CommandCodec.knows(command);
    }

    @Override
    public StateReport report() {
        AppliedState now = published.applied();
        return new StateReport(
                Level.NEWEST.number(),
                now.level().number(),
                now.position().index(),
                upgradeHold().encoded(),
                marks.with(now));
    }

    @Override
    public void heard(StateReport report) {
        reportedUpgradeHold.accumulateAndGet(UpgradeHold.decode(report.upgradeHold()), UpgradeHold::newer);
    }

    /** Returns the cluster's level as of {@link #appliedIndex}. Thread-safe. */
    public Level level() {
        return published.applied().level();
    }

    /** Returns the newest upgrade hold that this node has applied or received from other nodes. Thread-safe. */
    public UpgradeHold upgradeHold() {
        return published.applied().upgradeHold().newer(reportedUpgradeHold.get());
    }

    /** Thread-safe. */
    public PresenceWatch presence() {
        return presence;
    }

    /** Returns the state in memory. Only for queries on the main loop's thread. */
    public SeatState state() {
        return state;
    }

    /** Returns the outcome of an earlier request, if its id is still remembered. Only for the main loop's thread. */
    public Optional<Outcome> outcomeOf(UserId user, String requestId) {
        return requestIds.answerTo(user, requestId).map(SeatAnswer::outcome);
    }

    /** Like {@link #outcomeOf(UserId, String)}, but only if the request had this input hash. */
    public Optional<Outcome> outcomeOf(UserId user, String requestId, String inputHash) {
        return requestIds.answerTo(user, requestId, inputHash).map(SeatAnswer::outcome);
    }

    /**
     * Returns a log index since which the branch's seats and reservations have not changed. Nodes of a cluster with the
     * same version show the same seats as taken, except for seats that become free as time passes. The version may
     * decrease after a {@link #reload}. Only for the main loop's thread.
     */
    public long version(String branch) {
        return versions.of(branch);
    }

    /** Returns the highest version of all branches. Only for the main loop's thread. */
    public long version() {
        return versions.newest();
    }

    /** Only for queries on the main loop's thread. */
    public CalendarChanges calendarChanges() {
        return calendars;
    }

    /** Returns the seat catalogue's version, which ignores reservations. Only for the main loop's thread. */
    public long catalogueVersion() {
        return versions.catalogue();
    }

    /**
     * Registers a listener that runs on the main loop's thread whenever there are new events on disk, and after a
     * {@link #reload}. The listener must not block or throw. Thread-safe.
     */
    public void whenChanged(Runnable listener) {
        whenChanged.add(listener);
    }

    /** Returns the state's current time, which is the newest applied time stamp. Thread-safe. */
    public Instant now() {
        return Micros.toInstant(published.applied().stampMicros());
    }

    /** Returns when the next {@code Tick} is due. Thread-safe. */
    public Optional<Instant> nextDue() {
        return published.nextDue();
    }

    /** Returns when the next {@code ServeDraw} is due. Thread-safe. */
    public Optional<Instant> nextDraw() {
        return published.nextDraw();
    }

    /** Returns when a {@code Tick} must show that the cluster is up; see {@link OutageDetector}. Thread-safe. */
    public Optional<Instant> nextHeartbeat() {
        return published.nextHeartbeat();
    }

    /** Returns when the latest outage ended, or the epoch if there has been none. Thread-safe. */
    public Instant outageEnd() {
        return published.applied().outageEnd();
    }

    /** Returns when the next {@code DropHistory} is due, or empty if history is kept forever. Thread-safe. */
    public Optional<Instant> nextDrop() {
        return published.nextDrop();
    }

    /** Returns the cluster's identity, or empty until its first command is applied. Thread-safe. */
    public Optional<Cluster> cluster() {
        return published.cluster();
    }

    /** Returns {@link SeatState#ownTexts} as of {@link #appliedIndex}. Thread-safe. */
    public List<OwnTexts> ownTexts() {
        return published.ownTexts();
    }

    /** Returns {@link SeatState#defaultLanguage} as of {@link #appliedIndex}. Thread-safe. */
    public String defaultLanguage() {
        return published.defaultLanguage();
    }

    /** Returns the number of queued messages. Thread-safe. */
    public int messagesWaiting() {
        return published.messages();
    }

    /** Returns the number of disabled webhooks. Thread-safe. */
    public long webhooksOff() {
        return published.webhooks().stream().filter(each -> !each.isOn()).count();
    }

    /** Returns the user's current rights, or empty if this node doesn't know the user yet. Thread-safe. */
    public Optional<Rights> rightsOf(UserId user) {
        return user.value() <= published.applied().lastIds().user() ? Optional.of(roles.of(user)) : Optional.empty();
    }

    /** Thread-safe. */
    public UserRoles roles() {
        return roles;
    }

    /** Thread-safe. */
    public AccountWatch accounts() {
        return accounts;
    }

    /** Reads the content of a picture from disk. Thread-safe, but must not be called on the main loop. */
    public Optional<Picture.Content> picture(String hash) {
        return records.picture(hash);
    }

    /** Returns a number that increases after the pictures on disk have changed. Thread-safe. */
    public long picturesVersion() {
        return picturesVersion;
    }

    /** Reads a past reservation from disk. Thread-safe, but must not be called on the main loop. */
    public Optional<Reservation> past(ReservationId id) {
        return records.past(id);
    }

    /**
     * Reads up to {@code max} of a user's past reservations, highest number first. Must not be called on the main loop.
     */
    public List<Reservation> pastOf(UserId user, int max) {
        return records.pastOf(user, max);
    }

    /**
     * Reads all users' past reservations in descending order, starting at {@code last}. Must not be called on the main
     * loop.
     */
    public List<Reservation> pastUpTo(ReservationId last, int max) {
        return records.pastUpTo(last, max);
    }

    /** Thread-safe. */
    public History history() {
        return history;
    }

    @Override
    public long oldBeforeMicros() {
        return Micros.of(history.names().droppedBefore());
    }

    /** Returns the rolling hash of all events applied up to {@link #appliedIndex}. Thread-safe. */
    public long eventsHash() {
        return published.applied().eventsHash();
    }

    /** Finds a past reservation for the rules, even if the entry that ended it is not on disk yet. */
    private Optional<Reservation> findPast(ReservationId id) {
        return id.value() < state.retention().next() ? Optional.empty() : changes.past(id, records);
    }
}
