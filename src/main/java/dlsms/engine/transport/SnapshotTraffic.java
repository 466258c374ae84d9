package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.time.Instant;
import java.util.List;

/**
 * Statistics of snapshot transfers, for operators.
 *
 * @param sentBytes bytes sent since this node started, including resent chunks
 * @param receivedBytes bytes received since this node started, including resent chunks
 * @param running the current transfers
 */
public record SnapshotTraffic(long sentBytes, long receivedBytes, List<Transfer> running) {

    /**
     * A snapshot transfer in progress.
     *
     * @param peer the receiver or the sender
     * @param outgoing whether this node is the sender
     * @param index last entry in the snapshot
     * @param bytes bytes on this connection so far
     */
    public record Transfer(NodeId peer, boolean outgoing, long index, long bytes, Instant startedAt) {}
}
