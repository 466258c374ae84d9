package dlsms.core.statemachine;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.Cluster;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Picture;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.UpgradeHold;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Decision;
import dlsms.core.rules.LibraryRules;
import dlsms.core.storage.AppliedState;
import dlsms.core.storage.LatestTimeReset;
import dlsms.core.storage.LibraryRecords;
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
public final class LibraryMachine implements StateMachine {

    private final LibraryRecords records;
    private final Policy policy;
    private final OutageDetector outages;
    private final int requestIdsMax;
    private final LibraryRules rules;
    private LibraryState state;
    private RequestDeduplicator deduplicator;
    private HistoryExpiryCache historyExpiry;
    private AppliedState applied;
    private LatestTimeReset setBack;
    private PendingWrite pendingWrite;
    private BranchVersions versions;
    private CalendarChanges calendars;
    private final HashCheckpoints hashCheckpoints = new HashCheckpoints();
    private final UserAccessCache userAccess = new UserAccessCache();
    private final AccountTracker accounts = new AccountTracker();
    private final PresenceTracker presence = new PresenceTracker();
    private final HistoryReader history;
    private volatile PublishedState published;
    private volatile long picturesVersion; // only the main loop writes it
    private final AtomicReference<UpgradeHold> reportedUpgradeHold = new AtomicReference<>(UpgradeHold.NONE);
    private final List<Runnable> onStateChanged = new CopyOnWriteArrayList<>();

    /**
     * Loads the state from the records.
     *
     * @throws CorruptDataException if they can't be read
     */
    public LibraryMachine(LibraryRecords records, Policy policy) {
        this(records, policy, OutageDetector.DEFAULT);
    }

    public LibraryMachine(LibraryRecords records, Policy policy, OutageDetector outages) {
        this(records, policy, outages, RequestDeduplicator.REQUEST_IDS_MAX);
    }

    LibraryMachine(LibraryRecords records, Policy policy, OutageDetector outages, int requestIdsMax) {
        this.records = records;
        this.policy = policy;
        this.outages = outages;
        this.requestIdsMax = requestIdsMax;
        this.history =
                new HistoryReader(records, () -> published.applied().retention().names());
        this.rules = new LibraryRules(policy, this::findPast);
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
        deduplicator = new RequestDeduplicator(records, requestIdsMax);
        var loaded = new LibraryState(policy);
        AppliedState loadedApplied = records.load(loaded);
        setBack = loadedApplied.setBack();
        deduplicator.onTimeSetBack(setBack);
        deduplicator.load(loadedApplied.stampMicros());
        state = loaded;
        applied = loadedApplied;
        pendingWrite = new PendingWrite(applied.eventsHash());
        historyExpiry = new HistoryExpiryCache();
        versions = new BranchVersions(applied.position().index());
        calendars = new CalendarChanges(records.calendarChanges(), state, this::now);
        picturesVersion += 1;
        hashCheckpoints.clear();
        history.incrementVersion();
        accounts.load(state);
        userAccess.load(state.users());
        presence.load(state);
        publish();
        onStateChanged.forEach(Runnable::run);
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
        boolean hasEvents = !pendingWrite.events().isEmpty();
        try {
            write();
        } catch (DiskException e) {
            // The changes are in memory although the write failed, so readers must see the matching index.
            published = published(published.nextDrop());
            throw e;
        }
        publish();
        if (hasEvents) {
            onStateChanged.forEach(Runnable::run);
        }
        return answers;
    }

