package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import dlsms.process.NodeClient;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import dlsms.wire.library.ChangeMemberRequest;
import dlsms.wire.library.ListMembersRequest;
import dlsms.wire.library.Member;
import dlsms.wire.library.NewMember;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Changes a cluster's membership, retrying each change until it has taken effect. Thread-safe. */
final class MembershipAdmin {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

    private final RealCluster cluster;

    MembershipAdmin(RealCluster cluster) {
        this.cluster = cluster;
    }

    void remove(String id) {
        retryUntil(
                "removal of " + id,
                ChangeMemberRequest.newBuilder().setRemove(id).build(),
                new Goal(list -> role(list, id).isEmpty(), " is not a member"));
    }

    void add(RealNode node) {
        var member = NewMember.newBuilder().setId(node.id()).setAddress(node.peerAddress());
        retryUntil(
                node.id() + " as a learner",
                ChangeMemberRequest.newBuilder().setAdd(member).build(),
                new Goal(list -> role(list, node.id()).isPresent(), " is a member already"));
    }

    void promote(String id) {
        retryUntil(
                "promotion of " + id,
                ChangeMemberRequest.newBuilder().setPromote(id).build(),
                new Goal(list -> role(list, id).equals(Optional.of("voter")), " is a voter already"));
    }

    /** Returns the node's role according to its own log, or empty if it does not report one. */
    Optional<String> ownRole(RealNode node) {
        try {
            return role(members(cluster.operator(node)), node.id());
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> role(List<Member> members, String id) {
        return members.stream()
                .filter(member -> member.getId().equals(id))
                .map(Member::getRole)
                .findFirst();
    }

    /**
     * @param isReached tests the member list for the desired change
     * @param refusal the leader's error for a change that is already made, which a retry gets after a lost answer
     */
    private record Goal(Predicate<List<Member>> isReached, String refusal) {}

    private void retryUntil(String what, ChangeMemberRequest change, Goal goal) {
        await(what).atMost(TIMEOUT).pollInterval(Duration.ofMillis(200)).until(() -> {
            for (var node : cluster.operators()) {
                if (tryChange(node, change, goal)) {
                    return true;
                }
            }
            return false;
        });
    }

    private static boolean tryChange(NodeClient node, ChangeMemberRequest change, Goal goal) {
        try {
            node.reconnect();
            return goal.isReached()
                            .test(node.withTimeout(ATTEMPT_TIMEOUT)
                                    .operator()
                                    .changeMember(change)
                                    .getMembersList())
                    || goal.isReached().test(members(node));
        } catch (StatusRuntimeException e) {
            // The leader gives this refusal only if its membership is committed.
            return String.valueOf(e.getStatus().getDescription()).contains(goal.refusal());
        }
    }

    private static List<Member> members(NodeClient node) {
        return node.withTimeout(ATTEMPT_TIMEOUT)
                .operator()
                .listMembers(ListMembersRequest.getDefaultInstance())
                .getMembersList();
    }
}
