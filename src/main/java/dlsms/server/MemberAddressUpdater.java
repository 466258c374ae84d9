package dlsms.server;

import dlsms.engine.node.Deadline;
import dlsms.engine.node.Node;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.MemberChange;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.engine.transport.PeerLinks;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members' addresses in the log up to date. If a member is reached at another address because it has moved,
 * the leader records that. Called by one thread.
 */
final class MemberAddressUpdater {

    private static final Logger LOG = LoggerFactory.getLogger(MemberAddressUpdater.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final ServerConfig config;
    private final Node node;
    private final PeerLinks links;
    private volatile CompletableFuture<?> written = CompletableFuture.completedFuture(null);

    MemberAddressUpdater(ServerConfig config, Node node, PeerLinks links) {
        this.config = config;
        this.node = node;
        this.links = links;
    }

    /** Logs the differences between {@code --peers} and the node's own log. */
    static void compare(ServerConfig config, Membership members) {
        String moved = members.members().stream()
                .filter(member -> !member.address().isEmpty())
                .filter(member -> configured(config, member.id())
                        .filter(address -> !address.equals(member.address()))
                        .isPresent())
                .map(member -> member.id() + "@" + member.address() + " is "
                        + config.peers().get(member.id()))
                .collect(Collectors.joining(", "));
        if (!moved.isEmpty()) {
            LOG.warn(
                    "event=peers-differ node={} moved=\"{}\" the log has the first address, --peers the second:"
                            + " both are tried, and the leader writes down which one answers (bin/dlsms member list)",
                    config.id(),
                    moved);
        }
    }

    private static Optional<String> configured(ServerConfig config, NodeId id) {
        return Optional.ofNullable(config.peers().get(id)).map(HostPort::toString);
    }

    /**
     * Checks now and waits until the result is in the log, because other nodes may join this one as soon as it is
     * ready.
     */
    void settle() {
        look();
        written.completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failed -> null)
                .join();
    }

    /** Called periodically. */
    void look() {
        if (node.leads()) {
            Collection<Member> members = node.status().membership().membership().members();
            members.stream()
                    .filter(member -> isToldAlike(member, members) && hasMoved(member))
                    .findFirst()
                    .ifPresent(this::writeDown);
        }
    }

    // If founders know each other by different addresses, for example through relays, the log has no addresses on
    // purpose. If only one member lacks an address, it was alone before the others joined.
    private static boolean isToldAlike(Member member, Collection<Member> members) {
        return !member.address().isEmpty()
                || members.size() == 1
                || members.stream().anyMatch(each -> !each.address().isEmpty());
    }

    private boolean hasMoved(Member member) {
        return reachedAt(member)
                .filter(address -> !address.equals(member.address()))
                .isPresent();
    }

    /** Returns a member's present address if it is certain. */
    private Optional<String> reachedAt(Member member) {
        if (!member.id().equals(config.id())) {
            return links.reachedAt(member.id());
        }
        // The address by which others know this node counts only if its own options have the same one, because they may
        // use a relay. No other node calls a node that is alone.
        Optional<String> configured = configured(config, member.id());
        boolean alone = node.status().membership().membership().members().size() == 1;
        return alone && member.address().isEmpty()
                ? configured
                : links.reachedAt(member.id()).filter(address -> configured.equals(Optional.of(address)));
    }

    private void writeDown(Member member) {
        reachedAt(member).ifPresent(address -> {
            LOG.info("event=member-moved node={} from={} to={}", member.id(), member.address(), address);
            written = node.changeMembers(
                    new MemberChange.Move(member.id(), address), Deadline.in(PATIENCE, node.clock()));
        });
    }
}
