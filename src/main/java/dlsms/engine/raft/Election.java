package dlsms.engine.raft;

import dlsms.engine.raft.Message.RequestVote;
import dlsms.engine.raft.Message.RequestVote.Reason;
import dlsms.engine.raft.Message.Vote;
import java.util.SortedSet;

/** Elections (§5.2, §5.4.1), with PreVote (T§9.6) and without disturbing a leader that is still heard (T§4.2.3). */
final class Election {

    private final RaftState state;
    private final StepOutput outbox;
    private final Replication replication;

    Election(RaftState state, StepOutput outbox, Replication replication) {
        this.state = state;
        this.outbox = outbox;
        this.replication = replication;
    }

    /** Starts a PreVote if the election timeout has passed. */
    void onTick() {
        if (!state.timedOut()) {
            return;
        }
        switch (state.role()) {
            case RaftRole.Follower follower -> stand();
            case RaftRole.PreCandidate candidate -> stand();
            case RaftRole.Candidate candidate -> stand();
            case Leader leader -> {}
        }
    }

    private void stand() {
        if (state.mayStand()) {
            askBeforehand();
        } else {
            state.waitForLeader();
        }
    }

    private void askBeforehand() {
        var candidate = state.becomePreCandidate();
        for (NodeId voter : state.membership().voters()) {
            if (!voter.equals(state.self())) {
                outbox.send(voter, request(state.term() + 1, Reason.PRE_VOTE, voter));
            }
        }
        count(candidate, state.self()); // a PreVote promises nothing, so the node's own yes needs no disk write
    }

    // The requests are sent only when term and vote are durable: a node that forgot them in a crash could vote for
    // another candidate in that term.
    private void campaign(Reason reason) {
        state.becomeCandidate();
        for (NodeId voter : state.membership().voters()) {
            boolean own = voter.equals(state.self());
            outbox.promise(voter, own ? new Vote(state.term(), false, true) : request(state.term(), reason, voter));
        }
    }

    // Names the disk that may answer. A node that lost its disk has lost its votes too, so only the disk in the
    // membership counts.
    private RequestVote request(long term, Reason reason, NodeId voter) {
        long disk = state.membership().member(voter).map(Member::disk).orElse(0L);
        return new RequestVote(term, state.log().last(), reason, disk);
    }

    /**
     * Campaigns at once because the leader hands over (T§3.10): without a PreVote, and although the voters still hear
     * the leader.
     */
    void onTimeoutNow(Message.TimeoutNow message) {
        if (message.term() != state.term() || !state.mayTakeOver()) {
            return;
        }
        switch (state.role()) {
            case RaftRole.Follower follower -> campaign(Reason.TRANSFER);
            case RaftRole.PreCandidate candidate -> campaign(Reason.TRANSFER);
            case RaftRole.Candidate candidate -> {}
            case Leader leader -> {}
        }
    }

    /**
     * Answers a request for a vote or PreVote. This node doesn't check whether it is a voter: the candidate's
     * membership decides that, and this node's may be older (§6).
     */
    void onRequestVote(NodeId candidate, RequestVote request) {
        if (request.voterDisk() != 0 && request.voterDisk() != state.settings().disk()) {
            return; // the request is meant for another disk, which may have voted already in this term
        }
        boolean loyal = state.hearsLeader() && request.reason() != Reason.TRANSFER;
        if (loyal && request.term() > state.term()) {
            // No answer: a refusal would tell nothing new, and this node must not adopt the newer term of a disruptive
            // candidate.
            return;
        }
        if (!upToDate(request.last())) {
            state.isNeeded();
        }
        switch (request.reason()) {
            case PRE_VOTE -> answerBeforehand(candidate, request);
            case ELECTION, TRANSFER -> answer(candidate, request);
        }
    }

    private void answerBeforehand(NodeId candidate, RequestVote request) {
        boolean granted = request.term() > state.term() && upToDate(request.last());
        outbox.send(candidate, new Vote(granted ? request.term() : state.term(), true, granted));
    }

    private void answer(NodeId candidate, RequestVote request) {
        if (request.term() > state.term()) {
            state.adopt(request.term());
        }
        boolean free = state.vote().map(candidate::equals).orElse(state.leader().isEmpty());
        boolean granted = request.term() == state.term() && free && upToDate(request.last());
        if (granted) {
            state.voteFor(candidate);
        }
        outbox.promise(candidate, new Vote(state.term(), false, granted));
    }

    // Compares the last term, then the length of the log (§5.4.1). This ensures that a leader has every committed
    // entry.
    private boolean upToDate(LogPosition candidateLast) {
        return candidateLast.compareTo(state.log().last()) >= 0;
    }

    /** Counts a vote. Votes of another term or of the other kind (vote or PreVote) are ignored. */
    void onVote(NodeId voter, Vote vote) {
        switch (state.role()) {
            case RaftRole.PreCandidate candidate -> {
                if (vote.preVote() && vote.granted() && vote.term() == state.term() + 1) {
                    count(candidate, voter);
                }
            }
            case RaftRole.Candidate candidate -> {
                if (!vote.preVote() && vote.granted() && vote.term() == state.term()) {
                    count(candidate, voter);
                }
            }
            case RaftRole.Follower follower -> {}
            case Leader leader -> {}
        }
    }

    private void count(RaftRole.PreCandidate candidate, NodeId voter) {
        if (isMajorityWith(candidate.granted(), voter)) {
            campaign(Reason.ELECTION);
        }
    }

    private void count(RaftRole.Candidate candidate, NodeId voter) {
        if (isMajorityWith(candidate.granted(), voter)) {
            state.becomeLeader();
            replication.begin();
        }
    }

    private boolean isMajorityWith(SortedSet<NodeId> granted, NodeId voter) {
        granted.add(voter);
        return state.membership().hasQuorum(granted);
    }
}
