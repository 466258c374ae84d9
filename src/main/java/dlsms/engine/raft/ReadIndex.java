package dlsms.engine.raft;

import dlsms.engine.raft.Message.ReadGranted;
import dlsms.engine.raft.Message.ReadRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Linearizable reads without log entries (T§6.4). A leader notes its commit index and confirms with a majority that it
 * is still the leader. That index then reflects every write that completed earlier. All waiting reads share one
 * confirmation round; reads that arrive during a round wait for the next. A follower asks its leader for an index in
 * the same way, one batch at a time.
 */
final class ReadIndex {

    private final RaftState state;
    private final StepOutput output;
    private final AppendHandler appendHandler;
    private final RoundCounter rounds;

    private List<Long> waitingTickets = new ArrayList<>(); // reads that are not yet part of a round or batch
    private long waitingSinceTick;
    private List<Long> inFlightTickets = new ArrayList<>(); // reads in the current round (leader) or batch (follower)
    private long roundStartTick;
    private long currentRound; // number of the current round or batch; 0 if there is none
    private long roleEpoch; // the epoch in which the round or batch began; a later epoch invalidates it

    // These fields are used only on the leader. The two maps hold the followers that have requested a read index, each
    // with the batch number of its request. confirmedBy holds the members that have confirmed the current round.
    private SortedMap<NodeId, Long> waitingFollowers = new TreeMap<>();
    private SortedMap<NodeId, Long> inFlightFollowers = new TreeMap<>();
    private final SortedSet<NodeId> confirmedBy = new TreeSet<>();
    private long roundCommitIndex;

    ReadIndex(RaftState state, StepOutput output, AppendHandler appendHandler, RoundCounter rounds) {
        this.state = state;
        this.output = output;
        this.appendHandler = appendHandler;
        this.rounds = rounds;
    }

    void onRead(long ticket) {
        if (waitingTickets.isEmpty()) {
            waitingSinceTick = state.nowTick();
        }
        waitingTickets.add(ticket);
    }

    /**
     * Handles a follower's request. A follower repeats it if the answer is late, so the same batch may arrive twice.
     */
    void onReadRequest(NodeId follower, ReadRequest request) {
        dropIfEpochChanged();
        if (state.role() instanceof Leader
                && request.term() == state.term()
                && state.membership().contains(follower)) {
            Long inFlightBatch = inFlightFollowers.get(follower);
            if (inFlightBatch == null || inFlightBatch != request.round()) {
                waitingFollowers.put(follower, request.round());
            }
        }
    }

    /** Handles the leader's answer to this follower's batch. */
    void onReadGranted(NodeId leader, ReadGranted answer) {
        dropIfEpochChanged();
        boolean isCurrentAnswer = answer.round() == currentRound && answer.term() == state.term();
        if (currentRound != 0
                && isCurrentAnswer
                && state.leader().filter(leader::equals).isPresent()) {
            appendHandler.onLeaderCommit(answer.index());
            grant(answer.index());
        }
    }

    /**
     * Counts a follower's answer to an Append in this term as a confirmation of {@code round}. The answer shows that
     * the follower knew of no newer leader. An answer with an unexpected disk id is not counted, because a follower
     * whose disk was replaced may have forgotten a newer leader.
     */
    void confirm(NodeId follower, long round, long diskId) {
        dropIfEpochChanged();
        boolean answersCurrentRound = currentRound != 0 && round >= currentRound && state.role() instanceof Leader;
        if (answersCurrentRound && state.membership().isVoterOnDisk(follower, diskId)) {
            confirmedBy.add(follower);
            grantIfConfirmed();
        }
    }

    private void grantIfConfirmed() {
        if (!state.membership().hasQuorum(confirmedBy)) {
            return;
        }
        inFlightFollowers.forEach(
                (follower, batch) -> output.send(follower, new ReadGranted(state.term(), batch, roundCommitIndex)));
        inFlightFollowers.clear();
        grant(roundCommitIndex);
    }

    private void grant(long index) {
        for (long ticket : inFlightTickets) {
            output.addReadAnswer(new ReadAnswer.Confirmed(ticket, index));
        }
        inFlightTickets.clear();
        currentRound = 0;
    }

    /** Retries lost requests, and fails reads that have timed out. */
    void onTick() {
        dropIfEpochChanged();
        int timeoutTicks = 2 * state.settings().electionTicks();
        if (!waitingTickets.isEmpty() && state.nowTick() - waitingSinceTick >= timeoutTicks) {
            fail(waitingTickets);
        }
        if (currentRound == 0) {
            return;
        }
        long elapsedTicks = state.nowTick() - roundStartTick;
        if (elapsedTicks >= timeoutTicks) {
            failInFlight();
        } else if (elapsedTicks % state.settings().heartbeatTicks() == 0 && state.role() instanceof RaftRole.Follower) {
            sendRequest();
        }
    }

    private void sendRequest() {
        state.leader().ifPresent(leader -> output.send(leader, new ReadRequest(state.term(), currentRound)));
    }

    /** Runs at the end of a step. Starts the next round or batch if none is under way. */
    void flush() {
        dropIfEpochChanged();
        if (currentRound != 0) {
            return;
        }
        switch (state.role()) {
            case RaftRole.Follower(Optional<NodeId> leader) -> {
                if (leader.isPresent() && !waitingTickets.isEmpty()) {
                    beginBatch();
                    sendRequest();
                }
            }
            case RaftRole.PreCandidate candidate -> {}
            case RaftRole.Candidate candidate -> {}
            case Leader leader -> beginRound(leader);
        }
    }

    // Starts a confirmation round, but only once an entry of the leader's own term is committed. Before that, the
    // leader may not know the newest commit index (§8).
    private void beginRound(Leader leader) {
        boolean isIdle = waitingTickets.isEmpty() && waitingFollowers.isEmpty();
        if (isIdle || state.log().commitIndex() < leader.firstIndex()) {
            return;
        }
        beginBatch();
        inFlightFollowers = waitingFollowers;
        waitingFollowers = new TreeMap<>();
        confirmedBy.clear();
        confirmedBy.add(state.self()); // counts only if this node is a voter
        roundCommitIndex = state.log().commitIndex();
        grantIfConfirmed(); // succeeds immediately if this node is the only voter
    }

    private void beginBatch() {
        inFlightTickets = waitingTickets;
        waitingTickets = new ArrayList<>();
        currentRound = rounds.nextRound();
        roundStartTick = state.nowTick();
    }

    private void dropIfEpochChanged() {
        if (roleEpoch != state.roleEpoch()) {
            roleEpoch = state.roleEpoch();
            failInFlight();
            waitingFollowers.clear();
        }
    }

    private void failInFlight() {
        fail(inFlightTickets);
        inFlightFollowers.clear();
        currentRound = 0;
    }

    private void fail(List<Long> tickets) {
        for (long ticket : tickets) {
            output.addReadAnswer(new ReadAnswer.Failed(ticket));
        }
        tickets.clear();
    }
}
