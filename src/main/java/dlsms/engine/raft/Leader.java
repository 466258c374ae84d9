package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The volatile state of a leader (figure 2), dropped when it steps down. */
final class Leader implements RaftRole {

    /**
     * A leadership transfer in progress.
     *
     * @param untilTick the tick at which the leader abandons the transfer and accepts proposals again
     */
    record Transfer(NodeId to, long untilTick) {}

    private final NodeId self;
    private final long firstIndex;
    // all other members, sorted by name, followed by removed members that may not know of their removal yet
    private List<Progress> peers = List.of();
    private boolean votes; // whether this node is a voter; false as soon as its own removal is in the log
    private int voters;
    private long ownMatchIndex; // last index that is durable on this node's disk; counted like any other voter's
    private Optional<Transfer> transfer = Optional.empty();
    private Optional<NodeId> lastTarget = Optional.empty();
    private long transferAskedTick = -1; // negative until TimeoutNow was sent to the target

    /** @param firstIndex index of this leader's first entry, the NOOP of its term */
    Leader(NodeId self, long firstIndex) {
        this.self = self;
        this.firstIndex = firstIndex;
    }

    long firstIndex() {
        return firstIndex;
    }

    /** Applies a new membership. Replication to new members starts with a probe at {@code nextIndex}. */
    void lead(Membership membership, long nextIndex, long nowTick) {
        List<Progress> led = new ArrayList<>();
        for (Member member : membership.members()) {
            if (!member.id().equals(self)) {
                var peer = peer(member.id()).orElseGet(() -> new Progress(member, nextIndex, nowTick));
                peer.becomes(member);
                led.add(peer);
            }
        }
        for (Progress peer : peers) {
            if (!membership.contains(peer.id())) {
                peer.departs();
                led.add(peer);
            }
        }
        peers = led;
        votes = membership.isVoter(self);
        voters = membership.voters().size();
    }

    /** Stops replicating to removed members that know of their removal, or have had {@code ticks} to learn of it. */
    void dropRemovedPeers(MembershipAt committed, int ticks, long nowTick) {
        peers.removeIf(peer -> peer.departed() && peer.mayBeDropped(committed.index(), ticks, nowTick));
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

    void ownDiskHas(long index) {
        ownMatchIndex = Math.max(ownMatchIndex, index);
    }

    /** Returns the greatest index that is durable on a majority of the voters. */
    long agreedIndex() {
        var indexes = new long[voters];
        int next = 0;
        if (votes) {
            indexes[next++] = ownMatchIndex;
        }
        for (Progress peer : peers) {
            if (peer.member().isVoter() && !peer.departed()) {
                indexes[next++] = peer.countedIndex();
            }
        }
        return Quorum.agreedIndex(indexes);
    }

    /**
     * Returns whether a majority of the voters answered within the last {@code ticks}; this node counts if it is a
     * voter. A peer that has never answered this leader gets twice as long: it may have just started, and still be
     * connecting or reading its log. Stepping down earlier would not speed up the election, because the followers that
     * are in contact with this leader wait just as long.
     */
    boolean hearsMajority(int ticks, long nowTick) {
        int heard = votes ? 1 : 0;
        for (Progress peer : peers) {
            int patienceTicks = peer.hasAnswered() ? ticks : 2 * ticks;
            heard += peer.counts() && peer.activeWithin(patienceTicks, nowTick) ? 1 : 0;
        }
        return Quorum.reached(heard, voters);
    }

    /** Returns the responsive voter with the longest log, avoiding {@code avoided} if there is an alternative. */
    Optional<Progress> best(Optional<NodeId> avoided, int ticks, long nowTick) {
        Optional<Progress> best = Optional.empty();
        for (Progress peer : peers) {
            boolean able = peer.counts()
                    && peer.activeWithin(ticks, nowTick)
                    && peer.state() != Progress.State.REFUSING
                    && avoided.filter(peer.id()::equals).isEmpty();
            if (able && (best.isEmpty() || peer.matchIndex() > best.get().matchIndex())) {
                best = Optional.of(peer);
            }
        }
        return best.isEmpty() && avoided.isPresent() ? best(Optional.empty(), ticks, nowTick) : best;
    }

    /** Returns the leadership transfer in progress, if any. */
    Optional<Transfer> transfer() {
        return transfer;
    }

    /** Returns the target of the most recent leadership transfer. */
    Optional<NodeId> lastTarget() {
        return lastTarget;
    }

    void beginTransfer(Transfer begun) {
        transfer = Optional.of(begun);
        lastTarget = Optional.of(begun.to());
        transferAskedTick = -1;
    }

    void endTransfer() {
        transfer = Optional.empty();
    }

    /**
     * Returns whether TimeoutNow must be sent to the transfer target, for the first time or again after {@code ticks}.
     */
    boolean isTimeoutNowDue(int ticks, long nowTick) {
        return transferAskedTick < 0 || nowTick - transferAskedTick >= ticks;
    }

    void askedTransfer(long nowTick) {
        transferAskedTick = nowTick;
    }
}
