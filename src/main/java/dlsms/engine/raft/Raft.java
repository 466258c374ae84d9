package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Raft as a function from inputs to outputs. It uses no clock, disk or network. Not thread-safe. */
public final class Raft {

    private static final int FOLLOWER_SUFFIX_ENTRIES_MAX = 256;

    private final RaftState state;
    private final StepOutput output = new StepOutput();
    private final AppendHandler appendHandler;
    private final Replication replication;
    private final MemberChangeHandler memberChanges;
    private final LeadershipTransfer leadershipTransfer;
    private final Election election;
    private final ReadIndex readIndex;

    /**
     * Starts as a follower with the recovered state, without a leader.
     *
     * @param random the only source of randomness: for election timeouts and the number of the first round
     * @throws IllegalArgumentException if the recovered parts don't form one log
     */
    public Raft(RaftSettings settings, RecoveredState recoveredState, RandomGenerator random) {
        state = new RaftState(settings, recoveredState, output, random);
        appendHandler = new AppendHandler(state, output);
        var rounds = new RoundCounter(random);
        replication = new Replication(state, output, rounds);
        memberChanges = new MemberChangeHandler(state, output, replication);
        leadershipTransfer = new LeadershipTransfer(state, output);
        election = new Election(state, output, replication);
        readIndex = new ReadIndex(state, output, appendHandler, rounds);
    }

    /**
     * Processes the inputs since the last step and returns the actions that the node must perform. All actions of the
     * previous step must be complete.
     *
     * @throws LogDivergedException if this log and the leader's have different histories; the node must stop
     * @throws IllegalStateException if an invariant of the algorithm is broken; the node must stop
     */
    public Ready step(List<Input> inputs) {
        for (Input input : inputs) {
            handle(input);
        }
        replication.commit();
        memberChanges.flush();
        readIndex.flush();
        replication.flush();
        leadershipTransfer.flush();
        var ready = output.take(
                state.takeHardState(), state.log().takeUnwritten(), state.log().takeCommitted());
        RaftSettings.Limits limits = state.settings().limits();
        state.log().evict(limits.suffixBytesMax(), suffixEntriesMax(limits));
        return ready;
    }

    // Returns how many applied entries to keep in memory. Only a leader needs old entries; on other nodes, keeping them
    // would only make garbage collection more expensive.
    private int suffixEntriesMax(RaftSettings.Limits limits) {
        return state.role() instanceof Leader
                ? limits.suffixEntriesMax()
                : Math.min(limits.suffixEntriesMax(), FOLLOWER_SUFFIX_ENTRIES_MAX);
    }

    private void handle(Input input) {
        switch (input) {
            case Input.Tick tick -> tick();
            case Input.Received received -> receive(received.from(), received.message());
            case Input.Propose proposal -> replication.onPropose(proposal);
            case Input.Read read -> readIndex.onRead(read.ticket());
            case Input.Transfer transfer -> leadershipTransfer.onTransfer(transfer.to());
            case Input.EntriesLoaded loaded -> replication.onLoaded(loaded.entries());
            case Input.ChangeMembers change -> memberChanges.onChange(change);
            case Input.PeerLost lost -> state.onPeerLost(lost.peer());
            case Input.DiskHealthChanged health -> state.setDiskHealth(health.health());
            case Input.Compacted compacted -> state.log().compactTo(compacted.base());
            case Input.SnapshotReceived received -> appendHandler.onSnapshot(received.meta());
            case Input.SnapshotSent sent -> replication.onSnapshotSent(sent.to(), sent.arrived());
        }
    }

    private void tick() {
        state.tick();
        replication.onTick();
        leadershipTransfer.onTick();
        election.onTick();
        readIndex.onTick();
    }

