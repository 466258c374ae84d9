package dlsms.engine.transport;

import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.RaftServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Identifies the caller, the intended target and the caller's cluster in the metadata of each call between nodes. A
 * call that is meant for another node or comes from another cluster is refused, so a misconfigured address can't make
 * one node's vote count twice.
 *
 * <p>An unknown caller may still be a member: this node may be behind, and the caller may be its new leader. Raft
 * messages are therefore accepted from all nodes in the same cluster, and Raft filters them. A Hello is accepted from
 * any node.
 */
final class PeerIdentity implements ServerInterceptor {

    static final Metadata.Key<String> NODE_ID = key("x-dlsms-node-id");
    static final Metadata.Key<String> TARGET_ID = key("x-dlsms-target-id");
    static final Metadata.Key<String> CLUSTER_ID = key("x-dlsms-cluster-id");

    /** The trailer that carries the refusing node's cluster id when a call from another cluster is refused. */
    static final Metadata.Key<String> OTHER_CLUSTER_ID = key("x-dlsms-other-cluster-id");

    /**
     * A trailer for calls from a node that was left out of a cluster recovery. The recovered cluster refuses such
     * calls, and adds this trailer to tell the caller that its old cluster has been replaced.
     */
    static final Metadata.Key<String> SUPERSEDED_CLUSTER_ID = key("x-dlsms-succeeded-cluster-id");

    /** The header that carries the caller's own configured address. */
    static final Metadata.Key<String> ADDRESS = key("x-dlsms-peer-address");

    /** The header that carries {@link PeerMetadata} in calls and answers. */
    static final Metadata.Key<String> PEER_METADATA = key("x-dlsms-token-secrets");

    private static final Context.Key<NodeId> CALLER = Context.key("dlsms-peer");
    private static final Logger LOG = LoggerFactory.getLogger(PeerIdentity.class);

    /** Methods that only members may call. */
    private static final Set<String> MEMBER_ONLY_METHODS = Set.of(
            RaftServiceGrpc.getForwardMethod().getFullMethodName(),
            RaftServiceGrpc.getReportMethod().getFullMethodName());

    private static final String HELLO_METHOD = RaftServiceGrpc.getHelloMethod().getFullMethodName();

    private final TransportSettings settings;
    private final MemberAddresses memberAddresses;
    private final OncePerMinute logThrottle = new OncePerMinute();

    PeerIdentity(TransportSettings settings, MemberAddresses memberAddresses) {
        this.settings = settings;
        this.memberAddresses = memberAddresses;
    }

    /** Returns the calling node. Valid only inside a call that passed {@link #interceptCall}. */
    static NodeId caller() {
        return CALLER.get();
    }

