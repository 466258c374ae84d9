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

    private final ConcurrentHashMap<NodeId, StreamSender<AppendEntriesResponse>> appendStreams =
            new ConcurrentHashMap<>();
    private final ConcurrentHashMap<NodeId, ForwardSession> forwardSessions = new ConcurrentHashMap<>();
    // The vote requests that wait for an answer. Guarded by the deque's own lock.
    private final ArrayDeque<PendingVote> pendingVotes = new ArrayDeque<>();

    record PendingVote(NodeId from, long term, boolean preVote, StreamObserver<VoteResponse> call) {}

    /** Registers a peer's stream and closes its previous stream, because the peer reads only the newest. */
    void register(NodeId from, StreamSender<AppendEntriesResponse> stream) {
        Optional.ofNullable(appendStreams.put(from, stream))
                .ifPresent(old -> old.fail(Status.ABORTED
                        .withDescription("a newer stream took its place")
                        .asRuntimeException()));
    }

    /** Unregisters a stream, and returns whether it was the peer's newest. */
    boolean unregister(NodeId from, StreamSender<AppendEntriesResponse> stream) {
        return appendStreams.remove(from, stream);
    }

    void register(NodeId from, ForwardSession session) {
        Optional.ofNullable(forwardSessions.put(from, session))
                .ifPresent(old -> old.end(Status.ABORTED.withDescription("a newer stream took its place")));
    }

    void unregister(NodeId from, ForwardSession session) {
        forwardSessions.remove(from, session);
    }

    /** Registers a vote request. If the peer has too many open requests, its oldest is aborted. */
    void register(PendingVote vote) {
        Optional<PendingVote> evicted = Optional.empty();
        synchronized (pendingVotes) {
            pendingVotes.add(vote);
            long peerVoteCount = pendingVotes.stream()
                    .filter(each -> each.from.equals(vote.from))
                    .count();
            if (peerVoteCount > VOTES_PER_PEER_MAX) {
                evicted = pendingVotes.stream()
                        .filter(each -> each.from.equals(vote.from))
                        .findFirst();
                evicted.ifPresent(pendingVotes::remove);
            }
        }
        evicted.ifPresent(old -> old.call.onError(
                Status.ABORTED.withDescription("asked again since").asRuntimeException()));
    }

    void unregister(PendingVote vote) {
        synchronized (pendingVotes) {
            pendingVotes.removeIf(each -> each == vote);
        }
    }

    void answer(NodeId to, AppendEntriesResponse response) {
        Optional.ofNullable(appendStreams.get(to)).ifPresent(stream -> stream.offer(response));
    }

    void answer(NodeId to, Message.ReadGranted granted) {
        Optional.ofNullable(forwardSessions.get(to)).ifPresent(session -> session.sendReadGrant(granted));
    }

    /**
     * Answers a pending vote request. The term of a rejection need not match the term of the request, because a
     * rejection carries the voter's own term.
     */
    void answer(NodeId to, Message.Vote vote) {
        removeMatchingVote(to, vote).ifPresent(pending -> {
            pending.call.onNext(WireMessages.convertVoteResponse(vote));
            pending.call.onCompleted();
        });
    }

    private Optional<PendingVote> removeMatchingVote(NodeId to, Message.Vote vote) {
        synchronized (pendingVotes) {
            Optional<PendingVote> match = Optional.empty();
            for (Iterator<PendingVote> newestFirst = pendingVotes.descendingIterator(); newestFirst.hasNext(); ) {
                PendingVote each = newestFirst.next();
                boolean matches = each.from.equals(to) && each.preVote == vote.preVote();
                if (matches && (each.term == vote.term() || match.isEmpty() && !vote.granted())) {
                    match = Optional.of(each);
                }
            }
            match.ifPresent(pendingVotes::remove);
            return match;
        }
    }
}