    private CommandAnswer apply(LogEntry entry) {
        LogPosition position = entry.position();
        if (position.index() != applied.position().index() + 1) {
            throw new IllegalStateException("entry " + entry + " can't be applied after " + applied.position());
        }
        // A new leader's clock may lag slightly. The state's time never goes backwards unless an operator resets it.
        long stampMicros = Math.max(applied.stampMicros(), entry.stampMicros());
        Instant stamp = Micros.toInstant(stampMicros);
        if (outages.isOutage(state, Micros.toInstant(applied.stampMicros()), stamp)) {
            state.recordOutageEnd(stamp);
        }
        CommandAnswer answer = switch (entry.kind()) {
            case NOOP, MEMBERS -> new CommandAnswer(new Outcome.Done(), position);
            case COMMAND -> apply(entry, decode(entry), stampMicros);
        };
        adoptUpgradeHold(position.index());
        applied = new AppliedState(
                position,
                setBack.index() == position.index() ? setBack.stampMicros() : stampMicros,
                pendingWrite.eventsHash(),
                state.lastIds(),
                state.retention(),
                state.level(),
                state.upgradeHold(),
                setBack,
                state.outageEnd(),
                state.lastReservationBelowLevelThree());
        hashCheckpoints.onApplied(applied);
        return answer;
    }

    // Adopts an upgrade hold reported by another node, but only once its log index is reached, so that earlier entries
    // have the same result on all nodes.
    private void adoptUpgradeHold(long index) {
        UpgradeHold reported = reportedUpgradeHold.get();
        if (reported.index() <= index) {
            state.restore(reported);
        }
    }

    private static Request decode(LogEntry entry) {
        try {
            return CommandCodec.decode(entry.command());
        } catch (CorruptDataException e) {
            throw new CorruptDataException("log entry " + entry.index() + ": " + e.getMessage(), e);
        }
    }

    private CommandAnswer apply(LogEntry entry, Request request, long stampMicros) {
        LogPosition position = entry.position();
        List<Reservation> evicted = state.evict(Micros.toInstant(stampMicros));
        pendingWrite.addEvicted(evicted);
        calendars.onEvicted(evicted);
        versions.onEvicted(position.index(), evicted, state);
        return request.requestId().isEmpty()
                ? decide(request, position, stampMicros)
                : deduplicator.applyOnce(
                        request, entry.command(), position, stampMicros, () -> decide(request, position, stampMicros));
    }

    private CommandAnswer decide(Request request, LogPosition position, long stampMicros) {
        Instant stamp = Micros.toInstant(stampMicros);
        Actor actor = rules.withRights(state, request.actor(), stamp, request.command());
        Decision decision = rules.apply(
                state,
                stamp,
                request.command(),
                rules.decide(state, actor, stamp, request.command()),
                event -> applyEvent(position.index(), stamp, event));
        if (request.command() instanceof LibraryCommand.SetPicture set) {
            set.change()
                    .upload()
                    .ifPresent(upload -> pendingWrite.addUpload(
                            upload, decision, state.pictures().hashes()));
        }
        deduplicator.onApplied(request.command(), stampMicros);
        pendingWrite.addDecision(position, stampMicros, actor, decision);
        presence.onApplied(request.command(), stamp, state);
        return new CommandAnswer(decision.outcome(), position);
    }

    private void applyEvent(long index, Instant stamp, LibraryEvent event) {
        versions.beforeEvent(index, event, state);
        state.apply(event);
        event.changed().ifPresent(accounts::onChange);
        event.changed().ifPresent(userAccess::onChange);
        calendars.afterEvent(event, stamp);
        UpgradeHold.of(index, event).ifPresent(state::restore);
        if (event instanceof LibraryEvent.TimeSetBack(Instant before, Instant now)) {
            setBack = new LatestTimeReset(index, Micros.of(now));
            deduplicator.onTimeSetBack(setBack);
        } else if (event instanceof NameRetentionEvent) {
            history.incrementVersion();
        } else if (event instanceof LibraryEvent.Changed changed && changed.cause() == Cause.USER_ERASED) {
            pendingWrite.eraseRoomAnswers(((User) changed.record()).id(), records);
        }
    }

