package dlsms.server.config;

import dlsms.engine.raft.Member;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.NodeId;
import dlsms.feature.messages.mail.MailSettings;
import dlsms.feature.messages.push.PushServices;
import dlsms.feature.messages.webhook.WebhookSettings;
import dlsms.integration.auth.CasServer;
import dlsms.integration.auth.OidcCheck;
import dlsms.integration.auth.OidcClientConfig;
import dlsms.integration.auth.PasswordSignInScope;
import dlsms.integration.auth.SignInCheck;
import dlsms.integration.auth.SignInProxy;
import dlsms.integration.auth.Strictness;
import dlsms.integration.cache.RedisAddress;
import dlsms.integration.ldap.DirectoryCheck;
import dlsms.integration.ldap.DirectorySettings;
import dlsms.integration.projection.PostgresUrl;
import dlsms.net.gate.TrustedProxies;
import dlsms.net.proxy.OutgoingProxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A node's configuration.
 *
 * @param peers the peer addresses of all nodes, including this node; may be empty in a single-node cluster or if the
 *     members are already stored in the data folder
 */
public record ServerConfig(
        NodeId id,
        SortedMap<NodeId, HostPort> peers,
        Path dataDir,
        ListenAddresses listenAddresses,
        int grpcPort,
        int httpPort,
        Optional<Tls> tls,
        Duration stopDelay,
        Limits limits,
        boolean loadsSampleData,
        Access access,
        ExternalServices externalServices) {

    /**
     * The TLS settings.
     *
     * @param folder the node's key folder
     * @param httpsPort the port for browsers
     * @param allowsPlainText whether unencrypted connections with other machines are also allowed
     */
    public record Tls(Path folder, int httpsPort, boolean allowsPlainText) {}

    /**
     * Disk and network limits.
     *
     * @param diskReserveBytes free space to keep on the disk
     * @param logEntriesMax approximate number of entries kept in the log
     * @param logBytesMax approximate log size
     * @param snapshotBytesPerSecond rate at which a snapshot is sent to another node
     */
    public record Limits(long diskReserveBytes, int logEntriesMax, long logBytesMax, long snapshotBytesPerSecond) {}

    /**
     * The authentication and authorization settings.
     *
     * @param corsOrigins other sites whose pages may call the API
     * @param oidc client settings for signing in with a university account
     * @param staySignedInMax how long people can stay signed in on their own device, or zero if they can't
     */
    public record Access(
            boolean allowUnauthenticated,
            TokenSecrets tokenSecrets,
            Optional<FirstStaff> firstStaff,
            TrustedProxies trustedProxies,
            List<String> corsOrigins,
            Optional<OidcClientConfig> oidc,
            Optional<DirectorySettings> directory,
            Optional<CasServer> cas,
            Optional<SignInProxy> proxy,
            PasswordSignInScope passwordScope,
            Strictness strictness,
            Duration staySignedInMax) {

        /** Returns a connection check for each configured sign-in service. */
        public List<SignInCheck> signInChecks() {
            return Stream.of(
                            oidc.<SignInCheck>map(OidcCheck::new),
                            cas.<SignInCheck>map(server -> server),
                            proxy.<SignInCheck>map(server -> server),
                            directory.<SignInCheck>map(DirectoryCheck::new))
                    .flatMap(Optional::stream)
                    .toList();
        }
    }

    /**
     * Optional external servers and programs.
     *
     * @param site the site's public URL, for links in messages
     * @param mail empty if no emails are sent
     * @param pushServices the allowed browser push services
     * @param webhooks empty if no webhooks are sent
     * @param backupFolder the folder to which an external program writes backups
     * @param frontCertificate the reverse proxy's certificate file
     * @param outgoingProxy the proxy for HTTP requests. It takes effect with {@link OutgoingProxy#install}
     */
    public record ExternalServices(
            Optional<PostgresUrl> postgres,
            Optional<RedisAddress> redis,
            Optional<URI> site,
            Optional<MailSettings> mail,
            PushServices pushServices,
            Optional<WebhookSettings> webhooks,
            Optional<Path> backupFolder,
            Optional<Path> frontCertificate,
            Optional<OutgoingProxy> outgoingProxy) {}

    public record FirstStaff(String studentId, String password) {

        @Override
        public String toString() {
            return "FirstStaff(" + studentId + ")";
        }
    }

    /**
     * Reads the configuration. The order of precedence is: command line, environment, file, defaults.
     *
     * @throws dlsms.server.exit.FatalCondition with {@link dlsms.server.exit.ExitCode#USAGE} if a value is invalid
     */
    public static ServerConfig read(Map<NodeOption, String> commandLine, Map<String, String> environment) {
        return new ConfigReader(commandLine, environment).read();
    }

    /** Reads the token secrets from these variables, and ignores all other variables. */
    public static TokenSecrets readTokenSecrets(Map<String, String> environment) {
        var variables = new TreeMap<>(environment);
        variables.keySet().retainAll(List.of(NodeOption.JWT_SECRET_FILE.environmentVariable(), Environment.JWT_SECRET));
        return new ConfigReader(Map.of(), variables).readTokenSecrets();
    }

    /**
     * Parses a string in {@code --peers} format and returns each node's host.
     *
     * @throws dlsms.server.exit.FatalCondition if the string is malformed
     */
    public static SortedMap<String, String> parsePeerHosts(String peers) {
        SortedMap<String, String> hosts = new TreeMap<>();
        ConfigReader.parsePeers(peers).forEach((id, address) -> hosts.put(id.value(), address.host()));
        return hosts;
    }

    /** Returns this node's peer address according to {@code --peers}, for use before the members are known. */
    public Optional<HostPort> peerAddress() {
        return Optional.ofNullable(peers.get(id))
                .map(advertisedAddress ->
                        new HostPort(listenAddresses.peerHost(advertisedAddress.host()), advertisedAddress.port()));
    }

    /** Returns this node's peer address, or empty if the cluster has never had more than one node. */
    public Optional<HostPort> peerAddress(Membership members) {
        Optional<HostPort> memberAddress = members.member(id)
                .map(Member::address)
                .filter(address -> !address.isEmpty())
                .map(address -> HostPort.parse("the own address in the members", address));
        return Optional.ofNullable(peers.get(id))
                .or(() -> memberAddress)
                .map(advertisedAddress -> new HostPort(
                        listenAddresses.peerHost(advertisedAddress.host(), memberAddress.map(HostPort::host)),
                        advertisedAddress.port()));
    }

    public HostPort grpcAddress() {
        return new HostPort(listenAddresses.grpcHost(), grpcPort);
    }

    public HostPort httpsAddress() {
        return new HostPort(listenAddresses.grpcHost(), tls.orElseThrow().httpsPort());
    }

    public HostPort httpAddress() {
        return new HostPort(listenAddresses.httpHost(), httpPort);
    }
}
