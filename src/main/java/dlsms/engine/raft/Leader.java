package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The volatile state of a leader (figure 2), dropped when it steps down. */
final class Leader implements RaftRole {

    /** @param untilTick when the leader gives up the transfer and accepts proposals again */
    record Transfer(NodeId to, long untilTick) {}

    private final NodeId self;
    private final long firstIndex;
    // all members except this node, by name, then removed members that may not know of their removal yet
    private List<Progress> peers = List.of();
    private boolean votes; // whether this node is a voter; false as soon as its own removal is in the log
    private int voters;
    private long ownMatchIndex; // durable on this node's own disk; counted like any other voter's
    private Optional<Transfer> transfer = Optional.empty();
    private Optional<NodeId> lastTarget = Optional.empty();
    private long transferAskedTick = -1; // negative until the target was asked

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

    /** Stops sending to removed members that know of their removal, or had {@code ticks} to learn of it. */
    void letGo(MembershipAt committed, int ticks, long nowTick) {
        peers.removeIf(peer -> peer.departed() && peer.hasGone(committed.index(), ticks, nowTick));
    }

    /** All members except this node, by name, and removed members that may not know of their removal yet. */
    List<Progress> peers() {
        return peers;
    }

    /** Empty if this leader doesn't send to the node. */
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
     * Whether a majority of the voters answered within the last {@code ticks}; this node counts if it is a voter. A
     * peer that has never answered this leader gets twice as long: it may have just started, and still be connecting or
     * reading its log. Stepping down earlier would not lead to an earlier election, because the followers that hear
     * this leader wait as long.
     */
    boolean hearsMajority(int ticks, long nowTick) {
        int heard = votes ? 1 : 0;
        for (Progress peer : peers) {
            int patienceTicks = peer.hasAnswered() ? ticks : 2 * ticks;
            heard += peer.counts() && peer.activeWithin(patienceTicks, nowTick) ? 1 : 0;
        }
        return Quorum.reached(heard, voters);
    }

    /**
     * Returns the voter with the longest log among those that answer. It is another one than {@code but} if possible.
     */
    Optional<Progress> best(Optional<NodeId> but, int ticks, long nowTick) {
        Optional<Progress> best = Optional.empty();
        for (Progress peer : peers) {
            boolean able = peer.counts()
                    && peer.activeWithin(ticks, nowTick)
                    && peer.state() != Progress.State.REFUSING
                    && but.filter(peer.id()::equals).isEmpty();
            if (able && (best.isEmpty() || peer.matchIndex() > best.get().matchIndex())) {
                best = Optional.of(peer);
            }
        }
        return best.isEmpty() && but.isPresent() ? best(Optional.empty(), ticks, nowTick) : best;
    }

    /** The transfer of leadership that is under way. */
    Optional<Transfer> transfer() {
        return transfer;
    }

    /** The target of the latest transfer. */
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

    /** Whether the target must be told to campaign, for the first time or again after {@code ticks}. */
    boolean owesTransferWord(int ticks, long nowTick) {
        return transferAskedTick < 0 || nowTick - transferAskedTick >= ticks;
    }

    void askedTransfer(long nowTick) {
        transferAskedTick = nowTick;
    }
}
