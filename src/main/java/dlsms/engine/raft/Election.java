package dlsms.engine.raft;

import dlsms.engine.raft.Message.RequestVote;
import dlsms.engine.raft.Message.RequestVote.Reason;
import dlsms.engine.raft.Message.Vote;
import java.util.SortedSet;

/**
 * Leader election (§5.2, §5.4.1), with PreVote (T§9.6) and protection of a live leader from disruptive candidates
 * (T§4.2.3).
 */
final class Election {

    private final RaftState state;
    private final StepOutput output;
    private final Replication replication;

    Election(RaftState state, StepOutput output, Replication replication) {
        this.state = state;
        this.output = output;
        this.replication = replication;
    }

    /** Starts a PreVote if the election timeout has passed. */
    void onTick() {
        if (!state.hasTimedOut()) {
            return;
        }
        switch (state.role()) {
            case RaftRole.Follower follower -> onElectionTimeout();
            case RaftRole.PreCandidate candidate -> onElectionTimeout();
            case RaftRole.Candidate candidate -> onElectionTimeout();
            case Leader leader -> {}
        }
    }

    private void onElectionTimeout() {
        if (state.mayCampaign()) {
            startPreVote();
        } else {
            state.waitForLeader();
        }
    }

    private void startPreVote() {
        var candidate = state.becomePreCandidate();
        for (NodeId voter : state.membership().voters()) {
            if (!voter.equals(state.self())) {
                output.send(voter, newVoteRequest(state.term() + 1, Reason.PRE_VOTE, voter));
            }
        }
        countVote(candidate, state.self()); // a PreVote promises nothing, so the node's own vote needs no disk write
    }

    // Starts an election. The vote requests are sent only after term and vote are durable: a node that lost them in a
    // crash could vote for another candidate in the same term.
    private void campaign(Reason reason) {
        state.becomeCandidate();
        for (NodeId voter : state.membership().voters()) {
            boolean isSelf = voter.equals(state.self());
            output.sendAfterWrite(
                    voter, isSelf ? new Vote(state.term(), false, true) : newVoteRequest(state.term(), reason, voter));
        }
    }

    // Builds a vote request with the voter's disk id, as recorded in the membership. The voter answers only if it still
    // has that disk. A node whose disk was replaced has forgotten its votes, and could otherwise vote twice in one
    // term.
    private RequestVote newVoteRequest(long term, Reason reason, NodeId voter) {
        long diskId = state.membership().member(voter).map(Member::disk).orElse(0L);
        return new RequestVote(term, state.log().lastPosition(), reason, diskId);
    }

    /**
     * Starts an election immediately for a leadership transfer (T§3.10): without a PreVote, and even though the voters
     * are still in contact with the leader.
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
     * Answers a request for a vote or PreVote. This node doesn't check whether it is a voter, because its own
     * membership may be older than the candidate's (§6).
     */
    void onRequestVote(NodeId candidate, RequestVote request) {
        if (request.voterDisk() != 0 && request.voterDisk() != state.settings().disk()) {
            return; // addressed to a previous disk, which may already have voted in this term
        }
        boolean hasLiveLeader = state.hasLiveLeader() && request.reason() != Reason.TRANSFER;
        if (hasLiveLeader && request.term() > state.term()) {
            // Don't answer: a rejection would carry no new information, and this node must not adopt the newer term of
            // a disruptive candidate.
            return;
        }
        if (!isUpToDate(request.last())) {
            state.recordOutdatedCandidate();
        }
        switch (request.reason()) {
            case PRE_VOTE -> answerPreVote(candidate, request);
            case ELECTION, TRANSFER -> answerVote(candidate, request);
        }
    }

    private void answerPreVote(NodeId candidate, RequestVote request) {
        boolean granted = request.term() > state.term() && isUpToDate(request.last());
        output.send(candidate, new Vote(granted ? request.term() : state.term(), true, granted));
    }

    private void answerVote(NodeId candidate, RequestVote request) {
        if (request.term() > state.term()) {
            state.adoptTerm(request.term());
        }
        boolean canVote =
                state.vote().map(candidate::equals).orElse(state.leader().isEmpty());
        boolean granted = request.term() == state.term() && canVote && isUpToDate(request.last());
        if (granted) {
            state.voteFor(candidate);
        }
        output.sendAfterWrite(candidate, new Vote(state.term(), false, granted));
    }

    // Checks that the candidate's log is at least as up to date as this log, by last term and then by length (§5.4.1).
    // This ensures that a leader has every committed entry.
    private boolean isUpToDate(LogPosition candidateLast) {
        return candidateLast.compareTo(state.log().lastPosition()) >= 0;
    }

    /**
     * Counts a vote. Ignores votes from another term, PreVotes during a real election, and real votes during a PreVote.
     */
    void onVote(NodeId voter, Vote vote) {
        switch (state.role()) {
            case RaftRole.PreCandidate candidate -> {
                if (vote.preVote() && vote.granted() && vote.term() == state.term() + 1) {
                    countVote(candidate, voter);
                }
            }
            case RaftRole.Candidate candidate -> {
                if (!vote.preVote() && vote.granted() && vote.term() == state.term()) {
                    countVote(candidate, voter);
                }
            }
            case RaftRole.Follower follower -> {}
            case Leader leader -> {}
        }
    }

    private void countVote(RaftRole.PreCandidate candidate, NodeId voter) {
        if (addVoteAndCheckQuorum(candidate.granted(), voter)) {
            campaign(Reason.ELECTION);
        }
    }

    private void countVote(RaftRole.Candidate candidate, NodeId voter) {
        if (addVoteAndCheckQuorum(candidate.granted(), voter)) {
            state.becomeLeader();
            replication.beginTerm();
        }
    }

    private boolean addVoteAndCheckQuorum(SortedSet<NodeId> granted, NodeId voter) {
        granted.add(voter);
        return state.membership().hasQuorum(granted);
    }
}
