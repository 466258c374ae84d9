package dlsms.cli;

import dlsms.client.ClientSettings;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.OperatorTokens;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select the nodes to call and the token to send. */
final class ClusterOptions {

    private static final int DEFAULT_TIMEOUT_SECONDS = 10;
    private static final int LONG_TIMEOUT_SECONDS = 60;
    private static final int IMPORT_TIMEOUT_SECONDS = 900;

    @Option(
            names = "--nodes",
            paramLabel = "HOST:PORT,...",
            defaultValue = "${env:DLSMS_NODES}",
            description = "public gRPC addresses of the nodes to call (default: DLSMS_NODES, then the"
                    + " local cluster, then 127.0.0.1:9090)")
    private String nodes = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            defaultValue = "${env:DLSMS_TOKEN_FILE}",
            description = "file with the access token (default: DLSMS_TOKEN_FILE, then the newest"
                    + " operator-token of the local nodes, then one signed with DLSMS_JWT_SECRET_FILE)")
    private String tokenFile = "";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = "",
            description = "data folder of a local node whose operator-token is used")
    private String dataDir = "";

    @Option(
            names = "--ca",
            paramLabel = "FILE",
            defaultValue = "${env:DLSMS_CA}",
            description = "use TLS and trust this ca.crt, of the authority that signs the nodes' certificates"
                    + " (DLSMS_CA; not needed on a node's own server)")
    private String caCertificateFile = "";

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "how long to keep retrying (10; 20 for doctor and status --hash;"
                    + " 60 for slow commands such as report; 900 to import, export or compare tables)")
    private Integer timeoutSeconds;

    private final LocalNodes localNodes = LocalNodes.ofThisProcess();

    /** Opens a client with a longer default timeout, for slow calls such as reports. */
    LibraryClient openWithLongTimeout() {
        return open(timeout(LONG_TIMEOUT_SECONDS));
    }

    /** Opens a client with a long timeout, because an import may be large or be queued behind other imports. */
    LibraryClient openForImport() {
        try (LibraryClient probe = open()) {
            // Use the import timeout only if a node is serving, so that an unreachable cluster is reported sooner.
            return open(timeout(
                    probe.nodes().stream().anyMatch(probe::serves) ? IMPORT_TIMEOUT_SECONDS : LONG_TIMEOUT_SECONDS));
        }
    }

    LibraryClient open() {
        return open(timeout());
    }

    /** Opens a client whose timeout for a single attempt is as long as its overall timeout. */
    LibraryClient openForSlowNode() {
        Duration timeout = timeout(2 * DEFAULT_TIMEOUT_SECONDS);
        ClientSettings defaults = settings(timeout);
        return open(new ClientSettings(defaults.nodes(), defaults.token(), timeout, timeout, defaults.authority()));
    }

    ClientSettings settingsWithLongTimeout() {
        return settings(timeout(LONG_TIMEOUT_SECONDS));
    }

    private ClientSettings settings(Duration timeout) {
        DnsCache.disable();
        return ClientSettings.of(addresses())
                .withToken(this::token)
                .withTimeout(timeout)
                .withAuthority(Optional.ofNullable(caCertificateFile)
                        .filter(ClusterOptions::isGiven)
                        .map(Path::of));
    }

    private LibraryClient open(Duration timeout) {
        return open(settings(timeout));
    }

    private static LibraryClient open(ClientSettings settings) {
        try {
            return new LibraryClient(settings, ProgressLine.STANDARD_ERROR);
        } catch (IllegalArgumentException e) {
            throw new FatalCondition(ExitCode.USAGE, "--ca: " + e.getMessage());
        }
    }

    Duration timeout() {
        return timeout(DEFAULT_TIMEOUT_SECONDS);
    }

    private Duration timeout(int defaultSeconds) {
        int seconds = Optional.ofNullable(timeoutSeconds).orElse(defaultSeconds);
        if (seconds < 1 || seconds > 3_600) {
            throw new FatalCondition(ExitCode.USAGE, "--timeout must be 1 to 3600 seconds, not " + seconds);
        }
        return Duration.ofSeconds(seconds);
    }

    List<NodeAddress> addresses() {
        String text = isGiven(nodes) ? nodes : localNodes.addresses().orElse("127.0.0.1:9090");
        try {
            return NodeAddress.parseAll(text);
        } catch (IllegalArgumentException e) {
            throw new FatalCondition(ExitCode.USAGE, "--nodes: " + e.getMessage());
        }
    }

    // Returns the token to send. The token file is read on every call, because the node replaces the token from time to
    // time, and writes the first one only after the cluster is founded.
    private Optional<String> token() {
        if (isGiven(tokenFile)) {
            return Optional.of(LocalNodes.readToken(Path.of(tokenFile)));
        }
        if (isGiven(dataDir)) {
            return LocalNodes.findToken(Path.of(dataDir));
        }
        return localNodes.newestToken().or(() -> OperatorTokens.issue(System.getenv()));
    }

    private static boolean isGiven(String text) {
        return text != null && !text.isBlank();
    }
}
