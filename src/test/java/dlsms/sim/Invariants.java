package dlsms.sim;

import dlsms.core.statemachine.SeatMachine;
import dlsms.engine.node.AppliedProposal;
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
    private final Watch watch;
    private final LogInvariants logs;
    private final VoteInvariants votes;
    private final History history;
    private final Punctuality punctuality;
    private final SortedMap<NodeId, NodeObservation> standings = new TreeMap<>();

    Invariants(Watch watch, Disks disks, Membership founders, Timeline timeline, Workload workload) {
        this.watch = watch;
        logs = new LogInvariants(watch, disks, founders);
        votes = new VoteInvariants(watch, disks);
        history = new History(watch, workload);
        punctuality = new Punctuality(watch, timeline);
    }

    Punctuality punctuality() {
        return punctuality;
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

    void started(NodeObservation standing) {
        standings.put(standing.id(), standing);
    }

    void crashed(NodeId node) {
        standings.remove(node);
    }

    /** Called before a log write reaches the disk. */
    void writing(NodeId node, LogWrite write) {
        votes.writing(node, write.hardState());
        NodeObservation writer = standings.get(node);
        logs.writing(node, writer.status().commitIndex(), write);
        if (writer.leads()) {
            write.entries().stream()
                    .filter(entry -> entry.term() == writer.status().term())
                    .forEach(entry -> punctuality.appended(node, entry));
        }
    }

    /** Called after the change has reached the disk. */
    void written(NodeId node) {
        logs.written(node);
    }

    /** Called after a node has compacted its log. */
    void compacted(NodeId node, LogBase base) {
        logs.compacted(node, base);
    }

    /** Called before a snapshot replaces a node's log and state. */
    void installing(NodeId node, SnapshotMeta meta) {
        logs.installing(node, standings.get(node).status().commitIndex(), meta);
    }

    /** Called after the change has reached the disk. */
    void installed(NodeId node) {
        logs.written(node);
    }

    /** Called when a node reopens its disk and, as after a crash, continues from what is stored there. */
    void reopened(NodeId node) {
        logs.written(node);
    }

    /** Called after a node has reloaded its state from disk. */
    void reloaded(NodeId node, SeatMachine machine) {
        if (machine.appliedIndex() > 0) {
            history.reached(node, machine);
        }
    }

    /** Called when a node sends a message. */
    void sending(NodeId from, Envelope envelope) {
        votes.sending(from, envelope);
    }

    void applying(NodeId node, long appliedIndex, List<LogEntry> entries) {
        logs.applying(node, appliedIndex, entries);
    }

    void applied(NodeId node, List<LogEntry> entries, List<AppliedProposal> results, SeatMachine machine) {
        history.applied(node, entries, results);
        punctuality.applied(entries, machine.state());
        history.reached(node, machine);
    }

    /** Checks, shortly after a request's deadline, that the node has answered. */
    void answered(NodeId node, boolean answered) {
        watch.holds(Invariant.ANSWERED_IN_TIME, answered, () -> node + " leaves a caller without an answer");
    }

    /** Called after a turn of a node whose disk has failed. The observed state dates from before the failure. */
    void turnedWithoutDisk(NodeObservation after) {
        standings.put(after.id(), after);
        logs.turnedWithoutDisk(after.id());
    }

    /** Called after each turn of a node. */
    void turned(NodeObservation after) {
        NodeObservation before = standings.put(after.id(), after);
        votes.turned(before, after);
        logs.turned(before, after);
        standings.values().stream().filter(NodeObservation::leads).forEach(logs::leadersAreComplete);
    }
}
