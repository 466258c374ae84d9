package dlsms.engine.raft;

import java.util.Optional;

/**
 * Transfers leadership (T§3.10): on request, when the leader's disk is full or sick, and when the leader is no longer a
 * voter (T§4.2.2).
 */
final class LeadershipTransfer {

    private final RaftState state;
    private final StepOutput output;

    LeadershipTransfer(RaftState state, StepOutput output) {
        this.state = state;
        this.output = output;
    }

    /** Begins a transfer to a voter. A repeated request for the same target has no effect. */
    void onTransfer(NodeId to) {
        boolean isValidTarget = state.membership().isVoter(to) && !to.equals(state.self());
        if (state.role() instanceof Leader leader
                && isValidTarget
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
                && state.nowTick() >= leader.transfer().get().deadlineTick()) {
            leader.endTransfer();
        }
    }

    /** Runs at the end of a step, after the leader's other messages. */
    void flush() {
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        if (mustStepDown(leader) || state.health() == DiskHealth.SICK) {
            resign(leader);
            return;
        }
        if (state.health() == DiskHealth.FULL && leader.transfer().isEmpty()) {
            bestTarget(leader, leader.lastTransferTarget()).ifPresent(peer -> begin(leader, peer.id()));
        }
        sendTimeoutNow(leader);
    }

    // Returns whether a leader that is no longer a voter must step down. It remains the leader until its removal and
    // the first entry of its term are both committed.
    private boolean mustStepDown(Leader leader) {
        long requiredCommitIndex =
                Math.max(leader.firstIndex(), state.membershipAt().index());
        return !state.isVoter() && requiredCommitIndex <= state.log().commitIndex();
    }

    // Steps down, and asks the most up-to-date voter, if any, to start an election.
    private void resign(Leader leader) {
        bestTarget(leader, Optional.empty())
                .ifPresent(peer -> output.send(peer.id(), new Message.TimeoutNow(state.term())));
        state.stepDown();
    }

    private Optional<Progress> bestTarget(Leader leader, Optional<NodeId> nodeToAvoid) {
        return leader.bestTransferTarget(nodeToAvoid, state.settings().electionTicks(), state.nowTick());
    }

    // Sends TimeoutNow once the target has all entries, and repeats it with each heartbeat in case it is lost.
    private void sendTimeoutNow(Leader leader) {
        if (leader.transfer().isEmpty()
                || !leader.isTimeoutNowDue(state.settings().heartbeatTicks(), state.nowTick())) {
            return;
        }
        NodeId to = leader.transfer().get().to();
        boolean isCaughtUp = leader.peer(to)
                .filter(peer -> peer.quorumMatchIndex() == state.log().lastIndex())
                .isPresent();
        if (isCaughtUp) {
            output.send(to, new Message.TimeoutNow(state.term()));
            leader.onTimeoutNowSent(state.nowTick());
        }
    }
}
