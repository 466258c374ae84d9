package dlsms.engine.node;

import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The connections to the other nodes. No method waits. What can't be sent is dropped, because Raft repeats it. */
public interface Peers {

    /**
     * Sends messages without waiting. Messages to one peer arrive in order or not at all. None is for the node itself.
     * Only for the loop's thread.
     */
    void send(List<Envelope> messages);

    /**
     * Asks {@code leader} to append a command. Always completes: with {@link ProposalOutcome.Unknown} if the link
     * breaks after the command was sent or the deadline passes, with {@link ProposalOutcome.Refused} if it was
     * certainly not appended. Any thread.
     */
    CompletableFuture<ProposalOutcome> forward(NodeId leader, byte[] command, Deadline deadline);

    /**
     * Starts to send the whole state, without waiting. {@link Node#snapshotSent} reports the outcome. Does nothing if a
     * snapshot to this node is already being sent. Any thread.
     */
    void sendSnapshot(NodeId to);

    /**
     * What another node reports about its clock.
     *
     * @param agrees whether it knows a time on which a majority of the clocks agree
     */
    record ClockTold(long wallMicros, boolean agrees) {}

    /**
     * Reads another node's clock without waiting. The result is empty if the release of that node doesn't report its
     * clock. The future completes exceptionally, or never, if there is no answer. Any thread.
     */
    default CompletableFuture<Optional<ClockTold>> readClock(NodeId peer) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /** Whether {@code peer} has answered on the current connection; true if that can't be determined. Any thread. */
    default boolean isConnected(NodeId peer) {
        return true;
    }

    /** Replaces the list of members and their addresses. Only for the loop's thread. */
    void members(Membership membership);
}
