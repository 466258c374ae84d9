package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.time.Instant;
import java.util.List;

/**
 * Statistics of snapshot transfers, for operators.
 *
 * @param sentBytes bytes since this node started; repeated chunks count again
 * @param receivedBytes the same for received bytes
 * @param running the current transfers
 */
public record SnapshotTraffic(long sentBytes, long receivedBytes, List<Transfer> running) {

    /**
     * @param peer the receiver or the sender
     * @param outgoing whether this node sends it
     * @param index last entry in the snapshot
     * @param bytes bytes on this connection so far
     */
    public record Transfer(NodeId peer, boolean outgoing, long index, long bytes, Instant since) {}
}
