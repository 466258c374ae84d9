package dlsms.sim;

import dlsms.core.codec.CorruptDataException;
import dlsms.core.model.value.Level;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.NewestLevel;
import dlsms.core.storage.StateChange;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.LogReadRequest;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RecoveredState;
import dlsms.engine.raft.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's simulated data folder: hard state, log, state and a staged snapshot. All writes share one journal: a synced
 * write makes all earlier writes durable, and a crash keeps only a prefix of the unsynced writes.
 */
final class SimulatedDisk {
    /** A write that a crash may lose. */
    private sealed interface Unsynced {
        record State(StateChange change) implements Unsynced {}

        record Compaction(LogBase base) implements Unsynced {}
    }

    /**
     * A snapshot that is being received.
     *
     * @param chunksReceived the number of chunks received
     */
    private record Staged(SimulatedSnapshot snapshot, int chunksReceived) {}

    private final NodeId node;
    private final long number;
    private Membership founders;
    private HardState hardState = HardState.INITIAL;
    private LogBase durableBase = LogBase.NONE; // the log base that survives a crash
    private LogBase base = LogBase.NONE; // the log base that the running process sees
    private final List<LogEntry> entries = new ArrayList<>();
    private final List<MembershipAt> memberships = new ArrayList<>();
    private final List<StateChange> synced = new ArrayList<>();
    private final List<Unsynced> unsynced = new ArrayList<>();
    private MemoryLibraryRecords records = newRecords();
    private Optional<Staged> staged = Optional.empty();
    private boolean damaged;

    /** @param founders the founding members, or {@link Membership#NONE} if the node must still fetch them */
    SimulatedDisk(NodeId node, long number, Membership founders) {
        this.node = node;
        this.number = number;
        this.founders = founders;
    }

    NodeId node() {
        return node;
    }

    long number() {
        return number;
    }

    Membership founders() {
        return founders;
    }

    void setFounders(Membership known) {
        founders = known;
    }

    HardState hardState() {
        return hardState;
    }

    LogBase base() {
        return base;
    }

    long lastIndex() {
        return durableBase.index() + entries.size();
    }

    LogPosition last() {
        return entries.isEmpty() ? durableBase.position() : entries.getLast().position();
    }

    /** Returns the rolling hash at the index, or 0 if it is unknown or the index is 0. */
    long chainAt(long index) {
        if (index == durableBase.index()) {
            return durableBase.chain();
        }
        return index > durableBase.index() && index <= lastIndex()
                ? entry(index).chain()
                : 0;
    }

    /** Returns the position of the entry at {@code index}, or {@link LogPosition#NONE} if it is unknown. */
    LogPosition positionAt(long index) {
        if (index == durableBase.index()) {
            return durableBase.position();
        }
        return index > durableBase.index() && index <= lastIndex()
                ? entry(index).position()
                : LogPosition.NONE;
    }

    /**
     * Returns whether the log has the rolling hash {@code chain} at {@code index}. Compacted entries count as matching,
     * because they were checked when they were committed.
     */
    boolean hasChainAt(long index, long chain) {
        return index < durableBase.index() || index <= lastIndex() && chainAt(index) == chain;
    }

    /** Returns whether this log matches the other log up to {@code index}, ignoring compacted entries. */
    boolean matches(SimulatedDisk other, long index) {
        return index < other.durableBase.index() || hasChainAt(index, other.chainAt(index));
    }

    /** Returns the entry at an index after the log base. */
    LogEntry entry(long index) {
        return entries.get(Math.toIntExact(index - durableBase.index() - 1));
    }

    /** Returns the newest membership in the log. */
    MembershipAt membership() {
        return memberships.isEmpty() ? new MembershipAt(0, founders) : memberships.getLast();
    }

    /** Returns the number of membership changes after {@code index}. */
    long membershipsAfter(long index) {
        return memberships.stream().filter(each -> each.index() > index).count();
    }

    /** Writes and syncs, so that this write and all earlier writes survive a crash. */
    void write(Optional<HardState> newHardState, List<LogEntry> newEntries) {
        newHardState.ifPresent(each -> hardState = each);
        if (!newEntries.isEmpty()) {
            long from = newEntries.getFirst().index();
            entries.subList(Math.toIntExact(from - durableBase.index() - 1), entries.size())
                    .clear();
            entries.addAll(newEntries);
            memberships.removeIf(each -> each.index() >= from);
            newEntries.stream()
                    .filter(each -> each.kind() == LogEntry.Kind.MEMBERS)
                    .map(each -> new MembershipAt(each.index(), Membership.decode(each.command())))
                    .forEach(memberships::add);
        }
        sync();
    }

    /** Does not sync, so a crash may undo the change. */
    void write(StateChange change) {
        unsynced.add(new Unsynced.State(change));
        records.write(change);
    }

    /** Does not sync, so a crash may undo the change. */
    LogBase compact(long throughIndex) {
        if (throughIndex > base.index()) {
            LogPosition position = entry(throughIndex).position();
            base = new LogBase(position, chainAt(throughIndex));
            unsynced.add(new Unsynced.Compaction(base));
        }
        return base;
    }

    /** Makes all earlier writes durable. */
    void sync() {
        for (Unsynced each : unsynced) {
            switch (each) {
                case Unsynced.State(StateChange change) -> synced.add(change);
                case Unsynced.Compaction(LogBase newer) -> dropUpTo(newer);
            }
        }
        unsynced.clear();
    }