    /**
     * Returns an interceptor that adds this node's identity to all calls to {@code target}.
     *
     * @param mismatchDetector receives the cluster id of a node that refuses a call
     * @param onWrongNode called if a node other than {@code target} answers
     */
    static ClientInterceptor clientInterceptor(
            NodeId target, TransportSettings settings, ClusterMismatchDetector mismatchDetector, Runnable onWrongNode) {
        Optional<String> address = MemberAddresses.format(settings.members().get(settings.self()));
        return new ClientInterceptor() {
            @Override
            public <A, B> ClientCall<A, B> interceptCall(
                    MethodDescriptor<A, B> method, CallOptions options, Channel next) {
                return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(Listener<B> listener, Metadata headers) {
                        headers.put(NODE_ID, settings.self().value());
                        headers.put(TARGET_ID, target.value());
                        settings.clusterId().get().ifPresent(id -> headers.put(CLUSTER_ID, id));
                        address.ifPresent(text -> headers.put(ADDRESS, text));
                        writeMetadata(settings.peerMetadata(), headers);
                        super.start(
                                watchResponses(
                                        listener, target, mismatchDetector, onWrongNode, settings.peerMetadata()),
                                headers);
                    }
                };
            }
        };
    }

    private static void writeMetadata(PeerMetadata peerMetadata, Metadata headers) {
        String ownMetadata = peerMetadata.own().get();
        if (!ownMetadata.isEmpty()) {
            headers.put(PEER_METADATA, ownMetadata);
        }
    }

    private static void readMetadata(PeerMetadata peerMetadata, NodeId peer, Metadata headers) {
        Optional.ofNullable(headers.get(PEER_METADATA))
                .ifPresent(text -> peerMetadata.onReceived().accept(peer, text));
    }

    private static <B> ClientCall.Listener<B> watchResponses(
            ClientCall.Listener<B> listener,
            NodeId target,
            ClusterMismatchDetector mismatchDetector,
            Runnable onWrongNode,
            PeerMetadata peerMetadata) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onHeaders(Metadata headers) {
                readMetadata(peerMetadata, target, headers);
                super.onHeaders(headers);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                Optional.ofNullable(trailers.get(OTHER_CLUSTER_ID))
                        .ifPresent(id -> mismatchDetector.onRefused(target, id));
                Optional.ofNullable(trailers.get(SUPERSEDED_CLUSTER_ID)).ifPresent(mismatchDetector::markSuperseded);
                if (status.getCode() == Status.Code.FAILED_PRECONDITION) {
                    onWrongNode.run();
                }
                super.onClose(status, trailers);
            }
        };
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
            ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
        Optional<NodeId> caller = parseNodeId(headers.get(NODE_ID));
        var trailers = new Metadata();
        String method = call.getMethodDescriptor().getFullMethodName();
        Optional<Status> refusal = checkIdentity(caller, headers, trailers)
                .or(() -> checkMembership(caller.orElseThrow(), method, headers));
        if (refusal.isPresent()) {
            Status status = refusal.get();
            logThrottle.run(
                    headers.get(NODE_ID) + status.getCode(),
                    () -> LOG.warn(
                            "event=peer-refused node={} method={} why=\"{}\"",
                            settings.self(),
                            call.getMethodDescriptor().getBareMethodName(),
                            status.getDescription()));
            call.close(status, trailers);
            return new ServerCall.Listener<>() {};
        }
        memberAddresses.recordCall(caller.orElseThrow(), headers.get(ADDRESS), call.getAuthority());
        readMetadata(settings.peerMetadata(), caller.orElseThrow(), headers);
        Context context = Context.current().withValue(CALLER, caller.orElseThrow());
        return Contexts.interceptCall(context, withResponseMetadata(call), headers, next);
    }

    private <A, B> ServerCall<A, B> withResponseMetadata(ServerCall<A, B> call) {
        return new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendHeaders(Metadata headers) {
                writeMetadata(settings.peerMetadata(), headers);
                super.sendHeaders(headers);
            }
        };
    }

    private Optional<Status> checkIdentity(Optional<NodeId> caller, Metadata headers, Metadata trailers) {
        if (caller.isEmpty() || caller.get().equals(settings.self())) {
            return Optional.of(
                    Status.PERMISSION_DENIED.withDescription("this port serves the other nodes of the cluster only"));
        }
        if (!settings.self().value().equals(headers.get(TARGET_ID))) {
            return Optional.of(Status.FAILED_PRECONDITION.withDescription(
                    caller.get() + " means another node; this is " + settings.self() + ": check the peer addresses"));
        }
        Optional<String> ownClusterId = settings.clusterId().get();
        Optional<String> callerClusterId = Optional.ofNullable(headers.get(CLUSTER_ID));
        if (ownClusterId.isPresent() && callerClusterId.isPresent() && !ownClusterId.equals(callerClusterId)) {
            trailers.put(OTHER_CLUSTER_ID, ownClusterId.get());
            if (settings.formerClusterIds().get().contains(callerClusterId.get())) {
                trailers.put(SUPERSEDED_CLUSTER_ID, callerClusterId.get());
            }
            return Optional.of(Status.FAILED_PRECONDITION.withDescription(
                    caller.get() + " belongs to another cluster than " + settings.self()));
        }
        return Optional.empty();
    }

    private Optional<Status> checkMembership(NodeId caller, String method, Metadata headers) {
        if (memberAddresses.contains(caller) || method.equals(HELLO_METHOD)) {
            return Optional.empty();
        }
        Optional<String> ownClusterId = settings.clusterId().get();
        boolean isSameCluster = ownClusterId.isEmpty() || ownClusterId.get().equals(headers.get(CLUSTER_ID));
        if (isSameCluster && !MEMBER_ONLY_METHODS.contains(method)) {
            return Optional.empty();
        }
        return Optional.of(Status.PERMISSION_DENIED.withDescription(
                caller + " is no member of the cluster that " + settings.self() + " belongs to"));
    }

    private static Optional<NodeId> parseNodeId(String value) {
        try {
            return Optional.ofNullable(value).map(NodeId::new);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
