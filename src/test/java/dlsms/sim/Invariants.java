package dlsms.sim;

import dlsms.core.statemachine.LibraryMachine;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.SnapshotMeta;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Observes each action of the nodes and checks the {@link Invariant}s. */
final class Invariants {
    private final InvariantChecker checker;
    private final LogInvariants logs;
    private final VoteInvariants votes;
    private final History history;
    private final TimingInvariants timing;
    private final SortedMap<NodeId, NodeObservation> observations = new TreeMap<>();

    Invariants(InvariantChecker watch, Disks disks, Membership founders, Timeline timeline, Workload workload) {
        this.checker = watch;
        logs = new LogInvariants(watch, disks, founders);
        votes = new VoteInvariants(watch, disks);
        history = new History(watch, workload);
        timing = new TimingInvariants(watch, timeline);
    }

    TimingInvariants timing() {
        return timing;
    }

    History history() {
        return history;
    }

    long highestCommitted() {
        return logs.highestCommitted();
    }

    /** Returns the newest committed membership. */
    Membership committedMembership() {
        return logs.committedMembership();
    }

    void onStart(NodeObservation standing) {
        observations.put(standing.id(), standing);
    }

    void onCrash(NodeId node) {
        observations.remove(node);
    }

    /** Called before a log write reaches the disk. */
    void beforeWrite(NodeId node, LogWrite write) {
        votes.beforeWrite(node, write.hardState());
        NodeObservation writer = observations.get(node);
        logs.beforeWrite(node, writer.status().commitIndex(), write);
        if (writer.isLeader()) {
            write.entries().stream()
                    .filter(entry -> entry.term() == writer.status().term())
                    .forEach(entry -> timing.appended(node, entry));
        }
    }

    /** Called after the change has reached the disk. */
    void afterWrite(NodeId node) {
        logs.afterWrite(node);
    }

    /** Called after a node has compacted its log. */
    void afterCompaction(NodeId node, LogBase base) {
        logs.afterCompaction(node, base);
    }

    /** Called before a snapshot replaces a node's log and state. */
    void beforeInstall(NodeId node, SnapshotMeta meta) {
        logs.beforeInstall(node, observations.get(node).status().commitIndex(), meta);
    }

    /** Called after the change has reached the disk. */
    void afterInstall(NodeId node) {
        logs.afterWrite(node);
    }

    /** Called when a node reopens its disk and, as after a crash, continues from what is stored there. */
    void afterReopen(NodeId node) {
        logs.afterWrite(node);
    }

    /** Called after a node has reloaded its state from disk. */
    void afterReload(NodeId node, LibraryMachine machine) {
        if (machine.appliedIndex() > 0) {
            history.checkState(node, machine);
        }
    }

    /** Called when a node sends a message. */
    void onSend(NodeId from, Envelope envelope) {
        votes.onSend(from, envelope);
    }

    void beforeApply(NodeId node, long appliedIndex, List<LogEntry> entries) {
        logs.beforeApply(node, appliedIndex, entries);
    }

    void afterApply(NodeId node, List<LogEntry> entries, List<AppliedProposal> results, LibraryMachine machine) {
        history.recordApplied(node, entries, results);
        timing.afterApply(entries, machine.state());
        history.checkState(node, machine);
    }

    /** Checks, shortly after a request's deadline, that the node has answered. */
    void checkAnswered(NodeId node, boolean answered) {
        checker.check(Invariant.ANSWERED_IN_TIME, answered, () -> node + " leaves a caller without an answer");
    }

    /** Called after a turn of a node whose disk has failed. The observed state dates from before the failure. */
    void afterTurnWithFailedDisk(NodeObservation after) {
        observations.put(after.id(), after);
        logs.afterTurnWithFailedDisk(after.id());
    }

    /** Called after each turn of a node. */
    void afterTurn(NodeObservation after) {
        NodeObservation before = observations.put(after.id(), after);
        votes.afterTurn(before, after);
        logs.afterTurn(before, after);
        observations.values().stream().filter(NodeObservation::isLeader).forEach(logs::checkLeaderCompleteness);
    }
}
