package dlsms.server;

import dlsms.engine.node.Node;
import dlsms.engine.port.Deadline;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.PeerLinks;
import dlsms.server.config.HostPort;
import dlsms.server.config.ServerConfig;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members' addresses in the log up to date. If a member has moved to another address, the leader records the
 * new one. Not thread-safe.
 */
final class MemberAddressUpdater {

    private static final Logger LOG = LoggerFactory.getLogger(MemberAddressUpdater.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ServerConfig config;
    private final Node node;
    private final PeerLinks links;
    private volatile CompletableFuture<?> pendingChange = CompletableFuture.completedFuture(null);

    MemberAddressUpdater(ServerConfig config, Node node, PeerLinks links) {
        this.config = config;
        this.node = node;
        this.links = links;
    }

    /** Logs the differences between {@code --peers} and the node's own log. */
    static void logDifferences(ServerConfig config, Membership members) {
        String movedMembers = members.members().stream()
                .filter(member -> !member.address().isEmpty())
                .filter(member -> configuredAddress(config, member.id())
                        .filter(address -> !address.equals(member.address()))
                        .isPresent())
                .map(member -> member.id() + "@" + member.address() + " is "
                        + config.peers().get(member.id()))
                .collect(Collectors.joining(", "));
        if (!movedMembers.isEmpty()) {
            LOG.warn(
                    "event=peers-differ node={} moved=\"{}\" the log has the first address, --peers the second:"
                            + " both are tried, and the leader writes down which one answers (bin/dlsms member list)",
                    config.id(),
                    movedMembers);
        }
    }

    private static Optional<String> configuredAddress(ServerConfig config, NodeId id) {
        return Optional.ofNullable(config.peers().get(id)).map(HostPort::toString);
    }

    /**
     * Checks the addresses now, and waits up to {@link #TIMEOUT} for a change to reach the log, because other nodes may
     * join as soon as this node is ready.
     */
    void recordAndWait() {
        recordMovedMember();
        pendingChange
                .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> null)
                .join();
    }

    /** Records the address of one member that has moved, if this node is the leader. Called periodically. */
    void recordMovedMember() {
        if (node.isLeader()) {
            Collection<Member> members = node.status().membership().membership().members();
            members.stream()
                    .filter(member -> mayRecordAddress(member, members) && hasMoved(member))
                    .findFirst()
                    .ifPresent(this::recordMove);
        }
    }

    // Returns whether a member's address may be recorded in the log. Returns false only if the cluster has several
    // members and none has a recorded address. Such a cluster omits the addresses on purpose, because its nodes use
    // different addresses for the same peer, for example through relays.
    //
    // If other members have an address and this member has none, this member started as a single-node cluster, and its
    // address may be added.
    private static boolean mayRecordAddress(Member member, Collection<Member> members) {
        return !member.address().isEmpty()
                || members.size() == 1
                || members.stream().anyMatch(each -> !each.address().isEmpty());
    }

    private boolean hasMoved(Member member) {
        return currentAddress(member)
                .filter(address -> !address.equals(member.address()))
                .isPresent();
    }

    /** Returns a member's current address, or empty if it is uncertain. */
    private Optional<String> currentAddress(Member member) {
        if (!member.id().equals(config.id())) {
            return links.reachableAddress(member.id());
        }
        // Peers may reach this node through a relay, so the address they use is accepted only if it matches this node's
        // configuration. A single-node cluster has no peers to ask.
        Optional<String> addressInConfig = configuredAddress(config, member.id());
        boolean isSingleNode = node.status().membership().membership().members().size() == 1;
        return isSingleNode && member.address().isEmpty()
                ? addressInConfig
                : links.reachableAddress(member.id()).filter(address -> addressInConfig.equals(Optional.of(address)));
    }

    private void recordMove(Member member) {
        currentAddress(member).ifPresent(address -> {
            LOG.info("event=member-moved node={} from={} to={}", member.id(), member.address(), address);
            pendingChange =
                    node.changeMembers(new MemberChange.Move(member.id(), address), Deadline.in(TIMEOUT, node.clock()));
        });
    }
}
