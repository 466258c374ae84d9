package dlsms.sim;

import static dlsms.sim.Invariant.COMMITTED_NOT_CUT;
import static dlsms.sim.Invariant.COMMITTED_ON_MAJORITY;
import static dlsms.sim.Invariant.COMMIT_BY_OWN_TERM;
import static dlsms.sim.Invariant.LEADER_APPEND_ONLY;
import static dlsms.sim.Invariant.LEADER_COMPLETENESS;
import static dlsms.sim.Invariant.LEADER_NEVER_INSTALLS;
import static dlsms.sim.Invariant.LOG_MATCHING;
import static dlsms.sim.Invariant.LOG_SHAPE;
import static dlsms.sim.Invariant.MATCH_IS_DURABLE;
import static dlsms.sim.Invariant.MEMORY_IS_DISK;
import static dlsms.sim.Invariant.ONE_CHANGE_AT_A_TIME;
import static dlsms.sim.Invariant.STATE_MACHINE_SAFETY;

import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus.PeerStatus;
import dlsms.engine.raft.SnapshotMeta;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the invariants of the logs on disk and of the committed entries. */
final class LogInvariants {
    /** @param witnessTerm the term of the first node that was seen to commit the entry */
    private record Committed(LogPosition position, long chain, long witnessTerm) {}

    private final InvariantChecker checker;
    private final Disks disks;
    private final SortedMap<LogPosition, Long> chains = new TreeMap<>();
    private final SortedMap<Long, Committed> committed = new TreeMap<>();
    private final SortedMap<NodeId, Long> lowestWritten = new TreeMap<>();
    private final SortedSet<NodeId> installed = new TreeSet<>();
    private Membership membership;

    LogInvariants(InvariantChecker watch, Disks disks, Membership founders) {
        this.membership = founders;
        this.checker = watch;
        this.disks = disks;
        committed.put(0L, new Committed(LogPosition.NONE, 0, 0));
    }

    long highestCommitted() {
        return committed.lastKey();
    }

    /** Returns the newest committed membership. */
    Membership committedMembership() {
        return membership;
    }

    /** Called before a log write reaches the disk. */
    void beforeWrite(NodeId node, long commitIndex, LogWrite write) {
        List<LogEntry> entries = write.entries();
        if (entries.isEmpty()) {
            return;
        }
        long first = entries.getFirst().index();
        lowestWritten.merge(node, first, Math::min);
        checker.check(
                COMMITTED_NOT_CUT,
                first > commitIndex,
                () -> node + " writes from " + first + " on, but has committed " + commitIndex);
        checkShape(node, write.hardState().orElse(disks.of(node).hardState()).term(), entries);
        entries.forEach(entry -> checkLogMatching(node, entry));
    }

    private void checkShape(NodeId node, long term, List<LogEntry> entries) {
        SimulatedDisk disk = disks.of(node);
        long before = entries.getFirst().index() - 1;
        checker.check(
                LOG_SHAPE,
                before >= disk.base().index() && before <= disk.lastIndex(),
                () -> node + " writes after " + before + ", its log begins after " + disk.base() + " and ends at "
                        + disk.last());
        LogPosition previous = disk.positionAt(before);
        long chain = disk.chainAt(before);
        for (LogEntry entry : entries) {
            LogPosition ahead = previous;
            boolean fits = entry.index() == ahead.index() + 1
                    && entry.term() >= ahead.term()
                    && entry.term() <= term
                    && entry.follows(chain);
            checker.check(LOG_SHAPE, fits, () -> node + " writes " + entry + " after " + ahead + " in term " + term);
            previous = entry.position();
            chain = entry.chain();
        }
    }

    private void checkLogMatching(NodeId node, LogEntry entry) {
        Long known = chains.putIfAbsent(entry.position(), entry.chain());
        checker.check(
                LOG_MATCHING,
                known == null || known == entry.chain(),
                () -> node + " holds another " + entry + " than somebody before");
    }

    /** Called after a write has reached the disk, or after the disk has lost data. */
    void afterWrite(NodeId node) {
        checkCommittedOnMajority("after a write of " + node);
    }

