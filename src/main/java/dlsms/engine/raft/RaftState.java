package dlsms.engine.raft;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The state of a node (figure 2). Its term, vote and role change only here. */
final class RaftState {

    private static final int HURRY_TICKS = 4;

    /** The pause between two nodes that campaign one after the other: about the duration of an election. */
    private static final int TURN_TICKS = 2;

    private final RaftSettings settings;
    private final RaftLog log;
    private final StepOutput outbox;
    private final RandomGenerator dice;
    private HardState hardState; // its term never goes back, and its vote never changes within a term
    private boolean hardStateChanged;
    private RaftRole role = new RaftRole.Follower(Optional.empty());
    private long roleEpoch; // counts the changes of role and leader
    private long nowTick;
    private long timerStartTick;
    private int timeoutTicks;
    private long hurryUntilTick; // until then this node uses short election timeouts
    private DiskHealth health = DiskHealth.GOOD;
    private boolean letOthersTry; // a timeout has passed in which a healthier node could have been elected
    // since the last leader was heard, a candidate needed this node's vote but had an outdated log
    private boolean needed;

    RaftState(RaftSettings settings, RecoveredState restored, StepOutput outbox, RandomGenerator dice) {
        this.settings = settings;
        this.log = new RaftLog(settings.founders(), restored);
        this.outbox = outbox;
        this.dice = dice;
        this.hardState = restored.hardState();
        boolean snapshotOnly = log.last().equals(log.base().position());
        if (log.last().term() > hardState.term() && snapshotOnly) {
            // The snapshot was installed, and the node crashed before it wrote the term. So it did nothing in that
            // term.
            hardState = new HardState(log.last().term(), Optional.empty());
            hardStateChanged = true;
        }
        if (log.last().term() > hardState.term()) {
            throw new IllegalArgumentException(
                    "the restored log ends at " + log.last() + ", later than the restored term " + hardState.term());
        }
        drawTimeout(false);
    }

    RaftSettings settings() {
        return settings;
    }

    NodeId self() {
        return settings.self();
    }

    RaftLog log() {
        return log;
    }

    /** The newest membership in the log, committed or not (T§4.1). */
    Membership membership() {
        return log.membership().membership();
    }

    MembershipAt membershipAt() {
        return log.membership();
    }

    /** Whether this node is a voter and has the disk that the membership names. */
    boolean isVoter() {
        return membership().countsFrom(self(), settings.disk());
    }

    /**
     * Whether it may campaign now. A node with a full disk still has space for a vote and a NOOP, and reads need a
     * leader. So it campaigns if a whole timeout has passed without another leader.
     */
    boolean mayStand() {
        return switch (health) {
            case GOOD -> mayLead();
            case FULL -> mayLead() && letOthersTry;
            case SICK -> false;
        };
    }

    /** Whether it may accept a transfer of leadership. It must be able to append entries. */
    boolean mayTakeOver() {
        return health == DiskHealth.GOOD && mayLead();
    }

    // These may lead too: a voter whose removal isn't committed yet, and a member that doesn't know that it is a voter
    // but whose vote is needed. Perhaps nobody else can be elected, because only this node has certain entries
    // (T§4.2.2). Such a leader counts neither for its own election nor for commits. A voter with another disk than the
    // membership names must not lead, because it would be counted.
    private boolean mayLead() {
        if (membership().isVoter(self())) {
            return isVoter();
        }
        Membership committed = log.committedMembership();
        return committed.countsFrom(self(), settings.disk())
                || needed && (membership().names(self(), settings.disk()) || committed.names(self(), settings.disk()));
    }

    /**
     * Records that a candidate considers this node a voter but can't get its vote, because the candidate lacks entries
     * of this log.
     */
    void isNeeded() {
        needed = true;
    }

    DiskHealth health() {
        return health;
    }

    void diskIs(DiskHealth now) {
        health = now;
        letOthersTry = false;
    }

    long term() {
        return hardState.term();
    }

    Optional<NodeId> vote() {
        return hardState.vote();
    }

    RaftRole role() {
        return role;
    }

    /** Changes with each change of role, leader or term. Anything that was begun in an older epoch is void. */
    long roleEpoch() {
        return roleEpoch;
    }

    /** The leader of this term, if this node knows it. */
    Optional<NodeId> leader() {
        return switch (role) {
            case RaftRole.Follower(Optional<NodeId> leader) -> leader;
            case RaftRole.PreCandidate candidate -> Optional.empty();
            case RaftRole.Candidate candidate -> Optional.empty();
            case Leader leader -> Optional.of(self());
        };
    }

    /**
     * Whether this node leads, or heard its leader within the shortest election timeout. Then it doesn't support an
     * election (T§4.2.3).
     */
    boolean hearsLeader() {
        return switch (role) {
            case RaftRole.Follower(Optional<NodeId> leader) ->
                leader.isPresent() && nowTick - timerStartTick < settings.electionTicks();
            case RaftRole.PreCandidate candidate -> false;
            case RaftRole.Candidate candidate -> false;
            case Leader leader -> true;
        };
    }

    long nowTick() {
        return nowTick;
    }

    void tick() {
        nowTick++;
    }

    /**
     * Whether the election timeout has passed since this node last heard a leader, gave its vote or changed its role.
     */
    boolean timedOut() {
        return nowTick - timerStartTick >= timeoutTicks;
    }

    /** Adopts a newer term, whose leader is not known yet (§5.1). */
    void adopt(long newerTerm) {
        if (newerTerm <= term()) {
            throw new IllegalStateException("term " + newerTerm + " is not later than " + term());
        }
        begin(newerTerm, Optional.empty());
        follow(Optional.empty());
    }

