package dlsms.sim;

import dlsms.engine.node.ReadLevel;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RecoveredState;
import java.util.List;

/** Hooks for injecting a bug, to show that an invariant detects it. The default methods inject nothing. */
interface Defect {
    Defect NONE = new Defect() {};

    /** Alters the state that a node recovers from its disk at startup. */
    default RecoveredState onRestore(NodeId node, RecoveredState restored) {
        return restored;
    }

    /** Alters a log write before it reaches the disk. */
    default LogWrite onWrite(NodeId node, LogWrite write) {
        return write;
    }

    /** Returns whether the disk acknowledges each write when only the previous writes are durable. */
    default boolean writesLate() {
        return false;
    }

    /** Alters a message on delivery. */
    default Envelope onMessage(NodeId from, Envelope envelope) {
        return envelope;
    }

    /** Alters a snapshot that a node sends. */
    default SimulatedSnapshot onSnapshotSend(SimulatedSnapshot snapshot) {
        return snapshot;
    }

    /** Returns whether a node replaces its own log with a snapshot that it sends. */
    default boolean installsOwnSnapshot() {
        return false;
    }

    /** Alters the committed entries before the state machine applies them. */
    default List<LogEntry> onCommit(NodeId node, List<LogEntry> committed) {
        return committed;
    }

    /** Returns whether each node takes its own clock for the readings of the others' clocks. */
    default boolean withholdsClockReadings() {
        return false;
    }

    /** Returns whether nodes never answer their clients. */
    default boolean dropsAnswers() {
        return false;
    }

    /** Alters the outcome of a proposal before the client gets it. */
    default ProposalOutcome onAnswer(ProposalOutcome result) {
        return result;
    }

    /** Alters the consistency level at which a linearizable read is served. */
    default ReadLevel onRead(NodeId node, ReadLevel level) {
        return level;
    }

    /** Alters the node state that the invariants observe after a turn. */
    default NodeObservation onObservation(NodeObservation standing) {
        return standing;
    }
}
