package dlsms.engine.raft;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** The state of a node (figure 2). Its term, vote and role change only here. */
final class RaftState {

    private static final int SHORT_TIMEOUT_TICKS = 4;

    /** The delay between the campaigns of successive nodes: about the duration of an election. */
    private static final int CAMPAIGN_STAGGER_TICKS = 2;

    private final RaftSettings settings;
    private final RaftLog log;
    private final StepOutput output;
    private final RandomGenerator random;
    private HardState hardState; // the term never decreases, and the vote never changes within a term
    private boolean isHardStateDirty;
    private RaftRole role = new RaftRole.Follower(Optional.empty());
    private long roleEpoch; // counts the changes of role and leader
    private long nowTick;
    private long timerStartTick;
    private int timeoutTicks;
    private long shortTimeoutsUntilTick; // this node uses short election timeouts until this tick
    private DiskHealth health = DiskHealth.GOOD;
    private boolean hasWaitedFullTimeout; // a timeout has passed in which a healthier node could have been elected
    // Whether a candidate whose log is behind this node's log has asked for a vote. Cleared on contact with a leader.
    private boolean hasSeenOutdatedCandidate;

    RaftState(RaftSettings settings, RecoveredState recoveredState, StepOutput output, RandomGenerator random) {
        this.settings = settings;
        this.log = new RaftLog(settings.founders(), recoveredState);
        this.output = output;
        this.random = random;
        this.hardState = recoveredState.hardState();
        boolean hasOnlySnapshot = log.lastPosition().equals(log.base().position());
        if (log.lastPosition().term() > hardState.term() && hasOnlySnapshot) {
            // The node crashed after installing a snapshot but before storing the snapshot's term. It can't have voted
            // in that term, so it can safely adopt the term without a vote.
            hardState = new HardState(log.lastPosition().term(), Optional.empty());
            isHardStateDirty = true;
        }
        if (log.lastPosition().term() > hardState.term()) {
            throw new IllegalArgumentException("the restored log ends at " + log.lastPosition()
                    + ", later than the restored term " + hardState.term());
        }
        randomizeTimeout(false);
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

    /** Returns the newest membership in the log, whether or not it is committed (T§4.1). */
    Membership membership() {
        return log.membership().membership();
    }

    MembershipAt membershipAt() {
        return log.membership();
    }

    /** Returns whether this node is a voter and has the disk that the membership records. */
    boolean isVoter() {
        return membership().isVoterOnDisk(self(), settings.disk());
    }

    /**
     * Returns whether this node may campaign now. A node with a full disk campaigns only as a last resort, if no other
     * node was elected within a whole election timeout. Such a node can still store a vote and a NOOP, and as the
     * leader it keeps reads available.
     */
    boolean mayCampaign() {
        return switch (health) {
            case GOOD -> mayLead();
            case FULL -> mayLead() && hasWaitedFullTimeout;
            case SICK -> false;
        };
    }

    /** Returns whether this node may accept a leadership transfer, which requires that it can append entries. */
    boolean mayTakeOver() {
        return health == DiskHealth.GOOD && mayLead();
    }

    // Returns whether this node may become leader.
    //
    // A voter may lead only if its disk id matches the membership. With a different disk it would wrongly count towards
    // majorities.
    //
    // A non-voter may lead in two cases: its removal isn't committed yet, or a candidate with an outdated log has asked
    // for its vote. In both cases the non-voter may have entries that all other nodes lack, so that no other node can
    // be elected (T§4.2.2). A non-voter doesn't count towards the majority for its own election or for commits.
    private boolean mayLead() {
        if (membership().isVoter(self())) {
            return isVoter();
        }
        Membership committed = log.committedMembership();
        return committed.isVoterOnDisk(self(), settings.disk())
                || hasSeenOutdatedCandidate
                        && (membership().isMemberOnDisk(self(), settings.disk())
                                || committed.isMemberOnDisk(self(), settings.disk()));
    }

    /** Records that a candidate needs this node's vote but can't get it, because the candidate's log is behind. */
    void recordOutdatedCandidate() {
        hasSeenOutdatedCandidate = true;
    }

    DiskHealth health() {
        return health;
    }

    void setDiskHealth(DiskHealth newHealth) {
        health = newHealth;
        hasWaitedFullTimeout = false;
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

    /**
     * Returns a counter that changes with each change of role, leader or term. Work started in an older epoch is
     * invalid.
     */
    long roleEpoch() {
        return roleEpoch;
    }

    /** Returns the leader of the current term, if known. */
    Optional<NodeId> leader() {
        return switch (role) {
            case RaftRole.Follower(Optional<NodeId> leader) -> leader;
            case RaftRole.PreCandidate candidate -> Optional.empty();
            case RaftRole.Candidate candidate -> Optional.empty();
            case Leader leader -> Optional.of(self());
        };
    }

    /**
     * Returns whether this node is the leader, or has heard from the leader within the minimum election timeout. If so,
     * it grants no votes (T§4.2.3).
     */
    boolean hasLiveLeader() {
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
     * Returns whether the election timeout has passed since this node last heard from a leader, voted or changed its
     * role.
     */
    boolean hasTimedOut() {
        return nowTick - timerStartTick >= timeoutTicks;
    }

    /** Adopts a newer term, whose leader is not known yet (§5.1). */
    void adoptTerm(long newerTerm) {
        if (newerTerm <= term()) {
            throw new IllegalStateException("term " + newerTerm + " is not later than " + term());
        }
        beginTerm(newerTerm, Optional.empty());
        becomeFollower(Optional.empty());
    }

    /** Handles a message from the leader of this term. */
    void onLeaderContact(NodeId leader) {
        hasWaitedFullTimeout = false;
        hasSeenOutdatedCandidate = false;
        if (usesShortTimeouts()) {
            shortTimeoutsUntilTick = 0; // the leader that was presumed dead is alive
            randomizeTimeout(false);
        }
        switch (role) {
            case RaftRole.Follower(Optional<NodeId> knownLeader) -> {
                if (knownLeader.isEmpty()) {
                    becomeFollower(Optional.of(leader));
                } else if (!knownLeader.get().equals(leader)) {
                    throw new IllegalStateException(twoLeadersMessage(knownLeader.get(), leader));
                }
            }
            case RaftRole.PreCandidate candidate -> becomeFollower(Optional.of(leader));
            case RaftRole.Candidate candidate -> becomeFollower(Optional.of(leader));
            case Leader itself -> throw new IllegalStateException(twoLeadersMessage(self(), leader));
        }
        timerStartTick = nowTick;
    }

    private String twoLeadersMessage(NodeId one, NodeId other) {
        return "two leaders in term " + term() + ": " + one + " and " + other;
    }

    /** Becomes a follower in the same term. A leader does so if no majority answers (T§6.2). */
    void stepDown() {
        becomeFollower(Optional.empty());
    }

    /** Forgets the leader after a timeout and waits for a new leader. Used when this node may not campaign. */
    void waitForLeader() {
        hasWaitedFullTimeout = !usesShortTimeouts();
        if (leader().isPresent() || !(role instanceof RaftRole.Follower)) {
            become(new RaftRole.Follower(Optional.empty()));
        }
        restartTimer();
    }

    /**
     * Handles a broken connection to {@code peer}. If the peer is the leader, it is presumed dead and an election
     * starts soon. The voters campaign in turn, in name order starting after the lost leader, until one is elected.
     * Voters that are still connected to the leader ignore these candidates, so a single bad link doesn't depose a
     * leader.
     */
    void onPeerLost(NodeId peer) {
        if (role instanceof RaftRole.Follower(Optional<NodeId> leader)
                && leader.filter(peer::equals).isPresent()) {
            shortTimeoutsUntilTick = nowTick + settings.electionTicks();
            become(new RaftRole.Follower(Optional.empty()));
            timerStartTick = nowTick;
            timeoutTicks = 1 + CAMPAIGN_STAGGER_TICKS * campaignRank(peer);
        }
    }

    // Returns this node's place in the campaign order. A fixed order is used because all nodes notice a lost leader at
    // the same time. With random timeouts, two nodes would often campaign at once and split the vote.
    private int campaignRank(NodeId lostLeader) {
        List<NodeId> voters = List.copyOf(membership().voters());
        int distance = voters.indexOf(self()) - voters.indexOf(lostLeader);
        return Math.floorMod(distance - 1, voters.size());
    }

    private boolean usesShortTimeouts() {
        return nowTick < shortTimeoutsUntilTick;
    }

    /** Votes for a candidate in the current term. The vote counts once it is durable. */
    void voteFor(NodeId candidate) {
        if (vote().isPresent() && !vote().get().equals(candidate)) {
            throw new IllegalStateException("in term " + term() + " the vote is " + vote().get() + "'s already");
        }
        if (vote().isEmpty()) {
            hardState = new HardState(term(), Optional.of(candidate));
            isHardStateDirty = true;
        }
        timerStartTick = nowTick;
        if (usesShortTimeouts()) {
            randomizeTimeout(true);
        }
    }

    /** Starts a PreVote, which asks whether an election could be won (T§9.6). Term and vote don't change. */
    RaftRole.PreCandidate becomePreCandidate() {
        var candidate = new RaftRole.PreCandidate(new TreeSet<>());
        become(candidate);
        restartTimer();
        return candidate;
    }

    /** Begins the next term and votes for itself (§5.2). */
    void becomeCandidate() {
        beginTerm(term() + 1, Optional.of(self()));
        become(new RaftRole.Candidate(new TreeSet<>()));
        restartTimer();
    }

    /**
     * Becomes leader after winning a majority of the votes. The leader's first entry will follow the last entry of the
     * log.
     */
    Leader becomeLeader() {
        if (!mayLead()) {
            throw new IllegalStateException(self() + " was elected, but is no voter on its disk: " + membership());
        }
        hasSeenOutdatedCandidate =
                false; // set again if this leader fails to replicate its entries and a candidate needs its vote
        var leader = new Leader(self(), log.lastIndex() + 1);
        leader.applyMembership(membership(), log.lastIndex() + 1, nowTick);
        shortTimeoutsUntilTick = 0;
        hasWaitedFullTimeout = false;
        become(leader);
        return leader;
    }

    private void beginTerm(long newerTerm, Optional<NodeId> vote) {
        hardState = new HardState(newerTerm, vote);
        isHardStateDirty = true;
        output.dropMessagesAfterWrite();
    }

    // Becomes a follower. A node that is already a follower keeps its election timer; otherwise candidates with a short
    // log could prevent it from ever campaigning.
    private void becomeFollower(Optional<NodeId> leader) {
        boolean wasFollower = role instanceof RaftRole.Follower;
        become(new RaftRole.Follower(leader));
        if (!wasFollower) {
            restartTimer();
        }
    }

    private void become(RaftRole newRole) {
        role = newRole;
        roleEpoch++;
    }

    private void restartTimer() {
        timerStartTick = nowTick;
        randomizeTimeout(role instanceof RaftRole.Candidate);
    }

    // Picks a random election timeout for each campaign (§9.3). The only voter of a cluster need not wait. A node that
    // lost its leader uses short timeouts. While an election is running, the short timeout is extended to leave time
    // for the election's two writes and two messages.
    private void randomizeTimeout(boolean isElectionRunning) {
        if (membership().voters().size() == 1 && isVoter()) {
            timeoutTicks = 1;
        } else if (usesShortTimeouts()) {
            timeoutTicks = (isElectionRunning ? SHORT_TIMEOUT_TICKS : 0) + 1 + random.nextInt(SHORT_TIMEOUT_TICKS);
        } else {
            timeoutTicks = settings.electionTicks() + random.nextInt(settings.electionTicks());
        }
    }

    /** Returns term and vote if they changed since the last call and must be made durable. */
    Optional<HardState> takeHardState() {
        if (!isHardStateDirty) {
            return Optional.empty();
        }
        isHardStateDirty = false;
        return Optional.of(hardState);
    }
}
