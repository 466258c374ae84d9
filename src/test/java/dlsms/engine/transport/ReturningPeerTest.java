package dlsms.engine.transport;

import static org.awaitility.Awaitility.await;

import dlsms.engine.raft.NodeId;
import dlsms.process.FreePorts;
import dlsms.wire.raft.RaftServiceGrpc;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks that a returning node is reconnected without waiting for the next retry, because a leader may need it at once.
 */
class ReturningPeerTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Duration NEVER = Duration.ofHours(1);

    private final Map<NodeId, InetSocketAddress> addresses = Map.of(N1, FreePorts.address(), N2, FreePorts.address());

    @Test
    void incomingConnectionTriggersAnImmediateReconnect() throws IOException {
        try (var first = new TestNode(N1)) {
            failOnce(first);

            try (var second = new TestNode(N2)) {
                second.links.start(PeerEvents.NONE);

                await().atMost(LoopbackNode.TIMEOUT).until(() -> first.links.isConnected(N2));
            }
        }
    }

    /** Makes one connection attempt to n2 time out on a silent port. The next retry is then an hour away. */
    private void failOnce(TestNode first) throws IOException {
        try (var deaf = new ServerSocket()) {
            deaf.bind(addresses.get(N2));
            first.links.start(PeerEvents.NONE);
            try (var connection = deaf.accept()) {
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private final class TestNode implements AutoCloseable {

        private final IoLoop io = new IoLoop();
        private final PeerLinks links;
        private final PeerServer server;

        TestNode(NodeId self) throws IOException {
            var usual = TransportSettings.Limits.of(1 << 20, 1 << 20);
            var waits = new TransportSettings.Timeouts(NEVER, NEVER, Duration.ofSeconds(3), NEVER, NEVER, NEVER);
            var limits = new TransportSettings.Limits(
                    usual.messageBytesMax(),
                    usual.sendQueueMessagesMax(),
                    usual.sendQueueBytesMax(),
                    usual.forwardsMax(),
                    usual.forwardsBytesMax(),
                    usual.forwardsPerMessageMax(),
                    usual.snapshots(),
                    waits);
            links = new PeerLinks(new TransportSettings(self, new TreeMap<>(addresses), Optional::empty, limits), io);
            var silent = new RaftServiceGrpc.RaftServiceImplBase() {};
            server = new PeerServer(addresses.get(self), silent.bindService(), io, limits, links::onInboundConnection);
            server.start();
        }

        @Override
        public void close() {
            server.close();
            links.close();
            io.close();
        }
    }
}
