package dlsms.server.folder;

import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.server.config.HostPort;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster's members and their addresses. Each node keeps them in a small file in its data folder, because {@code
 * bin/dlsms rebuild} needs them even when the database is unreadable.
 *
 * @param clusterId the cluster id, or empty if unknown
 * @param addresses the members' known peer addresses
 * @param tls the node's key folder, or empty if the nodes don't use TLS
 */
public record KnownMembers(
        NodeId self, Optional<String> clusterId, SortedMap<NodeId, HostPort> addresses, Optional<Path> tls) {

    public static final String FILE_NAME = "members";

    private static final String MEMBER_PREFIX = "member.";

    /** Returns a running node's view of the members. */
    static KnownMembers of(ServerConfig config, Optional<String> clusterId, Membership members) {
        SortedMap<NodeId, HostPort> addresses = new TreeMap<>();
        for (Member member : members.members()) {
            Optional.of(member.address())
                    .filter(address -> !address.isEmpty())
                    .map(address -> HostPort.parse("a member's address", address))
                    .or(() -> Optional.ofNullable(config.peers().get(member.id())))
                    .ifPresent(address -> addresses.put(member.id(), address));
        }
        Optional<Path> tlsFolder = config.tls().map(tls -> tls.folder().toAbsolutePath());
        return new KnownMembers(config.id(), clusterId, addresses, tlsFolder);
    }

    /** Returns the members that are stored in a stopped node's database. */
    public static KnownMembers of(StoppedNodeSummary node) {
        SortedMap<NodeId, HostPort> addresses = new TreeMap<>();
        node.members().members().stream()
                .filter(member -> !member.address().isEmpty())
                .forEach(member -> addresses.put(member.id(), HostPort.parse("a member's address", member.address())));
        return new KnownMembers(new NodeId(node.node()), node.cluster(), addresses, Optional.empty());
    }

    /** Reads the members file. Returns empty if it is missing or unreadable. */
    public static Optional<KnownMembers> read(Path dataDir) {
        try {
            var properties = new Properties();
            properties.load(new StringReader(Files.readString(dataDir.resolve(FILE_NAME))));
            SortedMap<NodeId, HostPort> addresses = new TreeMap<>();
            for (String key : properties.stringPropertyNames()) {
                if (key.startsWith(MEMBER_PREFIX)) {
                    var id = new NodeId(key.substring(MEMBER_PREFIX.length()));
                    addresses.put(id, HostPort.parse(key, properties.getProperty(key)));
                }
            }
            return Optional.of(new KnownMembers(
                    new NodeId(properties.getProperty("self", "")),
                    Optional.ofNullable(properties.getProperty("cluster")),
                    addresses,
                    Optional.ofNullable(properties.getProperty("tls")).map(Path::of)));
        } catch (IOException | IllegalArgumentException | FatalCondition e) {
            return Optional.empty();
        }
    }

    /** Returns the file contents in the format that {@link #read} parses. */
    public String format() {
        var text = new StringBuilder("# Written by the node, for bin/dlsms rebuild\nself=" + self + "\n");
        clusterId.ifPresent(id -> text.append("cluster=").append(id).append('\n'));
        tls.ifPresent(folder -> text.append("tls=").append(folder).append('\n'));
        addresses.forEach((id, address) -> text.append(MEMBER_PREFIX)
                .append(id)
                .append('=')
                .append(address)
                .append('\n'));
        return text.toString();
    }

    public KnownMembers withClusterId(String id) {
        return new KnownMembers(self, Optional.of(id), addresses, tls);
    }

    public KnownMembers withAddresses(SortedMap<NodeId, HostPort> newAddresses) {
        return new KnownMembers(self, clusterId, newAddresses, tls);
    }

    public KnownMembers withTlsFolder(Path tlsFolder) {
        return new KnownMembers(self, clusterId, addresses, Optional.of(tlsFolder));
    }
}