    private void checkCommittedOnMajority(String when) {
        Committed newest = committed.get(committed.lastKey());
        checker.check(
                COMMITTED_ON_MAJORITY,
                disks.isOnAtLeastHalf(membership, newest.position().index(), newest.chain()),
                () -> newest.position() + " is committed, but lacking on a majority of " + membership + " " + when);
    }

    /** Called before a snapshot replaces a node's log and state. */
    void beforeInstall(NodeId node, long commitIndex, SnapshotMeta meta) {
        installed.add(node);
        LogBase base = meta.base();
        checker.check(
                COMMITTED_NOT_CUT,
                base.index() > commitIndex,
                () -> node + " installs " + meta + ", but has committed " + commitIndex);
        Committed known = committed.get(base.index());
        checker.check(
                STATE_MACHINE_SAFETY,
                known != null && known.chain() == base.chain(),
                () -> node + " installs " + meta + ", where " + known + " is committed");
    }

    /** Called after a node has compacted its log up to {@code base}. */
    void afterCompaction(NodeId node, LogBase base) {
        SimulatedDisk disk = disks.of(node);
        recordCommittedUpTo(base.index(), disk, disk.hardState().term());
        checkMatchesCommitted(node, base.index(), base.chain());
    }

    /** Called after a turn of a node whose disk has failed. */
    void afterTurnWithFailedDisk(NodeId node) {
        lowestWritten.remove(node);
        installed.remove(node);
    }

    /** Called after each turn of a node. */
    void afterTurn(NodeObservation before, NodeObservation after) {
        checkLeaderAppendOnly(before, after);
        checkMemoryMatchesDisk(after);
        checkCommitByOwnTerm(before, after);
        checkCommit(before, after);
        checkMatchesAreDurable(after);
        checkOneChangeAtATime(after);
        checkLeaderNeverInstalls(before, after);
    }

    // Checks that a leader has at most one uncommitted membership change. Changes from earlier terms may be committed
    // without its knowledge, but its own cannot.
    private void checkOneChangeAtATime(NodeObservation leader) {
        SimulatedDisk disk = disks.of(leader.id());
        long changes = disk.membershipsAfter(leader.status().commitIndex());
        long newestTerm = disk.positionAt(disk.membership().index()).term();
        boolean its = leader.isLeader()
                && changes > 0
                && newestTerm == leader.status().term();
        long committedTerm = disk.positionAt(leader.status().commitIndex()).term();
        checker.check(
                ONE_CHANGE_AT_A_TIME,
                !its || changes == 1 && committedTerm == newestTerm,
                () -> leader + " leads with " + changes
                        + " changes of members that are not committed, and has committed " + committedTerm
                        + "'s entries");
    }

    private void checkLeaderNeverInstalls(NodeObservation before, NodeObservation after) {
        checker.check(
                LEADER_NEVER_INSTALLS,
                !installed.remove(after.id()) || !before.isSameLeadership(after),
                () -> "leader " + after.id() + " has installed a snapshot");
    }

    private void checkLeaderAppendOnly(NodeObservation before, NodeObservation after) {
        Long lowest = lowestWritten.remove(after.id());
        boolean cut = lowest != null && lowest <= before.status().last().index();
        checker.check(
                LEADER_APPEND_ONLY,
                !before.isSameLeadership(after) || !cut,
                () -> "leader " + after.id() + " rewrote its log from " + lowest + " on");
    }

    private void checkMemoryMatchesDisk(NodeObservation after) {
        SimulatedDisk disk = disks.of(after.id());
        boolean same = after.status().last().equals(disk.last())
                && disk.hasChainAt(after.status().last().index(), after.status().lastChain())
                && after.status().term() == disk.hardState().term();
        checker.check(
                MEMORY_IS_DISK,
                same,
                () -> after.status() + " but the disk ends at " + disk.last() + " with " + disk.hardState());
    }

    private void checkCommitByOwnTerm(NodeObservation before, NodeObservation after) {
        long index = after.status().commitIndex();
        if (before.isSameLeadership(after) && index > before.status().commitIndex()) {
            SimulatedDisk disk = disks.of(after.id());
            boolean own = disk.positionAt(index).term() == after.status().term();
            checker.check(
                    COMMIT_BY_OWN_TERM,
                    own,
                    () -> after.id() + " leads term " + after.status().term() + " and commits up to " + index);
        }
    }

