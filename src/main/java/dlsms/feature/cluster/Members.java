package dlsms.feature.cluster;

import dlsms.engine.node.Node;
import dlsms.engine.node.NodeView;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.Deadline;
import dlsms.engine.port.ProposalOutcome;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Lists the members of the cluster and changes them, one at a time. Thread-safe. */
public final class Members {

    private static final Pattern NAME_PATTERN = Pattern.compile("[A-Za-z0-9_-]{1,32}");
    private static final Pattern ADDRESS_PATTERN = Pattern.compile("[!-~]{1,250}:([0-9]{1,5})");
    private static final int PORT_MAX = 65_535;

    private final Gateway gateway;

    public Members(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * The cluster's membership according to this node's log.
     *
     * @param leader the leader as far as this node knows; empty if none
     * @param committed false while a membership change is in progress
     */
    public record View(List<Member> members, String leader, boolean committed) {}

    /**
     * A member of the cluster.
     *
     * @param address the HOST:PORT of its peer port; empty if unknown
     * @param role voter, learner or returning
     * @param diskId the id of its data folder; 0 if not yet known
     */
    public record Member(String id, String address, String role, long diskId) {}

    /** Lists the members, ordered by name. Works without a leader. */
    public View list() {
        return view(0);
    }

    /**
     * Adds a new node as a learner.
     *
     * @param address the HOST:PORT of its peer port
     */
    public View add(Call call, String name, String address) {
        Inputs.check(validateName(name), validateAddress(address));
        return change(call, (node, deadline) -> node.addMember(name, address, deadline));
    }

    /** Promotes a learner that has caught up to a voter. */
    public View promote(Call call, String name) {
        Inputs.check(validateName(name));
        return change(call, (node, deadline) -> node.promoteMember(name, deadline));
    }

    /** Removes a node from the cluster. The node may be the leader. */
    public View remove(Call call, String name) {
        Inputs.check(validateName(name));
        return change(call, (node, deadline) -> node.removeMember(name, deadline));
    }

    private View change(Call call, BiFunction<Node, Deadline, Future<ProposalOutcome>> change) {
        Node node = gateway.node();
        if (!node.isLeader()) {
            throw new FailureException(gateway.notLeader());
        }
        return switch (Blocking.await(change.apply(node, Deadline.in(call.timeout(), node.clock())))) {
            case AppliedProposal applied -> {
                call.basis().recordWrite(applied.index(), true, false);
                yield view(applied.index());
            }
            case ProposalOutcome.Refused(String why) ->
                throw new FailureException(node.isLeader() ? new Failure.NotNow(why) : gateway.notLeader());
            case ProposalOutcome.Busy(String limit, long retryMillis) ->
                throw new FailureException(new Failure.Busy(limit, retryMillis));
            case ProposalOutcome.Unknown(String why) ->
                throw new FailureException(gateway.unavailable(Failure.Reason.OUTCOME_UNKNOWN, why));
        };
    }

    // Returns the membership. The NodeView may be slightly out of date, and still show a membership change as
    // uncommitted. The change is therefore also reported as committed if its log index is at most `appliedIndex`.
    private View view(long appliedIndex) {
        NodeView node = gateway.node().view();
        boolean committed = node.members().committed() || node.members().index() <= appliedIndex;
        return new View(membersOf(node), node.leader().orElse(""), committed);
    }

    static List<Member> membersOf(NodeView node) {
        return node.members().members().stream()
                .map(member -> new Member(member.id(), member.address(), member.role(), member.disk()))
                .toList();
    }

    private static Optional<Failure> validateName(String name) {
        return NAME_PATTERN.matcher(name).matches()
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE, "id", "id has 1 to 32 letters, digits, '-' or '_'"));
    }

    private static Optional<Failure> validateAddress(String address) {
        var matcher = ADDRESS_PATTERN.matcher(address);
        boolean valid = matcher.matches()
                && Integer.parseInt(matcher.group(1)) >= 1
                && Integer.parseInt(matcher.group(1)) <= PORT_MAX;
        return valid
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "address",
                        "address is HOST:PORT, with a port from 1 to 65535"));
    }
}
