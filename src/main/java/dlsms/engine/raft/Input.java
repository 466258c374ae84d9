package dlsms.engine.raft;

import java.util.List;

/** An event that Raft processes. Time and randomness are inputs too. */
public sealed interface Input {

    /** One tick of the clock has passed. A pause of the process counts as one tick, however long it was. */
    record Tick() implements Input {}

    /** A message arrived from a peer, or from this node itself after its own write became durable. */
    record Received(NodeId from, Message message) implements Input {}

    /** A client wants to append a command. The {@link ProposalResult} carries the same ticket. */
    record Propose(long ticket, long stampMicros, byte[] command) implements Input {}

    /** A client wants to read. The {@link ReadAnswer} carries the same ticket. */
    record Read(long ticket) implements Input {}

    /**
     * A request to transfer leadership to {@code to} (T§3.10), from an operator or because the node is stopping.
     * Ignored unless this node is the leader.
     */
    record Transfer(NodeId to) implements Input {}

    /** The entries that {@link Ready#logRead} requested, read from disk; empty if the log no longer has them. */
    record EntriesLoaded(List<LogEntry> entries) implements Input {}

    /** An operator wants to change the members. The {@link ProposalResult} carries the same ticket. */
    record ChangeMembers(long ticket, MemberChange change) implements Input {}

    /** The connection to or from {@code peer} broke, so the peer may be dead. */
    record PeerLost(NodeId peer) implements Input {}

    /** The health of the disk has changed. */
    record DiskHealthChanged(DiskHealth health) implements Input {}

    /** The log on disk now begins after {@code base}. */
    record Compacted(LogBase base) implements Input {}

    /** A complete snapshot is on disk and can be installed. */
    record SnapshotReceived(SnapshotMeta meta) implements Input {}

    /** A snapshot transfer requested by {@link Ready#snapshotTargets} has completed or failed. */
    record SnapshotSent(NodeId to, boolean arrived) implements Input {}
}
