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
    private final StepOutput outbox;
    private final AppendHandler following;
    private final Rounds rounds;

    private List<Long> waiting = new ArrayList<>(); // reads that are not yet part of a round or batch
    private long waitingSinceTick;
    private List<Long> asked = new ArrayList<>(); // reads in the current round (leader) or batch (follower)
    private long askedSinceTick;
    private long number; // number of the current round or batch; 0 if there is none
    private long roleEpoch; // the epoch in which the round or batch began; a later epoch invalidates it

    // Leader only: the followers that requested an index, with their batch numbers, and the members that confirmed the
    // round.
    private SortedMap<NodeId, Long> askersWaiting = new TreeMap<>();
    private SortedMap<NodeId, Long> askers = new TreeMap<>();
    private final SortedSet<NodeId> confirmedBy = new TreeSet<>();
    private long roundIndex;

    ReadIndex(RaftState state, StepOutput outbox, AppendHandler following, Rounds rounds) {
        this.state = state;
        this.outbox = outbox;
        this.following = following;
        this.rounds = rounds;
    }

    void onRead(long ticket) {
        if (waiting.isEmpty()) {
            waitingSinceTick = state.nowTick();
        }
        waiting.add(ticket);
    }

    /**
     * Handles a follower's request. A follower repeats it if the answer is late, so the same batch may arrive twice.
     */
    void onReadRequest(NodeId follower, ReadRequest request) {
        dropIfEpochChanged();
        if (state.role() instanceof Leader
                && request.term() == state.term()
                && state.membership().contains(follower)) {
            Long inRound = askers.get(follower);
            if (inRound == null || inRound != request.round()) {
                askersWaiting.put(follower, request.round());
            }
        }
    }

    /** Handles the leader's answer to this follower's batch. */
    void onReadGranted(NodeId leader, ReadGranted answer) {
        dropIfEpochChanged();
        boolean fits = answer.round() == number && answer.term() == state.term();
        if (number != 0 && fits && state.leader().filter(leader::equals).isPresent()) {
            following.learnCommit(answer.index());
            grant(answer.index());
        }
    }

    /**
     * Counts a follower's answer to an Append in this term as a confirmation of {@code round}, because the follower
     * knew of no newer leader when it answered. An answer from an unexpected disk proves nothing, because the follower
     * may have known of a newer leader before losing its old disk.
     */
    void confirm(NodeId follower, long round, long disk) {
        dropIfEpochChanged();
        boolean asked = number != 0 && round >= number && state.role() instanceof Leader;
        if (asked && state.membership().countsFrom(follower, disk)) {
            confirmedBy.add(follower);
            grantIfConfirmed();
        }
    }

    private void grantIfConfirmed() {
        if (!state.membership().hasQuorum(confirmedBy)) {
            return;
        }
        askers.forEach((follower, batch) -> outbox.send(follower, new ReadGranted(state.term(), batch, roundIndex)));
        askers.clear();
        grant(roundIndex);
    }

    private void grant(long index) {
        for (long ticket : asked) {
            outbox.answer(new ReadAnswer.At(ticket, index));
        }
        asked.clear();
        number = 0;
    }

    /** Retries lost requests, and fails reads that have timed out. */
    void onTick() {
        dropIfEpochChanged();
        int patienceTicks = 2 * state.settings().electionTicks();
        if (!waiting.isEmpty() && state.nowTick() - waitingSinceTick >= patienceTicks) {
            fail(waiting);
        }
        if (number == 0) {
            return;
        }
        long askedTicks = state.nowTick() - askedSinceTick;
        if (askedTicks >= patienceTicks) {
            failAsked();
        } else if (askedTicks % state.settings().heartbeatTicks() == 0 && state.role() instanceof RaftRole.Follower) {
            sendRequest();
        }
    }

    private void sendRequest() {
        state.leader().ifPresent(leader -> outbox.send(leader, new ReadRequest(state.term(), number)));
    }

    /** Runs at the end of a step. Starts the next round or batch if none is under way. */
    void flush() {
        dropIfEpochChanged();
        if (number != 0) {
            return;
        }
        switch (state.role()) {
            case RaftRole.Follower(Optional<NodeId> leader) -> {
                if (leader.isPresent() && !waiting.isEmpty()) {
                    begin();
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
        boolean nobodyWaits = waiting.isEmpty() && askersWaiting.isEmpty();
        if (nobodyWaits || state.log().commitIndex() < leader.firstIndex()) {
            return;
        }
        begin();
        askers = askersWaiting;
        askersWaiting = new TreeMap<>();
        confirmedBy.clear();
        confirmedBy.add(state.self()); // counts only if this node is a voter
        roundIndex = state.log().commitIndex();
        grantIfConfirmed(); // succeeds immediately if this node is the only voter
    }

    private void begin() {
        asked = waiting;
        waiting = new ArrayList<>();
        number = rounds.next();
        askedSinceTick = state.nowTick();
    }

    private void dropIfEpochChanged() {
        if (roleEpoch != state.roleEpoch()) {
            roleEpoch = state.roleEpoch();
            failAsked();
            askersWaiting.clear();
        }
    }

    private void failAsked() {
        fail(asked);
        askers.clear();
        number = 0;
    }

    private void fail(List<Long> tickets) {
        for (long ticket : tickets) {
            outbox.answer(new ReadAnswer.Failed(ticket));
        }
        tickets.clear();
    }
}
