package dlsms.engine.transport;

import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.wire.raft.AppendEntriesResponse;
import dlsms.wire.raft.VoteResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Incoming peer calls that are waiting for Raft's answer. Raft answers with a separate message in a later step, or not
 * at all. A message without a matching call is dropped. Thread-safe.
 */
final class InboundCalls {

    private static final int VOTES_PER_PEER_MAX = 8;

    private final ConcurrentHashMap<NodeId, StreamSender<AppendEntriesResponse>> appends = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<NodeId, ForwardSession> forwards = new ConcurrentHashMap<>();
    // The vote requests that wait for an answer. Guarded by the deque's own lock.
    private final ArrayDeque<PendingVote> votes = new ArrayDeque<>();

    record PendingVote(NodeId from, long term, boolean preVote, StreamObserver<VoteResponse> call) {}

    /** Registers a peer's stream and closes its previous stream, because the peer reads only the newest. */
    void register(NodeId from, StreamSender<AppendEntriesResponse> stream) {
        Optional.ofNullable(appends.put(from, stream))
                .ifPresent(old -> old.fail(Status.ABORTED
                        .withDescription("a newer stream took its place")
                        .asRuntimeException()));
    }

    /** Unregisters a stream, and returns whether it was the peer's newest. */
    boolean unregister(NodeId from, StreamSender<AppendEntriesResponse> stream) {
        return appends.remove(from, stream);
    }

    void register(NodeId from, ForwardSession session) {
        Optional.ofNullable(forwards.put(from, session))
                .ifPresent(old -> old.end(Status.ABORTED.withDescription("a newer stream took its place")));
    }

    void unregister(NodeId from, ForwardSession session) {
        forwards.remove(from, session);
    }

    /** Registers a vote request. If the peer has too many open requests, its oldest is aborted. */
    void register(PendingVote vote) {
        Optional<PendingVote> evicted = Optional.empty();
        synchronized (votes) {
            votes.add(vote);
            long peerVotes =
                    votes.stream().filter(each -> each.from.equals(vote.from)).count();
            if (peerVotes > VOTES_PER_PEER_MAX) {
                evicted = votes.stream()
                        .filter(each -> each.from.equals(vote.from))
                        .findFirst();
                evicted.ifPresent(votes::remove);
            }
        }
        evicted.ifPresent(old -> old.call.onError(
                Status.ABORTED.withDescription("asked again since").asRuntimeException()));
    }

    void unregister(PendingVote vote) {
        synchronized (votes) {
            votes.removeIf(each -> each == vote);
        }
    }

    void answer(NodeId to, AppendEntriesResponse response) {
        Optional.ofNullable(appends.get(to)).ifPresent(stream -> stream.offer(response));
    }

    void answer(NodeId to, Message.ReadGranted granted) {
        Optional.ofNullable(forwards.get(to)).ifPresent(session -> session.grant(granted));
    }

    /**
     * Answers a pending vote request. A rejection carries the voter's own term, so it may answer a request for another
     * term.
     */
    void answer(NodeId to, Message.Vote vote) {
        take(to, vote).ifPresent(pending -> {
            pending.call.onNext(WireMessages.voteResponse(vote));
            pending.call.onCompleted();
        });
    }

    private Optional<PendingVote> take(NodeId to, Message.Vote vote) {
        synchronized (votes) {
            Optional<PendingVote> found = Optional.empty();
            for (Iterator<PendingVote> newest = votes.descendingIterator(); newest.hasNext(); ) {
                PendingVote each = newest.next();
                boolean matches = each.from.equals(to) && each.preVote == vote.preVote();
                if (matches && (each.term == vote.term() || found.isEmpty() && !vote.granted())) {
                    found = Optional.of(each);
                }
            }
            found.ifPresent(votes::remove);
            return found;
        }
    }
}
