package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The volatile state of a leader (figure 2), dropped when it steps down. */
final class Leader implements RaftRole {

    /**
     * A leadership transfer in progress.
     *
     * @param deadlineTick the tick at which the leader abandons the transfer and accepts proposals again
     */
    record Transfer(NodeId to, long deadlineTick) {}

    private final NodeId self;
    private final long firstIndex;
    // all other members, sorted by name, followed by removed members that may not know of their removal yet
    private List<Progress> peers = List.of();
    private boolean isVoter; // whether this node is a voter; false as soon as its own removal is in the log
    private int voterCount;
    private long ownMatchIndex; // last index that is durable on this node's disk; counted like any other voter's
    private Optional<Transfer> transfer = Optional.empty();
    private Optional<NodeId> lastTransferTarget = Optional.empty();
    private long timeoutNowSentTick = -1; // negative until TimeoutNow was sent to the target

    /** @param firstIndex index of this leader's first entry, the NOOP of its term */
    Leader(NodeId self, long firstIndex) {
        this.self = self;
        this.firstIndex = firstIndex;
    }

    long firstIndex() {
        return firstIndex;
    }

    /** Applies a new membership. Replication to new members starts with a probe at {@code nextIndex}. */
    void applyMembership(Membership membership, long nextIndex, long nowTick) {
        List<Progress> updatedPeers = new ArrayList<>();
        for (Member member : membership.members()) {
            if (!member.id().equals(self)) {
                var peer = peer(member.id()).orElseGet(() -> new Progress(member, nextIndex, nowTick));
                peer.updateMember(member);
                updatedPeers.add(peer);
            }
        }
        for (Progress peer : peers) {
            if (!membership.contains(peer.id())) {
                peer.markRemoved();
                updatedPeers.add(peer);
            }
        }
        peers = updatedPeers;
        isVoter = membership.isVoter(self);
        voterCount = membership.voters().size();
    }

    /**
     * Stops replicating to removed members that have been told of their removal. A member that can't be told is dropped
     * {@code ticks} ticks after its removal was committed.
     */
    void dropRemovedPeers(MembershipAt committedMembership, int ticks, long nowTick) {
        peers.removeIf(peer -> peer.isRemoved() && peer.mayBeDropped(committedMembership.index(), ticks, nowTick));
    }

    /** Returns all other members, sorted by name, and removed members that may not know of their removal yet. */
    List<Progress> peers() {
        return peers;
    }

    /** Returns the progress of a peer, or empty if this leader doesn't replicate to that node. */
    Optional<Progress> peer(NodeId id) {
        for (Progress peer : peers) {
            if (peer.id().equals(id)) {
                return Optional.of(peer);
            }
        }
        return Optional.empty();
    }

    void updateOwnMatchIndex(long index) {
        ownMatchIndex = Math.max(ownMatchIndex, index);
    }

    /** Returns the greatest index that is durable on a majority of the voters. */
    long majorityIndex() {
        var indexes = new long[voterCount];
        int next = 0;
        if (isVoter) {
            indexes[next++] = ownMatchIndex;
        }
        for (Progress peer : peers) {
            if (peer.member().isVoter() && !peer.isRemoved()) {
                indexes[next++] = peer.quorumMatchIndex();
            }
        }
        return Quorum.majorityIndex(indexes);
    }

    /**
     * Returns whether a majority of the voters answered within the last {@code ticks} ticks. This node counts as having
     * answered if it is a voter.
     *
     * <p>The timeout is doubled for a peer that has never answered this leader. Such a peer may have just started, and
     * may still be connecting or reading its log. The longer timeout doesn't delay the election of a new leader,
     * because this leader's followers would wait just as long before campaigning.
     */
    boolean hasActiveMajority(int ticks, long nowTick) {
        int activeCount = isVoter ? 1 : 0;
        for (Progress peer : peers) {
            int timeoutTicks = peer.hasAnswered() ? ticks : 2 * ticks;
            activeCount += peer.countsForQuorum() && peer.isActiveWithin(timeoutTicks, nowTick) ? 1 : 0;
        }
        return Quorum.isMajority(activeCount, voterCount);
    }

    /** Returns the responsive voter with the longest log, avoiding {@code nodeToAvoid} if there is an alternative. */
    Optional<Progress> bestTransferTarget(Optional<NodeId> nodeToAvoid, int ticks, long nowTick) {
        Optional<Progress> best = Optional.empty();
        for (Progress peer : peers) {
            boolean isEligible = peer.countsForQuorum()
                    && peer.isActiveWithin(ticks, nowTick)
                    && peer.state() != Progress.State.REFUSING
                    && nodeToAvoid.filter(peer.id()::equals).isEmpty();
            if (isEligible && (best.isEmpty() || peer.matchIndex() > best.get().matchIndex())) {
                best = Optional.of(peer);
            }
        }
        return best.isEmpty() && nodeToAvoid.isPresent() ? bestTransferTarget(Optional.empty(), ticks, nowTick) : best;
    }

    /** Returns the leadership transfer in progress, if any. */
    Optional<Transfer> transfer() {
        return transfer;
    }

    /** Returns the target of the most recent leadership transfer. */
    Optional<NodeId> lastTransferTarget() {
        return lastTransferTarget;
    }

    void beginTransfer(Transfer newTransfer) {
        transfer = Optional.of(newTransfer);
        lastTransferTarget = Optional.of(newTransfer.to());
        timeoutNowSentTick = -1;
    }

    void endTransfer() {
        transfer = Optional.empty();
    }

    /**
     * Returns whether TimeoutNow must be sent to the transfer target: either it has not been sent yet, or {@code ticks}
     * ticks have passed since it was last sent.
     */
    boolean isTimeoutNowDue(int ticks, long nowTick) {
        return timeoutNowSentTick < 0 || nowTick - timeoutNowSentTick >= ticks;
    }

    void onTimeoutNowSent(long nowTick) {
        timeoutNowSentTick = nowTick;
    }
}
