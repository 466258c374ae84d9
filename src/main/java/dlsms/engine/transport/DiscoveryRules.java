package dlsms.engine.transport;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import dlsms.engine.raft.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Determines the membership from the other nodes' answers. Has no side effects. */
final class DiscoveryRules {

    private DiscoveryRules() {}

    /** The current state of the discovery. */
    sealed interface State {

        /** No node knows any members yet, and the nodes in {@code silent} have not answered. */
        record Waiting(SortedSet<NodeId> silent) implements State {}

        record Decided(DiscoveryOutcome outcome) implements State {}
    }

    static State evaluate(Hello self, SortedMap<NodeId, Hello> answers) {
        Optional<DiscoveryOutcome> earlyOutcome = refuseDifferentClusters(answers)
                .or(() -> existingMembership(answers))
                .or(() -> refuseDifferentPeerLists(self, answers));
        if (earlyOutcome.isPresent()) {
            return new State.Decided(earlyOutcome.get());
        }
        SortedSet<NodeId> silent = new TreeSet<>(self.peers().keySet());
        silent.removeAll(answers.keySet());
        silent.remove(self.id());
        return silent.isEmpty() ? new State.Decided(formNewCluster(self, answers)) : new State.Waiting(silent);
    }

    private static Optional<DiscoveryOutcome> refuseDifferentClusters(SortedMap<NodeId, Hello> answers) {
        SortedMap<String, NodeId> clusters = new TreeMap<>();
        answers.forEach((id, answer) -> answer.clusterId().ifPresent(cluster -> clusters.put(cluster, id)));
        if (clusters.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(new DiscoveryOutcome.Refused(
                "those named in --peers are of different clusters: by cluster " + clusters));
    }

    private static Optional<DiscoveryOutcome> existingMembership(SortedMap<NodeId, Hello> answers) {
        return answers.values().stream()
                .filter(Hello::knowsMembers)
                .max(Comparator.comparingLong(answer -> answer.membership().index()))
                .map(answer -> new DiscoveryOutcome.Known(answer.membership().membership(), answer.clusterId()));
    }

    /**
     * Refuses to start if the nodes have different {@code --peers} lists, because each list would form a separate
     * cluster.
     */
    private static Optional<DiscoveryOutcome> refuseDifferentPeerLists(Hello self, SortedMap<NodeId, Hello> answers) {
        return answers.values().stream()
                .filter(answer -> !answer.peers().keySet().equals(self.peers().keySet()))
                .findFirst()
                .map(answer -> new DiscoveryOutcome.Refused("node " + self.id() + " was started with --peers "
                        + self.peers().keySet() + " and node " + answer.id() + " with "
                        + answer.peers().keySet() + ": nodes that found a cluster together need the same list"));
    }

    private static DiscoveryOutcome formNewCluster(Hello self, SortedMap<NodeId, Hello> answers) {
        SortedMap<NodeId, Hello> hellosByNode = new TreeMap<>(answers);
        hellosByNode.put(self.id(), self);
        List<Member> members = new ArrayList<>();
        for (Hello each : hellosByNode.values()) {
            members.add(new Member(each.id(), agreedAddress(each.id(), hellosByNode), Member.Role.VOTER, each.disk()));
        }
        return new DiscoveryOutcome.Known(new Membership(members), Optional.empty());
    }

    /**
     * Returns the address to store for a founder. All founders must store the same address; if they disagree, no
     * address is stored and each node uses its own options.
     */
    private static String agreedAddress(NodeId id, SortedMap<NodeId, Hello> hellosByNode) {
        List<String> addresses = hellosByNode.values().stream()
                .map(each -> each.peers().get(id))
                .distinct()
                .toList();
        return addresses.size() == 1 ? addresses.getFirst() : "";
    }

    /** Returns the empty membership of a node that knows no members yet. */
    static MembershipAt unknownMembership() {
        return new MembershipAt(0, Membership.NONE);
    }
}
