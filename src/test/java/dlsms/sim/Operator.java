package dlsms.sim;

import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.ProposalOutcome;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A simulated operator who changes members and transfers leadership, but always leaves a majority of intact disks. */
final class Operator {
    private static final int VOTERS_MIN = 3;
    private static final long DEADLINE_MICROS = 2_000_000;

    /** The time after which a requested change is either in some log or never will be. */
    private static final long PENDING_MICROS = 8_000_000;

    private final World world;
    private final RandomGenerator random;

    Operator(World world, RandomGenerator dice) {
        this.world = world;
        this.random = dice;
    }

    void transfer(SimulatedNode node, NodeId to) {
        world.log().add("transfer from " + node.id() + " to " + to);
        node.transfer(to);
        world.faultSampler().count(Fault.TRANSFER);
    }

    /** Adds a non-member as a learner. */
    void add() {
        List<NodeId> others = world.nodes().keySet().stream()
                .filter(id -> !members().contains(id))
                .toList();
        pick(others).ifPresent(id -> {
            world.nodes().get(id).start();
            change(Fault.MEMBER_ADDED, new MemberChange.Add(id, id + ":1"));
        });
    }

    /** Promotes a learner, unless it has lost its disk: that loss was not counted while it had no vote. */
    void promote() {
        if (!world.faultSampler().isEnabled(Fault.MEMBER_PROMOTED)) {
            return;
        }
        List<NodeId> learners = members().members().stream()
                .filter(member -> member.role() == Member.Role.LEARNER)
                .filter(world.disks()::isIntact)
                .map(Member::id)
                .toList();
        pick(learners).ifPresent(id -> {
            world.disks().possibleMemberships(members()).forEach(each -> recordPending(promoted(each, id)));
            change(Fault.MEMBER_PROMOTED, new MemberChange.Promote(id));
        });
    }

    /** Removes a member, sometimes the leader. */
    void remove() {
        List<NodeId> removable = members().members().stream()
                .map(Member::id)
                .filter(this::isRemovable)
                .toList();
        Optional<NodeId> leader =
                leader().map(SimulatedNode::id).filter(id -> removable.contains(id) && random.nextInt(3) == 0);
        leader.or(() -> pick(removable)).ifPresent(id -> {
            world.disks().possibleMemberships(members()).forEach(each -> recordPending(each.without(id)));
            change(Fault.MEMBER_REMOVED, new MemberChange.Remove(id));
        });
    }

    private boolean isRemovable(NodeId id) {
        return world.disks().possibleMemberships(members()).stream()
                .map(each -> each.without(id))
                .allMatch(left ->
                        left.voters().size() >= VOTERS_MIN && world.disks().isSafe(left));
    }

    private static Membership promoted(Membership membership, NodeId id) {
        return membership
                .member(id)
                .map(learner -> membership.with(learner.withRole(Member.Role.VOTER)))
                .orElse(membership);
    }

    // Records a requested membership, which may be in no log yet and take effect after most other nodes have died.
    private void recordPending(Membership membership) {
        world.disks().recordPending(membership);
        world.timeline().scheduleIn(PENDING_MICROS, () -> world.disks().forgetPending(membership));
    }

    private void change(Fault kind, MemberChange change) {
        Optional<SimulatedNode> leader = leader();
        if (leader.isEmpty()) {
            return;
        }
        world.log().add("operator asks " + leader.get().id() + ": " + change);
        leader.get().changeMembers(change, DEADLINE_MICROS).thenAccept(result -> onOutcome(kind, change, result));
    }

    // Handles the outcome of a change. An added learner gets up to three attempts at promotion.
    private void onOutcome(Fault kind, MemberChange change, ProposalOutcome result) {
        world.log().add("operator hears of " + change + ": " + result);
        if (result instanceof AppliedProposal) {
            world.faultSampler().count(kind);
        }
        if (kind != Fault.MEMBER_REMOVED && random.nextInt(3) > 0) {
            world.timeline().scheduleIn(random.nextLong(500_000), this::promote);
        }
    }

    private Membership members() {
        return world.invariants().committedMembership();
    }

    private Optional<SimulatedNode> leader() {
        return pick(world.nodes().values().stream()
                .filter(node -> node.isUp() && node.observe().isLeader())
                .toList());
    }

    private <T> Optional<T> pick(List<T> list) {
        return list.isEmpty() ? Optional.empty() : Optional.of(list.get(random.nextInt(list.size())));
    }
}
