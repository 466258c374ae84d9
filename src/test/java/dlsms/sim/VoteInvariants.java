package dlsms.sim;

import static dlsms.sim.Invariant.APPLIED_IS_COMMITTED;
import static dlsms.sim.Invariant.ELECTION_SAFETY;
import static dlsms.sim.Invariant.NEVER_BACK;
import static dlsms.sim.Invariant.ONE_VOTE;
import static dlsms.sim.Invariant.PROMISE_AFTER_WRITE;

import dlsms.engine.raft.Envelope;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.Message;
import dlsms.engine.raft.NodeId;
import dlsms.engine.raft.RaftStatus;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the invariants of terms, votes and acknowledgements. */
final class VoteInvariants {
    /**
     * A vote, identified by node and disk: a node with a new disk is a new voter once the membership names that disk.
     */
    private record Ballot(NodeId voter, long disk, long term) implements Comparable<Ballot> {
        private static final Comparator<Ballot> ORDER = Comparator.comparing(Ballot::voter)
                .thenComparingLong(Ballot::disk)
                .thenComparingLong(Ballot::term);

        @Override
        public int compareTo(Ballot other) {
            return ORDER.compare(this, other);
        }
    }

    private final InvariantChecker checker;
    private final Disks disks;
    private final SortedMap<Ballot, NodeId> votes = new TreeMap<>();
    private final SortedMap<Long, NodeId> leaders = new TreeMap<>();
    private final SortedMap<NodeId, Message.RequestVote> voteRequests = new TreeMap<>();

    VoteInvariants(InvariantChecker watch, Disks disks) {
        this.checker = watch;
        this.disks = disks;
    }

    /** Called before a log write reaches the disk. */
    void beforeWrite(NodeId node, Optional<HardState> hardState) {
        hardState.ifPresent(next -> {
            HardState last = disks.of(node).hardState();
            checker.check(
                    NEVER_BACK, next.term() >= last.term(), () -> node + " goes from " + last + " back to " + next);
            next.vote().ifPresent(candidate -> checkOneVote(node, next.term(), candidate));
            checker.check(
                    ONE_VOTE,
                    next.term() > last.term()
                            || last.vote().isEmpty()
                            || next.vote().isPresent(),
                    () -> node + " forgets a vote: " + last + ", then " + next);
        });
    }

    private void checkOneVote(NodeId voter, long term, NodeId candidate) {
        long disk = disks.of(voter).number();
        NodeId known = votes.putIfAbsent(new Ballot(voter, disk, term), candidate);
        checker.check(
                ONE_VOTE,
                known == null || known.equals(candidate),
                () -> voter + " votes for " + candidate + " in term " + term + ", and did for " + known);
    }

    /** Called after each turn of a node. */
    void afterTurn(NodeObservation before, NodeObservation after) {
        if (after.isLeader()) {
            long term = after.status().term();
            NodeId known = leaders.putIfAbsent(term, after.id());
            checker.check(
                    ELECTION_SAFETY,
                    known == null || known.equals(after.id()),
                    () -> known + " and " + after.id() + " both lead term " + term);
        }
        checkMonotonic(before, after);
        checkVoteRequestIsDurable(after, Optional.ofNullable(voteRequests.remove(after.id())));
        checker.check(
                APPLIED_IS_COMMITTED,
                after.appliedIndex() <= after.status().commitIndex(),
                () -> after.id() + " has applied " + after.appliedIndex() + " of " + after.status());
    }

    /** Checks that the log that a candidate advertises is on its disk, unless it stepped down in the same turn. */
    private void checkVoteRequestIsDurable(NodeObservation after, Optional<Message.RequestVote> claim) {
        boolean stands = after.status().role() == RaftStatus.RoleName.CANDIDATE;
        SimulatedDisk disk = disks.of(after.id());
        claim.filter(request -> stands && request.term() == after.status().term())
                .ifPresent(request -> checker.check(
                        PROMISE_AFTER_WRITE,
                        disk.last().equals(request.last()),
                        () -> after.id() + " says " + request + ", its disk ends at " + disk.last()));
    }

    private void checkMonotonic(NodeObservation before, NodeObservation after) {
        RaftStatus was = before.status();
        RaftStatus is = after.status();
        boolean ahead = is.term() >= was.term()
                && is.commitIndex() >= was.commitIndex()
                && after.appliedIndex() >= before.appliedIndex();
        checker.check(
                NEVER_BACK,
                before.incarnation() != after.incarnation() || ahead,
                () -> "from " + before + " to " + after);
    }

    /** Called when a node sends a message. */
    void onSend(NodeId from, Envelope envelope) {
        SimulatedDisk disk = disks.of(from);
        if (envelope.message() instanceof Message.RequestVote request) {
            voteRequests.put(from, request);
        }
        checker.check(
                PROMISE_AFTER_WRITE,
                isDurable(from, disk, envelope),
                () -> from + " says " + envelope + ", its disk " + disk.hardState() + " and " + disk.last());
    }

    private boolean isDurable(NodeId from, SimulatedDisk disk, Envelope envelope) {
        HardState durable = disk.hardState();
        return switch (envelope.message()) {
            case Message.Vote vote -> isDurable(durable, vote, envelope.to());
            case Message.RequestVote request ->
                request.reason() == Message.RequestVote.Reason.PRE_VOTE || isDurable(durable, request.term(), from);
            case Message.Appended appended -> isDurable(disk, appended, envelope.to());
            case Message.AppendRejected rejected -> durable.term() >= rejected.term();
            case Message.Append append -> durable.term() >= append.term();
            case Message.ReadGranted granted -> durable.term() >= granted.term();
            case Message.TimeoutNow now -> durable.term() >= now.term();
            case Message.ReadRequest request -> true;
        };
    }

    private static boolean isDurable(HardState durable, Message.Vote vote, NodeId candidate) {
        if (vote.preVote()) {
            return true; // promises nothing
        }
        return vote.granted() ? isDurable(durable, vote.term(), candidate) : durable.term() >= vote.term();
    }

    // Returns whether the vote is on disk. A later term also counts, since it prevents another vote in this term.
    private static boolean isDurable(HardState durable, long term, NodeId vote) {
        return durable.term() > term || durable.equals(new HardState(term, Optional.of(vote)));
    }

    /** Returns whether the acknowledged entries are on disk and match the log of that term's leader, while it leads. */
    private boolean isDurable(SimulatedDisk disk, Message.Appended appended, NodeId leader) {
        SimulatedDisk there = disks.of(leader);
        boolean leads =
                leader.equals(leaders.get(appended.term())) && there.hardState().term() == appended.term();
        return disk.hardState().term() >= appended.term()
                && disk.lastIndex() >= appended.matchIndex()
                && (!leads || there.lastIndex() < appended.matchIndex() || there.matches(disk, appended.matchIndex()));
    }
}
