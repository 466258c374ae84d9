package dlsms.sim;

import dlsms.engine.raft.Membership;
import java.util.List;
import java.util.Optional;

/** Checks whether all running members follow one leader and have its log. */
final class Convergence {
    private final List<SimulatedNode> healed;

    Convergence(List<SimulatedNode> healed) {
        this.healed = healed;
    }

    boolean isReached() {
        Optional<SimulatedNode> leader = leader();
        return leader.isPresent()
                && members().stream()
                        .allMatch(node -> node.isUp()
                                && node.observe().hasConvergedWith(leader.get().observe()));
    }

    private Optional<SimulatedNode> leader() {
        List<SimulatedNode> leaders = healed.stream()
                .filter(node -> node.isUp() && node.observe().isLeader())
                .toList();
        return leaders.size() == 1 ? Optional.of(leaders.getFirst()) : Optional.empty();
    }

    /** Returns the members according to the leader, or an empty list if there is no leader. */
    List<SimulatedNode> members() {
        Membership members = leader().map(
                        node -> node.observe().status().membership().membership())
                .orElse(Membership.NONE);
        return healed.stream().filter(node -> members.contains(node.id())).toList();
    }

    List<String> describeNodes() {
        return healed.stream()
                .map(node -> node.isUp() ? node.observe().toString() : node.id() + " is down")
                .toList();
    }
}
