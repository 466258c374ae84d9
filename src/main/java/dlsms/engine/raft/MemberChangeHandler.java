package dlsms.engine.raft;

import java.util.Optional;

/**
 * Changes the membership on the leader, one member at a time (T§4.1): on an operator's request, and automatically when
 * a member answers from a different disk than the membership records.
 */
final class MemberChangeHandler {

    /**
     * The maximum lag, in entries, at which a member may become a voter. A slower voter would delay commits (T§4.2.1).
     */
    static final long LAG_ENTRIES_MAX = 1_000;

    private final RaftState state;
    private final StepOutput output;
    private final Replication replication;

    MemberChangeHandler(RaftState state, StepOutput output, Replication replication) {
        this.state = state;
        this.output = output;
        this.replication = replication;
    }

    /** Appends the changed membership, or reports why the change is refused. */
    void onChange(Input.ChangeMembers request) {
        if (!(state.role() instanceof Leader leader)) {
            output.addProposalResult(new ProposalResult.NotLeader(request.ticket(), state.leader()));
            return;
        }
        Optional<String> refusal = checkCanChangeNow(leader).or(() -> validate(leader, request.change()));
        if (refusal.isPresent()) {
            output.addProposalResult(new ProposalResult.Refused(request.ticket(), refusal.get()));
            return;
        }
        LogPosition position = replication.appendMembers(leader, membershipAfter(request.change()));
        output.addProposalResult(new ProposalResult.Appended(request.ticket(), position));
    }

    private Membership membershipAfter(MemberChange change) {
        Membership membership = state.membership();
        return switch (change) {
            case MemberChange.Add add -> membership.with(new Member(add.id(), add.address(), Member.Role.LEARNER, 0));
            case MemberChange.Promote promote ->
                membership.with(membership.member(promote.id()).orElseThrow().withRole(Member.Role.VOTER));
            case MemberChange.Move move ->
                membership.with(membership.member(move.id()).orElseThrow().withAddress(move.address()));
            case MemberChange.Remove remove -> membership.without(remove.id());
        };
    }

    // Returns the reason why a membership change can't start now, if any. A change is safe only if every majority of
    // the old voters overlaps every majority of the new voters. So only one voter may change at a time, and the
    // previous change must be committed. A new leader can be sure of the commit only after it has committed an entry of
    // its own term (T§4.1, and its 2015 correction).
    private Optional<String> checkCanChangeNow(Leader leader) {
        if (state.log().commitIndex() < leader.firstIndex()) {
            return Optional.of("the leader has not committed an entry of its own term yet; try again");
        }
        long index = state.membershipAt().index();
        if (index > state.log().commitIndex()) {
            return Optional.of("another change of members, at " + index + ", is not committed yet; try again");
        }
        if (leader.transfer().isPresent()) {
            return Optional.of("leadership is being handed over; try again");
        }
        if (state.health() != DiskHealth.GOOD) {
            return Optional.of("the leader's disk is " + state.health());
        }
        return Optional.empty();
    }

    private Optional<String> validate(Leader leader, MemberChange change) {
        return switch (change) {
            case MemberChange.Add add -> validate(add);
            case MemberChange.Promote promote -> validate(leader, promote);
            case MemberChange.Move move -> validate(move);
            case MemberChange.Remove remove -> validate(leader, remove);
        };
    }

    private Optional<String> validate(MemberChange.Add add) {
        Membership membership = state.membership();
        if (membership.contains(add.id())) {
            return Optional.of(add.id() + " is a member already");
        }
        if (membership.members().size() >= Membership.MEMBERS_MAX) {
            return Optional.of("there are " + Membership.MEMBERS_MAX + " members already, the most that there can be");
        }
        if (!Member.isAddress(add.address())) {
            return Optional.of("no address: " + add.address());
        }
        for (Member member : membership.members()) {
            if (!add.address().isEmpty() && member.address().equals(add.address())) {
                return Optional.of(member.id() + " is at " + add.address() + " already");
            }
        }
        return Optional.empty();
    }

    // Validates an address change. Two members may share an address temporarily: when all nodes move, a node may take
    // over another node's old address.
    private Optional<String> validate(MemberChange.Move move) {
        Optional<Member> member = state.membership().member(move.id());
        if (member.isEmpty()) {
            return Optional.of(move.id() + " is not a member");
        }
        return Member.isAddress(move.address()) && !move.address().isEmpty()
                ? Optional.empty()
                : Optional.of("no address: " + move.address());
    }