    private void dropUpTo(LogBase newer) {
        entries.subList(0, Math.toIntExact(newer.index() - durableBase.index())).clear();
        durableBase = newer;
        while (memberships.size() > 1 && memberships.get(1).index() <= newer.index()) {
            memberships.removeFirst();
        }
    }

    int unsyncedWrites() {
        return unsynced.size();
    }

    /** Simulates a crash that only the first {@code kept} unsynced writes survive. */
    void crash(int kept) {
        boolean loses = kept < unsynced.size();
        unsynced.subList(kept, unsynced.size()).clear();
        sync();
        base = durableBase;
        if (loses) {
            reload();
        }
    }

    private void reload() {
        records = newRecords();
        synced.forEach(records::write);
    }

    /** Returns an empty state of the previous release's level, so that a run can raise it. */
    private static MemoryLibraryRecords newRecords() {
        return NewestLevel.at(Level.OLDEST, new MemoryLibraryRecords());
    }

    MemoryLibraryRecords records() {
        return records;
    }

    /** Corrupts the disk, so that the next read fails. */
    void damage() {
        damaged = true;
    }

    boolean isDamaged() {
        return damaged;
    }

    private void checkIntact() {
        if (damaged) {
            throw new CorruptDataException("a checksum of disk " + number + " is wrong");
        }
    }

    RecoveredState restore(long appliedIndex, long suffixBytesMax, long suffixEntriesMax) {
        checkIntact();
        long applied = Math.min(appliedIndex, lastIndex());
        long from = applied;
        long bytes = 0;
        while (from > base.index()
                && (from == applied || bytes < suffixBytesMax && applied - from < suffixEntriesMax)) {
            bytes += entry(from).size();
            from -= 1;
        }
        List<LogEntry> suffix =
                List.copyOf(entries.subList(Math.toIntExact(from - durableBase.index()), entries.size()));
        return new RecoveredState(hardState, base, terms(), List.copyOf(memberships), suffix, appliedIndex);
    }

    private List<LogPosition> terms() {
        var terms = new ArrayList<LogPosition>();
        for (LogEntry entry : entries.subList(Math.toIntExact(base.index() - durableBase.index()), entries.size())) {
            if (terms.isEmpty() || terms.getLast().term() != entry.term()) {
                terms.add(entry.position());
            }
        }
        return List.copyOf(terms);
    }

    List<LogEntry> read(LogReadRequest wanted) {
        checkIntact();
        var found = new ArrayList<LogEntry>();
        long bytes = 0;
        for (long index = wanted.fromIndex(); index > base.index() && index <= lastIndex(); index++) {
            bytes += entry(index).size();
            if (!found.isEmpty() && bytes > wanted.bytesMax()) {
                break;
            }
            found.add(entry(index));
        }
        return List.copyOf(found);
    }

    long bytes() {
        return entries.stream().mapToLong(LogEntry::size).sum();
    }

    /** Returns a snapshot of the current state. */
    SimulatedSnapshot snapshot(long id) {
        checkIntact();
        LogPosition applied = records.applied();
        var all = new ArrayList<>(synced);
        unsynced.forEach(each -> {
            if (each instanceof Unsynced.State(StateChange change)) {
                all.add(change);
            }
        });
        var meta = new SnapshotMeta(id, new LogBase(applied, chainAt(applied.index())), membershipAt(applied.index()));
        return new SimulatedSnapshot(meta, all);
    }

    private MembershipAt membershipAt(long index) {
        return memberships.stream()
                .filter(each -> each.index() <= index)
                .reduce((older, newer) -> newer)
                .orElse(new MembershipAt(0, founders));
    }

    /** Starts or resumes receiving a snapshot, dropping any other. Returns the number of the next expected chunk. */
    int stage(SimulatedSnapshot snapshot) {
        if (!isStaged(snapshot.meta())) {
            staged = Optional.of(new Staged(snapshot, 0));
        }
        return staged.orElseThrow().chunksReceived();
    }

    private boolean isStaged(SnapshotMeta meta) {
        return staged.filter(each -> each.snapshot().meta().equals(meta)).isPresent();
    }

    /** Returns the number of the next expected chunk, or empty if another snapshot has been staged since. */
    Optional<Integer> nextExpectedChunk(SimulatedSnapshot snapshot) {
        return staged.filter(each -> each.snapshot().meta().equals(snapshot.meta()))
                .map(Staged::chunksReceived);
    }

    /** Accepts the chunk if it is the next expected one, and returns whether the snapshot is complete. */
    boolean acceptChunk(SimulatedSnapshot snapshot, int chunk) {
        if (nextExpectedChunk(snapshot).filter(next -> next == chunk).isPresent()) {
            staged = Optional.of(new Staged(snapshot, chunk + 1));
        }
        return nextExpectedChunk(snapshot)
                .filter(next -> next == snapshot.chunks())
                .isPresent();
    }

    /** Returns whether this snapshot has been received completely. */
    boolean hasStaged(SnapshotMeta meta) {
        return isStaged(meta)
                && staged.orElseThrow().chunksReceived()
                        == staged.orElseThrow().snapshot().chunks();
    }

    /** Atomically and durably replaces log and state with the staged snapshot, raising the term if necessary. */
    void install(SnapshotMeta meta) {
        long term = meta.base().position().term();
        if (term > hardState.term()) {
            hardState = new HardState(term, Optional.empty());
        }
        unsynced.clear();
        entries.clear();
        durableBase = meta.base();
        base = durableBase;
        memberships.clear();
        memberships.add(meta.membership());
        synced.clear();
        synced.addAll(staged.orElseThrow().snapshot().changes());
        reload();
        staged = Optional.empty();
    }
}