    private void write() {
        long keptFrom = deduplicator.oldestIndexOr(applied.position().index() + 1);
        StateChange change =
                pendingWrite.toStateChange(applied, calendars.takeUnwritten(), deduplicator.unwritten(), keptFrom);
        records.write(change);
        if (!change.pictures().isEmpty()) {
            picturesVersion += 1;
        }
        deduplicator.markWritten();
        pendingWrite = new PendingWrite(applied.eventsHash());
    }

    private void publish() {
        accounts.publish(state);
        state.loans().prepareOrders();
        published = published(historyExpiry.of(state, this::findPast));
    }

    private PublishedState published(Optional<Instant> nextDrop) {
        return new PublishedState(
                applied,
                state.nextDue(),
                state.draws().nextDue(),
                outages.nextHeartbeat(state, Micros.toInstant(applied.stampMicros())),
                nextDrop,
                state.cluster(),
                state.customTexts(),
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
    public boolean supports(byte[] command) {
        return CommandCodec.supports(command);
    }

    @Override
    public StateReport report() {
        AppliedState now = published.applied();
        return new StateReport(
                Level.NEWEST.number(),
                now.level().number(),
                now.position().index(),
                upgradeHold().encode(),
                hashCheckpoints.including(now));
    }

    @Override
    public void onPeerReport(StateReport report) {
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
    public PresenceTracker presence() {
        return presence;
    }

    /** Returns the state in memory. Only for queries on the main loop's thread. */
    public LibraryState state() {
        return state;
    }

    /** Returns the outcome of an earlier request, if its id is still remembered. Only for the main loop's thread. */
    public Optional<Outcome> outcomeOf(UserId user, String requestId) {
        return deduplicator.answerTo(user, requestId).map(CommandAnswer::outcome);
    }

    /** Like {@link #outcomeOf(UserId, String)}, but only if the request had this input hash. */
    public Optional<Outcome> outcomeOf(UserId user, String requestId, String inputHash) {
        return deduplicator.answerTo(user, requestId, inputHash).map(CommandAnswer::outcome);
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
    public void onStateChanged(Runnable listener) {
        onStateChanged.add(listener);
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

    /** Returns {@link LibraryState#customTexts} as of {@link #appliedIndex}. Thread-safe. */
    public List<CustomTexts> customTexts() {
        return published.customTexts();
    }

    /** Returns {@link LibraryState#defaultLanguage} as of {@link #appliedIndex}. Thread-safe. */
    public String defaultLanguage() {
        return published.defaultLanguage();
    }

    /** Returns the number of queued messages. Thread-safe. */
    public int queuedMessageCount() {
        return published.queuedMessages();
    }

    /** Returns the number of disabled webhooks. Thread-safe. */
    public long disabledWebhookCount() {
        return published.webhooks().stream().filter(each -> !each.isEnabled()).count();
    }

    /** Returns the user's current rights, or empty if this node doesn't know the user yet. Thread-safe. */
    public Optional<Rights> rightsOf(UserId user) {
        return user.value() <= published.applied().lastIds().user()
                ? Optional.of(userAccess.rightsOf(user))
                : Optional.empty();
    }

    /** Thread-safe. */
    public UserAccessCache userAccess() {
        return userAccess;
    }

    /** Thread-safe. */
    public AccountTracker accounts() {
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
    public List<Reservation> pastReservationsUpTo(ReservationId last, int max) {
        return records.pastReservationsUpTo(last, max);
    }

    /** Thread-safe. */
    public HistoryReader history() {
        return history;
    }

    @Override
    public long retentionCutoffMicros() {
        return Micros.of(history.nameRetention().droppedBefore());
    }

    /** Returns the rolling hash of all events applied up to {@link #appliedIndex}. Thread-safe. */
    public long eventsHash() {
        return published.applied().eventsHash();
    }

    /** Finds a past reservation for the rules, even if the entry that ended it is not on disk yet. */
    private Optional<Reservation> findPast(ReservationId id) {
        return id.value() < state.retention().oldestKept() ? Optional.empty() : pendingWrite.past(id, records);
    }
}