    private Optional<String> validate(Leader leader, MemberChange.Promote promote) {
        Optional<Member> member = state.membership().member(promote.id());
        if (member.isEmpty()) {
            return Optional.of(promote.id() + " is not a member");
        }
        return switch (member.get().role()) {
            case VOTER -> Optional.of(promote.id() + " is a voter already");
            case RETURNING -> Optional.of(promote.id() + " becomes a voter by itself as soon as it has caught up");
            case LEARNER -> leader.peer(promote.id()).flatMap(this::checkCaughtUp);
        };
    }

    // Checks that the peer has caught up. Its log must contain the membership entry with its current disk id, and
    // nearly all later entries.
    private Optional<String> checkCaughtUp(Progress peer) {
        if (!peer.isActiveWithin(state.settings().electionTicks(), state.nowTick()) || peer.diskId() < 0) {
            return Optional.of(peer.id() + " does not answer");
        }
        if (peer.diskId() != peer.member().disk()) {
            return Optional.of(peer.id() + " answers from another disk than the one that is known; try again");
        }
        long lag = state.log().lastIndex() - peer.matchIndex();
        boolean hasMembershipEntry = peer.matchIndex() >= state.membershipAt().index();
        if (peer.state() != Progress.State.REPLICATING || !hasMembershipEntry || lag > LAG_ENTRIES_MAX) {
            return Optional.of(peer.id() + " has not caught up yet: it lacks " + lag + " entries");
        }
        return Optional.empty();
    }

    private Optional<String> validate(Leader leader, MemberChange.Remove remove) {
        Membership membership = state.membership();
        if (!membership.contains(remove.id())) {
            return Optional.of(remove.id() + " is not a member");
        }
        if (!membership.isVoter(remove.id())) {
            return Optional.empty();
        }
        if (membership.voters().size() == 1) {
            return Optional.of(remove.id() + " is the last voter");
        }
        int activeVoterCount = remove.id().equals(state.self()) ? 0 : 1;
        for (Progress peer : leader.peers()) {
            boolean remainsVoter = peer.countsForQuorum() && !peer.id().equals(remove.id());
            activeVoterCount +=
                    remainsVoter && peer.isActiveWithin(state.settings().electionTicks(), state.nowTick()) ? 1 : 0;
        }
        int remainingVoterCount = membership.voters().size() - 1;
        return Quorum.isMajority(activeVoterCount, remainingVoterCount)
                ? Optional.empty()
                : Optional.of("without " + remove.id() + " only " + activeVoterCount + " of " + remainingVoterCount
                        + " voters answer");
    }

    /** Runs at the end of a step. Updates the membership if a member answers from a different disk than recorded. */
    void flush() {
        if (!(state.role() instanceof Leader leader)) {
            return;
        }
        for (Progress peer : leader.peers()) {
            Optional<Member> updated = peer.isRemoved() ? Optional.empty() : updatedMember(peer);
            if (updated.isPresent() && checkCanChangeNow(leader).isEmpty()) {
                replication.appendMembers(leader, state.membership().with(updated.get()));
                return;
            }
        }
    }

    // Returns the updated member if its recorded disk id or role must change. A voter that lost its disk has also lost
    // its votes and the entries that it acknowledged. Like a new member, it must therefore catch up before it may vote.
    private Optional<Member> updatedMember(Progress peer) {
        Member member = peer.member();
        boolean hasNewDisk = peer.diskId() > 0 && peer.diskId() != member.disk();
        return switch (member.role()) {
            case VOTER ->
                hasNewDisk && member.disk() != 0
                        ? Optional.of(member.withRole(Member.Role.RETURNING).withDiskId(peer.diskId()))
                        : Optional.empty();
            case LEARNER -> hasNewDisk ? Optional.of(member.withDiskId(peer.diskId())) : Optional.empty();
            case RETURNING -> {
                if (hasNewDisk) {
                    yield Optional.of(member.withDiskId(peer.diskId()));
                }
                yield checkCaughtUp(peer).isEmpty()
                        ? Optional.of(member.withRole(Member.Role.VOTER))
                        : Optional.empty();
            }
        };
    }
}
