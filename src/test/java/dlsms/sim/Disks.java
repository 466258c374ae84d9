package dlsms.sim;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks every disk of a run: each node's current disk and the lost ones. Data on a lost disk still counts as stored;
 * the invariants learn of a loss from the membership changes that follow it.
 */
final class Disks {
    private final SortedMap<NodeId, SimulatedDisk> current = new TreeMap<>();
    private final SortedMap<Long, SimulatedDisk> byNumber = new TreeMap<>();
    private final List<Membership> pendingMemberships = new ArrayList<>();

    SimulatedDisk of(NodeId node) {
        return current.get(node);
    }

    /** Gives the node a new disk. Its previous disk counts as lost. */
    void put(NodeId node, SimulatedDisk disk) {
        current.put(node, disk);
        byNumber.put(disk.number(), disk);
    }

    /** Returns the node's current and lost disks. The leader tells them apart by their disk numbers. */
    Stream<SimulatedDisk> allOf(NodeId node) {
        return byNumber.values().stream().filter(disk -> disk.node().equals(node));
    }

    /** Returns the disk that a membership entry refers to. */
    Optional<SimulatedDisk> ofMember(Member member) {
        return member.disk() == 0 ? Optional.of(of(member.id())) : Optional.ofNullable(byNumber.get(member.disk()));
    }

    /** Returns whether at least half of the voters have this rolling hash at {@code index}. */
    boolean isOnAtLeastHalf(Membership membership, long index, long chain) {
        return 2 * countLacking(membership, index, chain) <= membership.voters().size();
    }

    /** Returns whether a majority of the voters has this rolling hash at {@code index}. */
    boolean isOnMajority(Membership membership, long index, long chain) {
        return 2 * countLacking(membership, index, chain) < membership.voters().size();
    }

    private long countLacking(Membership membership, long index, long chain) {
        long lacking = 0;
        for (NodeId voter : membership.voters()) {
            Optional<SimulatedDisk> disk = ofMember(membership.member(voter).orElseThrow());
            if (disk.isEmpty() || !disk.get().hasChainAt(index, chain)) {
                lacking += 1;
            }
        }
        return lacking;
    }

    /** Returns whether the node still has the disk that its membership entry names, and the disk is undamaged. */
    boolean isIntact(Member member) {
        SimulatedDisk disk = of(member.id());
        return disk != null && !disk.isDamaged() && (member.disk() == 0 || member.disk() == disk.number());
    }

    /** Records a requested membership that may take effect at any time. */
    void recordPending(Membership membership) {
        pendingMemberships.add(membership);
    }

    /** Forgets a requested membership that has taken effect or never will. */
    void forgetPending(Membership membership) {
        pendingMemberships.remove(membership);
    }

    /**
     * Returns the memberships that may decide an election: the newest in each log, the committed one and the requested
     * ones. Losing a majority of any of them loses the cluster.
     */
    List<Membership> possibleMemberships(Membership committed) {
        var all = new ArrayList<Membership>();
        all.add(committed);
        all.addAll(pendingMemberships);
        current.values().forEach(disk -> all.add(disk.membership().membership()));
        return all.stream()
                .distinct()
                .filter(each -> !each.equals(Membership.NONE))
                .toList();
    }

    /** Returns whether every relevant membership keeps a working majority if this node loses its disk. */
    boolean mayLose(NodeId node, Membership committed) {
        return possibleMemberships(committed).stream().allMatch(each -> {
            long lost = each.members().stream()
                    .filter(member -> member.id().equals(node) || !isIntact(member))
                    .count();
            return 2 * lost < each.voters().size();
        });
    }

    /** Returns whether a majority of the membership's disks is intact. */
    boolean isSafe(Membership membership) {
        long lost = membership.members().stream()
                .filter(member -> !isIntact(member))
                .count();
        return 2 * lost < membership.voters().size();
    }

    /**
     * Returns whether these nodes, with their current disks, form a majority of the membership's voters. Any other
     * returning member counts as a voter, because its last acknowledgement may still make it one.
     */
    boolean isMajority(SortedSet<NodeId> nodes, Membership membership) {
        long able = membership.voters().stream()
                .filter(nodes::contains)
                .filter(id -> isIntact(membership.member(id).orElseThrow()))
                .count();
        long returning = membership.members().stream()
                .filter(member -> member.role() == Member.Role.RETURNING && !nodes.contains(member.id()))
                .count();
        return 2 * able > membership.voters().size() + returning;
    }
}
