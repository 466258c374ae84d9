package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * The nodes' identities and addresses, and the limits of their connections.
 *
 * @param members the peer address of every member, including this node. Once the log lists the members, this map
 *     supplies only the addresses that the log lacks. The addresses may be unresolved, because host names are resolved
 *     at each connection
 * @param clusterId supplies the cluster id stored in this node's data, if any; may be called by any thread
 * @param formerClusterIds supplies the ids that this cluster had before it was recovered from the loss of most of its
 *     nodes; may be called by any thread
 * @param peerMetadata metadata that the nodes add to their calls
 */
public record TransportSettings(
        NodeId self,
        SortedMap<NodeId, InetSocketAddress> members,
        Supplier<Optional<String>> clusterId,
        Supplier<List<String>> formerClusterIds,
        Limits limits,
        PeerMetadata peerMetadata) {

    /** Creates settings without former clusters and without additional metadata. */
    public TransportSettings(
            NodeId self,
            SortedMap<NodeId, InetSocketAddress> members,
            Supplier<Optional<String>> clusterId,
            Limits limits) {
        this(self, members, clusterId, List::of, limits, PeerMetadata.NONE);
    }

    /** @throws IllegalArgumentException if the node is not a member */
    public TransportSettings {
        if (!members.containsKey(self)) {
            throw new IllegalArgumentException("node " + self + " is not among the members " + members.keySet());
        }
    }

    /**
     * Limits on the connections between nodes.
     *
     * @param messageBytesMax bytes of one received message; must be larger than any message that is sent
     * @param sendQueueMessagesMax messages queued on one stream; further messages are dropped
     * @param sendQueueBytesMax total size of the queued messages
     * @param forwardsMax unanswered proposals forwarded to one peer; further proposals get Busy
     * @param forwardsBytesMax total size of their commands
     * @param forwardsPerMessageMax proposals in one message
     * @param snapshots limits on snapshot transfers
     * @param timeouts timeouts and delays
     */
    public record Limits(
            int messageBytesMax,
            int sendQueueMessagesMax,
            long sendQueueBytesMax,
            int forwardsMax,
            long forwardsBytesMax,
            int forwardsPerMessageMax,
            SnapshotLimits snapshots,
            Timeouts timeouts) {

        /**
         * @param appendBytesMax bytes of entries in one Append; a larger entry is sent alone
         * @param commandBytesMax bytes of the largest command
         */
        public static Limits of(int appendBytesMax, int commandBytesMax) {
            // The largest Append is smaller than appendBytesMax plus commandBytesMax. But appendBytesMax limits an
            // estimate, which assumes a fixed size for each entry's fields. On the wire, the fields can take 4 bytes
            // more per entry, so add an eighth as a margin.
            int entryBytesMax = Math.addExact(appendBytesMax, appendBytesMax / 8);
            int messageBytesMax = Math.addExact(Math.addExact(entryBytesMax, commandBytesMax), 64 << 10);
            return new Limits(
                    Math.max(messageBytesMax, SnapshotLimits.MESSAGE_BYTES_MAX),
                    256,
                    8L << 20,
                    10_000,
                    32L << 20,
                    256,
                    SnapshotLimits.DEFAULT,
                    Timeouts.DEFAULT);
        }

        /** Returns a copy with other limits for snapshots. */
        public Limits with(SnapshotLimits other) {
            return new Limits(
                    messageBytesMax,
                    sendQueueMessagesMax,
                    sendQueueBytesMax,
                    forwardsMax,
                    forwardsBytesMax,
                    forwardsPerMessageMax,
                    other,
                    timeouts);
        }
    }

    /**
     * Limits on snapshot transfers.
     *
     * @param concurrentSendsMax snapshots that this node sends at once; further snapshots wait
     * @param bytesPerSecond rate of each transfer
     * @param resumeWindow how long the snapshot of an interrupted transfer is kept, so that the next attempt can resume
     *     it
     * @param idleTimeout the idle timeout: a sender aborts if it gets no answer for this long, and a receiver that gets
     *     no data for this long accepts another sender
     */
    public record SnapshotLimits(
            int concurrentSendsMax, long bytesPerSecond, Duration resumeWindow, Duration idleTimeout) {

        public static final SnapshotLimits DEFAULT =
                new SnapshotLimits(2, 16L << 20, Duration.ofMinutes(10), Duration.ofSeconds(30));

        /** The largest snapshot message: a chunk of 256 KiB with its metadata. */
        static final int MESSAGE_BYTES_MAX = 512 << 10;

        /** @throws IllegalArgumentException if nothing could ever be sent */
        public SnapshotLimits {
            if (concurrentSendsMax < 1 || bytesPerSecond < 1) {
                throw new IllegalArgumentException("at least one snapshot at once, and a byte per second");
            }
        }
    }

    /**
     * Timeouts and delays.
     *
     * @param backoffMin delay before the first retry of a connection or stream; it doubles each time and is reduced by
     *     up to half at random
     * @param backoffMax the longest delay
     * @param connect timeout of a connection attempt
     * @param vote timeout of a vote request or another short call
     * @param idle a stream without answers for this long is closed together with its connection
     * @param removedPeerGrace how long the link to a removed node stays open; longer than an election timeout, so that
     *     the node learns of its removal
     */
    public record Timeouts(
            Duration backoffMin,
            Duration backoffMax,
            Duration connect,
            Duration vote,
            Duration idle,
            Duration removedPeerGrace) {

        public static final Timeouts DEFAULT = new Timeouts(
                Duration.ofMillis(20),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Duration.ofSeconds(1),
                Duration.ofSeconds(3),
                Duration.ofSeconds(3));
    }
}