    private void receive(NodeId from, Message message) {
        if (!accepts(from, message)) {
            return;
        }
        if (message.term() > state.term() && forcesTermUpdate(message)) {
            state.adoptTerm(message.term());
        }
        switch (message) {
            case Message.RequestVote request -> election.onRequestVote(from, request);
            case Message.Vote vote -> election.onVote(from, vote);
            case Message.Append append -> appendHandler.onAppend(from, append);
            case Message.Appended answer -> {
                readIndex.confirm(from, roundIfCurrentTerm(answer.term(), answer.round()), answer.disk());
                replication.onAppended(from, answer);
            }
            case Message.AppendRejected answer -> {
                readIndex.confirm(from, roundIfCurrentTerm(answer.term(), answer.round()), answer.disk());
                replication.onRejected(from, answer);
            }
            case Message.ReadRequest request -> readIndex.onReadRequest(from, request);
            case Message.ReadGranted answer -> readIndex.onReadGranted(from, answer);
            case Message.TimeoutNow timeoutNow -> election.onTimeoutNow(timeoutNow);
        }
    }

    // Returns whether a message from this sender is processed. Appends and vote requests are accepted from any node,
    // because this node's membership may be outdated (§6). Other messages must come from a member or the leader. A
    // leader also accepts answers from a removed member to which it still replicates, unless they carry a newer term.
    private boolean accepts(NodeId from, Message message) {
        boolean acceptedFromAnyNode = message instanceof Message.Append || message instanceof Message.RequestVote;
        if (acceptedFromAnyNode
                || from.equals(state.self())
                || state.membership().contains(from)) {
            return true;
        }
        boolean isFromLeader = state.leader().filter(from::equals).isPresent();
        boolean isReplicationTarget =
                state.role() instanceof Leader leader && leader.peer(from).isPresent();
        return isFromLeader || (isReplicationTarget && message.term() <= state.term());
    }

    // Returns whether a newer term in this message must be adopted, as figure 2 of the Raft paper requires. There are
    // two exceptions. The term in a PreVote request or a granted PreVote is never adopted, because that term has not
    // started. The term in a real vote request is left to Election, which adopts it only if this node has no live
    // leader.
    private static boolean forcesTermUpdate(Message message) {
        return switch (message) {
            case Message.RequestVote request -> false;
            case Message.Vote vote -> !(vote.preVote() && vote.granted());
            case Message.Append append -> true;
            case Message.Appended answer -> true;
            case Message.AppendRejected answer -> true;
            case Message.ReadRequest request -> true;
            case Message.ReadGranted answer -> true;
            case Message.TimeoutNow timeoutNow -> true;
        };
    }

    private long roundIfCurrentTerm(long answerTerm, long round) {
        return answerTerm == state.term() ? round : 0;
    }

    /** Returns the node's status after the last step. Must be called on the thread that calls {@link #step}. */
    public RaftStatus status() {
        RaftLog log = state.log();
        return new RaftStatus(
                state.self(),
                roleName(),
                state.leader(),
                state.term(),
                log.lastPosition(),
                log.lastChainHash(),
                log.commitIndex(),
                Math.max(log.commitIndex(), appendHandler.knownCommitIndex()),
                log.base(),
                state.membershipAt(),
                peers());
    }

    private RaftStatus.RoleName roleName() {
        return switch (state.role()) {
            case RaftRole.Follower follower -> RaftStatus.RoleName.FOLLOWER;
            case RaftRole.PreCandidate candidate -> RaftStatus.RoleName.PRE_CANDIDATE;
            case RaftRole.Candidate candidate -> RaftStatus.RoleName.CANDIDATE;
            case Leader leader -> RaftStatus.RoleName.LEADER;
        };
    }

    private List<RaftStatus.PeerStatus> peers() {
        if (!(state.role() instanceof Leader leader)) {
            return List.of();
        }
        List<RaftStatus.PeerStatus> peers = new ArrayList<>();
        for (Progress peer : leader.peers()) {
            if (peer.isRemoved()) {
                continue;
            }
            peers.add(peer.status(state.settings().electionTicks(), state.nowTick()));
        }
        return List.copyOf(peers);
    }
}
