package dlsms.engine.port;

import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The connections to the other nodes. No method blocks. Messages that can't be sent are dropped, because Raft retries
 * them.
 */
public interface Peers {

    /**
     * Sends messages to other nodes without blocking. Messages to one peer arrive in order or not at all. Must be
     * called on the main loop's thread.
     */
    void send(List<Envelope> messages);

    /**
     * Asks {@code leader} to append a command. The future always completes: with {@link ProposalOutcome.Unknown} if the
     * link breaks after the command was sent or the deadline passes, with {@link ProposalOutcome.Refused} if it was
     * certainly not appended. Thread-safe.
     */
    CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline);

    /**
     * Starts sending a snapshot in the background; {@code Node.onSnapshotSent} reports the outcome. Does nothing if a
     * snapshot is already being sent to that node. Thread-safe.
     */
    void sendSnapshot(NodeId to);

    /**
     * Another node's report of its clock.
     *
     * @param agrees whether that node knows a time on which a majority of the clocks agree
     */
    record ClockReport(long wallMicros, boolean agrees) {}

    /**
     * Reads another node's clock without blocking. If there is no answer, the future fails or never completes.
     * Thread-safe.
     */
    CompletableFuture<ClockReport> readClock(NodeId peer);

    /**
     * Returns whether {@code peer} has answered on the current connection; true if that can't be determined.
     * Thread-safe.
     */
    default boolean isConnected(NodeId peer) {
        return true;
    }

    /** Replaces the list of members and their addresses. Must be called on the main loop's thread. */
    void updateMembers(Membership membership);
}
