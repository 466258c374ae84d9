package dlsms.engine.transport;

import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import dlsms.net.tls.SecurePorts;
import dlsms.threads.Threads;
import dlsms.wire.raft.HelloRequest;
import dlsms.wire.raft.HelloResponse;
import dlsms.wire.raft.RaftServiceGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Asks running nodes for the members of their cluster, on behalf of a stopped node. It changes nothing on those nodes.
 *
 * @param self the stopped node
 * @param cluster id of its cluster; empty if unknown
 */
public record MemberSurvey(NodeId self, Optional<String> cluster, IoLoop io) {

    /** The timeout for connecting and answering, long enough for busy machines. A refused connection fails sooner. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /**
     * The sender's name in the survey's Hello requests. The survey can't use the stopped node's name, because it sends
     * a dummy disk id. A node that is founding a cluster would record the dummy as the stopped node's real disk id.
     */
    private static final String SENDER_NAME = "survey";

    private static final int ATTEMPTS_MAX = 4;
    private static final Duration RETRY_DELAY = Duration.ofMillis(300);

    /**
     * The answer of a running node.
     *
     * @param cluster id of the running node's cluster
     * @param isSuccessor whether that cluster was created by a recovery of the stopped node's cluster, and the recovery
     *     left out the stopped node
     * @param level the level of the running node's state
     */
    public record Answer(MembershipAt members, String cluster, boolean isSuccessor, int level) {}

    /** Asks all nodes in parallel. Nodes that time out or have no data yet are omitted. */
    public SortedMap<NodeId, Answer> ask(Map<NodeId, InetSocketAddress> nodes) {
        SortedMap<NodeId, Answer> answers = new ConcurrentSkipListMap<>();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Threads.named("survey").factory())) {
            nodes.forEach((id, address) ->
                    threads.execute(() -> ask(id, address).ifPresent(answer -> answers.put(id, answer))));
        }
        return new TreeMap<>(answers);
    }

    private Optional<Answer> ask(NodeId id, InetSocketAddress address) {
        Optional<SecurePorts.Peer> tls = io.tlsFor(id.value(), address);
        ManagedChannel channel = io.connect(
                        NettyChannelBuilder.forAddress(address.getHostString(), address.getPort()),
                        attempt -> tls.map(each -> each.secure(attempt)).orElse(attempt))
                .usePlaintext() // plain text for gRPC, because TLS is applied below it
                .proxyDetector(target -> null)
                .build();
        try {
            HelloResponse response = sendHelloWithRetries(channel, id);
            Hello hello = Hello.of(response);
            if (!hello.knowsMembers()) {
                return Optional.empty();
            }
            return hello.clusterId().map(peerClusterId -> {
                boolean isSameCluster = cluster.isEmpty() || cluster.get().equals(peerClusterId);
                boolean isSuccessor = !isSameCluster && isSuccessor(channel, id);
                return new Answer(hello.membership(), peerClusterId, isSuccessor, response.getLevel());
            });
        } catch (StatusRuntimeException | IllegalArgumentException e) {
            return Optional.empty();
        } finally {
            channel.shutdownNow();
        }
    }

    // Sends a Hello, with retries. If both TLS and plain text are allowed, the attempts alternate between them.
    private HelloResponse sendHelloWithRetries(ManagedChannel channel, NodeId id) {
        for (int attempt = 1; ; attempt++) {
            try {
                return sendHello(channel, id, Optional.empty());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNAVAILABLE || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
                channel.resetConnectBackoff();
            }
        }
    }

    // Returns whether the cluster of node `id` was created by a recovery of the stopped node's cluster. The only way to
    // find out is to call the node with the stopped node's cluster id, and to inspect the refusal.
    private boolean isSuccessor(ManagedChannel channel, NodeId id) {
        try {
            sendHello(channel, id, cluster);
            return false;
        } catch (StatusRuntimeException e) {
            return Optional.ofNullable(e.getTrailers())
                    .filter(trailers -> trailers.containsKey(PeerIdentity.SUPERSEDED_CLUSTER_ID))
                    .isPresent();
        }
    }

    private HelloResponse sendHello(ManagedChannel channel, NodeId id, Optional<String> claimedClusterId) {
        var headers = new Metadata();
        headers.put(PeerIdentity.NODE_ID, self.value());
        headers.put(PeerIdentity.TARGET_ID, id.value());
        claimedClusterId.ifPresent(text -> headers.put(PeerIdentity.CLUSTER_ID, text));
        var request = HelloRequest.newBuilder().setNodeId(SENDER_NAME).setDisk(1);
        return RaftServiceGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .hello(request.build());
    }
}