    /** Handles a message from the leader of this term. */
    void heardLeader(NodeId leader) {
        letOthersTry = false;
        needed = false;
        if (hurries()) {
            hurryUntilTick = 0; // the leader that was thought dead is alive
            drawTimeout(false);
        }
        switch (role) {
            case RaftRole.Follower(Optional<NodeId> known) -> {
                if (known.isEmpty()) {
                    follow(Optional.of(leader));
                } else if (!known.get().equals(leader)) {
                    throw new IllegalStateException(twoLeaders(known.get(), leader));
                }
            }
            case RaftRole.PreCandidate candidate -> follow(Optional.of(leader));
            case RaftRole.Candidate candidate -> follow(Optional.of(leader));
            case Leader itself -> throw new IllegalStateException(twoLeaders(self(), leader));
        }
        timerStartTick = nowTick;
    }

    private String twoLeaders(NodeId one, NodeId other) {
        return "two leaders in term " + term() + ": " + one + " and " + other;
    }

    /** Becomes a follower in the same term. A leader does so if no majority answers (T§6.2). */
    void stepDown() {
        follow(Optional.empty());
    }

    /** Forgets the leader after a timeout and waits for the next one. For a node that must not campaign, or not yet. */
    void waitForLeader() {
        letOthersTry = !hurries();
        if (leader().isPresent() || !(role instanceof RaftRole.Follower)) {
            become(new RaftRole.Follower(Optional.empty()));
        }
        restartTimer();
    }

    /**
     * Handles a broken connection to {@code peer}. If that is the leader, it is considered dead and an election starts
     * soon. The voters campaign one after the other, in the order of their names after the lost leader, until one is
     * elected. Voters that are still connected to the leader ignore them, so one bad link removes no leader.
     */
    void lost(NodeId peer) {
        if (role instanceof RaftRole.Follower(Optional<NodeId> leader)
                && leader.filter(peer::equals).isPresent()) {
            hurryUntilTick = nowTick + settings.electionTicks();
            become(new RaftRole.Follower(Optional.empty()));
            timerStartTick = nowTick;
            timeoutTicks = 1 + TURN_TICKS * placesAfter(peer);
        }
    }

    // All nodes notice the loss at the same time. With random timeouts two of four would often campaign at once and
    // split the votes.
    private int placesAfter(NodeId lost) {
        List<NodeId> voters = List.copyOf(membership().voters());
        int distance = voters.indexOf(self()) - voters.indexOf(lost);
        return Math.floorMod(distance - 1, voters.size());
    }

    private boolean hurries() {
        return nowTick < hurryUntilTick;
    }

    /** Votes in this term. The vote counts when it is durable. */
    void voteFor(NodeId candidate) {
        if (vote().isPresent() && !vote().get().equals(candidate)) {
            throw new IllegalStateException("in term " + term() + " the vote is " + vote().get() + "'s already");
        }
        if (vote().isEmpty()) {
            hardState = new HardState(term(), Optional.of(candidate));
            hardStateChanged = true;
        }
        timerStartTick = nowTick;
        if (hurries()) {
            drawTimeout(true);
        }
    }

    /** Asks whether an election could be won (T§9.6). Term and vote don't change. */
    RaftRole.PreCandidate becomePreCandidate() {
        var candidate = new RaftRole.PreCandidate(new TreeSet<>());
        become(candidate);
        restartTimer();
        return candidate;
    }

    /** Begins the next term and votes for itself (§5.2). */
    void becomeCandidate() {
        begin(term() + 1, Optional.of(self()));
        become(new RaftRole.Candidate(new TreeSet<>()));
        restartTimer();
    }

    /**
     * Starts to lead after a majority voted for this node. The leader's first entry will follow the last one of the
     * log.
     */
    Leader becomeLeader() {
        if (!mayLead()) {
            throw new IllegalStateException(self() + " was elected, but is no voter on its disk: " + membership());
        }
        needed = false; // the other nodes will get this leader's entries; if not, a candidate will need this node again
        var leader = new Leader(self(), log.lastIndex() + 1);
        leader.lead(membership(), log.lastIndex() + 1, nowTick);
        hurryUntilTick = 0;
        letOthersTry = false;
        become(leader);
        return leader;
    }

    private void begin(long newerTerm, Optional<NodeId> vote) {
        hardState = new HardState(newerTerm, vote);
        hardStateChanged = true;
        outbox.withdrawPromises();
    }

    // A follower's timer isn't restarted. Otherwise candidates with a short log could prevent it from ever campaigning.
    private void follow(Optional<NodeId> leader) {
        boolean wasFollower = role instanceof RaftRole.Follower;
        become(new RaftRole.Follower(leader));
        if (!wasFollower) {
            restartTimer();
        }
    }

    private void become(RaftRole next) {
        role = next;
        roleEpoch++;
    }

    private void restartTimer() {
        timerStartTick = nowTick;
        drawTimeout(role instanceof RaftRole.Candidate);
    }

    // Chosen at random for each campaign (§9.3). A single voter has nobody to wait for. A node that lost its leader
    // uses short timeouts; they are a little longer after it has voted or campaigned, because an election takes two
    // writes and two messages.
    private void drawTimeout(boolean electing) {
        if (membership().voters().size() == 1 && isVoter()) {
            timeoutTicks = 1;
        } else if (hurries()) {
            timeoutTicks = (electing ? HURRY_TICKS : 0) + 1 + dice.nextInt(HURRY_TICKS);
        } else {
            timeoutTicks = settings.electionTicks() + dice.nextInt(settings.electionTicks());
        }
    }

    /** Returns term and vote if they changed since the last call and must be made durable. */
    Optional<HardState> takeHardState() {
        if (!hardStateChanged) {
            return Optional.empty();
        }
        hardStateChanged = false;
        return Optional.of(hardState);
    }
}
