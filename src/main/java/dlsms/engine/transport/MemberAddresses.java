package dlsms.engine.transport;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members and their addresses, taken from the log. Until the log contains a membership, the members come from the
 * node's options. The options also supply any address that the log lacks. Thread-safe.
 */
final class MemberAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(MemberAddresses.class);
    private static final int ADDRESS_CHARS_MAX = 300;

    private final TransportSettings settings;
    private final SortedMap<NodeId, InetSocketAddress> reportedAddresses = new ConcurrentSkipListMap<>();
    private volatile SortedSet<NodeId> ids;
    private volatile SortedMap<NodeId, InetSocketAddress> logAddresses = Collections.emptySortedMap();
    private volatile Optional<String> observedOwnAddress = Optional.empty();

    MemberAddresses(TransportSettings settings) {
        this.settings = settings;
        this.ids = Collections.unmodifiableSortedSet(
                new TreeSet<>(settings.members().keySet()));
    }

    /** Replaces the members. Returns the addresses of the other members that are new or have changed. */
    SortedMap<NodeId, InetSocketAddress> update(Membership membership) {
        SortedSet<NodeId> memberIds = new TreeSet<>();
        SortedMap<NodeId, InetSocketAddress> peerAddresses = new TreeMap<>();
        for (Member member : membership.members()) {
            memberIds.add(member.id());
            if (!member.id().equals(settings.self())) {
                findAddress(member).ifPresent(address -> peerAddresses.put(member.id(), address));
            }
        }
        SortedMap<NodeId, InetSocketAddress> previousAddresses = logAddresses;
        ids = Collections.unmodifiableSortedSet(memberIds);
        logAddresses = Collections.unmodifiableSortedMap(new TreeMap<>(peerAddresses));
        peerAddresses.entrySet().removeIf(each -> each.getValue().equals(previousAddresses.get(each.getKey())));
        return peerAddresses;
    }

    /**
     * Records the metadata of a member's call: the member's own address, and the address at which it reached this node.
     */
    void recordCall(NodeId caller, String address, String dialedAddress) {
        if (contains(caller)) {
            Optional.ofNullable(address)
                    .filter(text -> text.length() <= ADDRESS_CHARS_MAX)
                    .flatMap(MemberAddresses::parse)
                    .ifPresent(parsed -> reportedAddresses.put(caller, parsed));
            this.observedOwnAddress = Optional.ofNullable(dialedAddress);
        }
    }

    /** Returns the address at which a member most recently reached this node. */
    Optional<String> observedOwnAddress() {
        return observedOwnAddress;
    }

    /**
     * Returns the next address to try for a member that is unreachable at {@code address}. The order is: the address in
     * the log, the address in this node's options, and the address that the member reported. Trying a wrong address
     * only costs time: each call names the intended node, and any other node refuses the call.
     */
    Optional<InetSocketAddress> nextAddress(NodeId id, InetSocketAddress address) {
        List<InetSocketAddress> candidates = Stream.of(
                        logAddresses.get(id), settings.members().get(id), reportedAddresses.get(id))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        int nextIndex = (candidates.indexOf(address) + 1) % Math.max(1, candidates.size());
        return candidates.isEmpty() || candidates.get(nextIndex).equals(address)
                ? Optional.empty()
                : Optional.of(candidates.get(nextIndex));
    }

    boolean contains(NodeId id) {
        return ids.contains(id);
    }

    /** Returns the number of members, including this node if it is a member. */
    int size() {
        return ids.size();
    }

    private Optional<InetSocketAddress> findAddress(Member member) {
        if (member.address().isEmpty()) {
            return Optional.ofNullable(settings.members().get(member.id()));
        }
        Optional<InetSocketAddress> parsed = parse(member.address());
        if (parsed.isEmpty()) {
            LOG.warn(
                    "event=peer-address-unusable node={} peer={} address={}",
                    settings.self(),
                    member.id(),
                    member.address());
        }
        return parsed;
    }

    /** Formats an address for {@link #parse}; empty if other nodes could not use it. */
    static Optional<String> format(InetSocketAddress address) {
        String host = address.getHostString();
        String hostPart = host.contains(":") ? "[" + host + "]" : host;
        return address.getPort() == 0 ? Optional.empty() : Optional.of(hostPart + ":" + address.getPort());
    }

    /** Parses {@code HOST:PORT}, as in a {@link Member}. Names are resolved at each connection. */
    static Optional<InetSocketAddress> parse(String address) {
        int colon = address.lastIndexOf(':');
        String port = address.substring(colon + 1);
        if (colon < 1 || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > 0xffff) {
            return Optional.empty();
        }
        String host = address.substring(0, colon);
        boolean hasBrackets = host.startsWith("[") && host.endsWith("]");
        String bareHost = hasBrackets ? host.substring(1, host.length() - 1) : host;
        return Optional.of(InetSocketAddress.createUnresolved(bareHost, Integer.parseInt(port)));
    }
}
