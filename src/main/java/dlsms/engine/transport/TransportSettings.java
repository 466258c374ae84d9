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
 * @param members peer address of every member, including this node; used until the log names the members, and later for
 *     members whose address is not in the log. Names are resolved at each connection, so the addresses may be
 *     unresolved
 * @param clusterId id in this node's data, if it has one; called by any thread
 * @param formerClusterIds ids of the clusters from which this node's cluster was recovered after most nodes were lost;
 *     called by any thread
 * @param peerMetadata metadata that the nodes add to their calls
 */
public record TransportSettings(
        NodeId self,
        SortedMap<NodeId, InetSocketAddress> members,
        Supplier<Optional<String>> clusterId,
        Supplier<List<String>> formerClusterIds,
        Limits limits,
        PeerMetadata peerMetadata) {

    /** For a cluster that was never recovered from another one, and nodes without additional metadata. */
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
     * @param messageBytesMax bytes of one received message; must be larger than any message that is sent
     * @param sendQueueMessagesMax messages of one stream that wait until the peer accepts more; a further one is
     *     dropped
     * @param sendQueueBytesMax their total size
     * @param forwardsMax proposals sent to one peer that wait for an answer; a further one is answered with Busy
     * @param forwardsBytesMax total size of their commands
     * @param forwardsPerMessageMax proposals in one message
     * @param snapshots limits of snapshot transfers
     * @param waits time limits
     */
    public record Limits(
            int messageBytesMax,
            int sendQueueMessagesMax,
            long sendQueueBytesMax,
            int forwardsMax,
            long forwardsBytesMax,
            int forwardsPerMessageMax,
            SnapshotLimits snapshots,
            Waits waits) {

        /**
         * @param appendBytesMax bytes of entries in one Append; a larger entry is sent alone
         * @param commandBytesMax bytes of the largest command
         */
        public static Limits of(int appendBytesMax, int commandBytesMax) {
            // The largest Append is smaller than both together. The size of an entry includes an allowance for its
            // fields. The largest numbers exceed that by 4 bytes, which is less than an eighth.
            int entries = Math.addExact(appendBytesMax, appendBytesMax / 8);
            int messageBytesMax = Math.addExact(Math.addExact(entries, commandBytesMax), 64 << 10);
            return new Limits(
                    Math.max(messageBytesMax, SnapshotLimits.MESSAGE_BYTES_MAX),
                    256,
                    8L << 20,
                    10_000,
                    32L << 20,
                    256,
                    SnapshotLimits.DEFAULT,
                    Waits.DEFAULT);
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
                    waits);
        }
    }

    /**
     * @param sendingMax snapshots that this node sends at once; a further one waits
     * @param bytesPerSecond rate of each transfer
     * @param resume how long a snapshot is kept after its transfer broke off, so that the next attempt can continue it
     * @param silence a transfer ends after this time without an answer of the receiver; and after this time without
     *     data another sender may replace the present one
     */
    public record SnapshotLimits(int sendingMax, long bytesPerSecond, Duration resume, Duration silence) {

        public static final SnapshotLimits DEFAULT =
                new SnapshotLimits(2, 16L << 20, Duration.ofMinutes(10), Duration.ofSeconds(30));

        /** A chunk of 256 KiB with its metadata. */
        static final int MESSAGE_BYTES_MAX = 512 << 10;

        /** @throws IllegalArgumentException if nothing could ever be sent */
        public SnapshotLimits {
            if (sendingMax < 1 || bytesPerSecond < 1) {
                throw new IllegalArgumentException("at least one snapshot at once, and a byte per second");
            }
        }
    }

    /**
     * @param backoffMin delay before the first retry of a connection or stream; it doubles each time and is reduced by
     *     up to half at random
     * @param backoffMax the longest delay
     * @param connect time limit of an attempt to connect
     * @param vote time limit of a vote request
     * @param silence a stream without answers for this long is ended together with its connection
     * @param farewell how long the link to a removed node stays open; longer than an election timeout, so that the node
     *     learns of its removal
     */
    public record Waits(
            Duration backoffMin,
            Duration backoffMax,
            Duration connect,
            Duration vote,
            Duration silence,
            Duration farewell) {

        public static final Waits DEFAULT = new Waits(
                Duration.ofMillis(20),
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Duration.ofSeconds(1),
                Duration.ofSeconds(3),
                Duration.ofSeconds(3));
    }
}