    private void checkCommit(NodeObservation before, NodeObservation after) {
        SimulatedDisk disk = disks.of(after.id());
        long index = after.status().commitIndex();
        long highest = committed.lastKey();
        if (index <= highest) {
            checkMatchesCommitted(after.id(), index, disk.chainAt(index));
            return;
        }
        checker.check(
                COMMITTED_ON_MAJORITY,
                index <= disk.lastIndex() && isCommitOnMajority(before, after),
                () -> after + " commits " + index + ", its log ends at " + disk.last());
        checkMatchesCommitted(after.id(), highest, disk.chainAt(highest));
        recordCommittedUpTo(
                Math.min(index, disk.lastIndex()), disk, after.status().term());
        checkCommittedOnMajority("as " + after.id() + " commits");
    }

    // Returns whether a majority stores the commit index, under the membership in effect when the leader committed it.
    private boolean isCommitOnMajority(NodeObservation before, NodeObservation after) {
        long index = after.status().commitIndex();
        long chain = disks.of(after.id()).chainAt(index);
        return !after.isLeader()
                || disks.isOnMajority(after.status().membership().membership(), index, chain)
                || disks.isOnMajority(before.status().membership().membership(), index, chain);
    }

    private void recordCommittedUpTo(long index, SimulatedDisk disk, long witnessTerm) {
        for (long each = committed.lastKey() + 1; each <= index; each++) {
            LogEntry entry = disk.entry(each);
            committed.put(each, new Committed(entry.position(), entry.chain(), witnessTerm));
            if (entry.kind() == LogEntry.Kind.MEMBERS) {
                membership = Membership.decode(entry.command());
            }
        }
    }

    private void checkMatchesCommitted(NodeId node, long index, long chain) {
        Committed known = committed.get(index);
        boolean takenAway = index < disks.of(node).base().index();
        checker.check(
                STATE_MACHINE_SAFETY,
                takenAway || known.chain() == chain,
                () -> node + " counts another entry as committed than " + known.position());
    }

    /** Checks committed entries before a node applies them. */
    void beforeApply(NodeId node, long appliedIndex, List<LogEntry> entries) {
        long expected = appliedIndex;
        for (LogEntry entry : entries) {
            expected += 1;
            long next = expected;
            checker.check(
                    STATE_MACHINE_SAFETY,
                    entry.index() == next,
                    () -> node + " applies " + entry + " where " + next + " is due");
            Committed known = committed.get(entry.index());
            checker.check(
                    STATE_MACHINE_SAFETY,
                    known == null || known.chain() == entry.chain(),
                    () -> node + " applies " + entry + " where " + known + " is committed");
        }
    }

    /** Checks that a leader has every entry that was committed in its own term or earlier. */
    void checkLeaderCompleteness(NodeObservation leader) {
        Committed newest = committed.get(committed.lastKey());
        SimulatedDisk disk = disks.of(leader.id());
        checker.check(
                LEADER_COMPLETENESS,
                leader.status().term() < newest.witnessTerm()
                        || disk.hasChainAt(newest.position().index(), newest.chain()),
                () -> leader.id() + " leads term " + leader.status().term() + " without " + newest.position());
    }

    private void checkMatchesAreDurable(NodeObservation leader) {
        if (!leader.isLeader()) {
            return;
        }
        SimulatedDisk own = disks.of(leader.id());
        for (PeerStatus peer : leader.status().peers()) {
            checker.check(
                    MATCH_IS_DURABLE,
                    peer.matchIndex() == 0
                            || disks.allOf(peer.id())
                                    .anyMatch(disk -> isMatchDurable(leader, own, disk, peer.matchIndex())),
                    () -> leader.id() + " believes that " + peer.id() + " holds " + peer.matchIndex() + ", it ends at "
                            + disks.of(peer.id()).last());
        }
    }

    // Returns whether the follower's disk matches up to {@code matchIndex}, or may have been truncated in a later term.
    private static boolean isMatchDurable(
            NodeObservation leader, SimulatedDisk own, SimulatedDisk disk, long matchIndex) {
        return disk.hardState().term() > leader.status().term() || disk.matches(own, matchIndex);
    }
}
