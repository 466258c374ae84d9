package dlsms.engine.transport;

import static org.awaitility.Awaitility.await;

import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.wire.raft.RaftServiceGrpc;
import dlsms.wire.raft.VoteRequest;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests a channel from n2 to a real node n1. */
class PeerChannelTest {

    private static final NodeId N1 = new NodeId("n1");

    /** Another thread may have opened the connection already, because the peer had just connected to this node. */
    @Test
    void connectionEstablishedBeforeStartIsDetected() {
        SortedMap<NodeId, InetSocketAddress> members = new TreeMap<>();
        members.put(N1, FreePorts.address());
        members.put(new NodeId("n2"), FreePorts.address());
        var settings = new TransportSettings(
                new NodeId("n2"), members, () -> Optional.of("c1"), TransportSettings.Limits.of(1 << 20, 1 << 20));
        var others = new ClusterMismatchDetector(new MemberAddresses(settings));
        try (var n1 = new LoopbackNode(N1, members.get(N1), members);
                var io = new IoLoop();
                var channel =
                        new PeerChannel(settings, new PeerChannel.Peer(N1, members.get(N1)), io, others, lost -> {})) {
            n1.clusterId = Optional.of("c1");
            n1.start();
            RaftServiceGrpc.newBlockingStub(channel.channel())
                    .requestVote(
                            VoteRequest.newBuilder().setTerm(1).setPreVote(true).build());
            channel.start();
            await().atMost(LoopbackNode.TIMEOUT).until(channel::isReady);
        }
    }
}
