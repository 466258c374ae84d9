package dlsms.engine.raft;

import java.util.Optional;

/**
 * How a leader gives up leadership (T§3.10): on request, when its disk is full or sick, and when it is no longer a
 * voter (T§4.2.2).
 */
final class LeadershipTransfer {

    private final RaftState state;
    private final StepOutput outbox;

    LeadershipTransfer(RaftState state, StepOutput outbox) {
        this.state = state;
        this.outbox = outbox;
    }

    /** Begins a transfer to a voter. A repeated request for the same target has no effect. */
    void onTransfer(NodeId to) {
        boolean possible = state.membership().isVoter(to) && !to.equals(state.self());
        if (state.role() instanceof Leader leader
                && possible
                && leader.transfer().filter(it -> it.to().equals(to)).isEmpty()) {
            begin(leader, to);
        }
    }

    private void begin(Leader leader, NodeId to) {
        leader.beginTransfer(
                new Leader.Transfer(to, state.nowTick() + state.settings().electionTicks()));
    }

    void onTick() {
        if (state.role() instanceof Leader leader
                && leader.transfer().isPresent()
                && state.nowTick() >= leader.transfer().get().untilTick()) {
            leader.endTransfer();
        }
    }

    /** Runs at the end of a step, after the leader's other messages. */
    void flush() {
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        if (isOver(leader) || state.health() == DiskHealth.SICK) {
            giveUp(leader);
            return;
        }
        if (state.health() == DiskHealth.FULL && leader.transfer().isEmpty()) {
            best(leader, leader.lastTarget()).ifPresent(peer -> begin(leader, peer.id()));
        }
        askTarget(leader);
    }

    // A leader that is no longer a voter leads until the membership without it, and the entries it was elected for, are
    // committed.
    private boolean isOver(Leader leader) {
        long until = Math.max(leader.firstIndex(), state.membershipAt().index());
        return !state.isVoter() && until <= state.log().commitIndex();
    }

    // Steps down. The best voter is asked to campaign, if there is one.
    private void giveUp(Leader leader) {
        best(leader, Optional.empty()).ifPresent(peer -> outbox.send(peer.id(), new Message.TimeoutNow(state.term())));
        state.stepDown();
    }

    private Optional<Progress> best(Leader leader, Optional<NodeId> but) {
        return leader.best(but, state.settings().electionTicks(), state.nowTick());
    }

    // Repeats the request with each heartbeat, because it may get lost.
    private void askTarget(Leader leader) {
        if (leader.transfer().isEmpty()
                || !leader.owesTransferWord(state.settings().heartbeatTicks(), state.nowTick())) {
            return;
        }
        NodeId to = leader.transfer().get().to();
        boolean hasAll = leader.peer(to)
                .filter(peer -> peer.countedIndex() == state.log().lastIndex())
                .isPresent();
        if (hasAll) {
            outbox.send(to, new Message.TimeoutNow(state.term()));
            leader.askedTransfer(state.nowTick());
        }
    }
}
