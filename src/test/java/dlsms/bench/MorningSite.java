package dlsms.bench;

import dlsms.front.Nginx;
import dlsms.integration.auth.Tokens;
import dlsms.net.tls.CertificateAuthority;
import dlsms.net.tls.TlsFolder;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** One version's nodes behind its nginx configuration with TLS, and their library. Not thread-safe. */
final class MorningSite implements AutoCloseable {
    private final Version version;
    private final RealCluster cluster;
    private final MorningLibrary library;
    private final SslContext trust;
    private final Nginx nginx;
    private double killedCpuSeconds;

    /** @param home the version's checkout */
    record Version(String name, Path home, List<String> nodeOptions) {
        static Version current(List<String> nodeOptions) {
            return new Version(Nodes.NAME, Path.of("").toAbsolutePath(), nodeOptions);
        }
    }

    record Size(int nodes, int students, int seats) {
        @Override
        public String toString() {
            return "nodes %d, students %d, seats %d".formatted(nodes, students, seats);
        }
    }

    /** The CPU time used so far, in seconds. */
    record Cpu(double nodes, double nginx, double generator) {
        Cpu since(Cpu earlier) {
            return new Cpu(nodes - earlier.nodes, nginx - earlier.nginx, generator - earlier.generator);
        }
    }

    MorningSite(Version version, Size size) throws IOException {
        this.version = version;
        Path folder = RealCluster.newFolder("morning-keys");
        Path keys = CertificateAuthority.openOrCreate(folder, Instant.now())
                .issue("front", List.of("localhost"), Instant.now());
        trust = Http2Link.clientSslContext(keys.resolve(TlsFolder.CERTIFICATE_FILE));
        String secret = UUID.randomUUID().toString();
        var options = new ArrayList<>(version.nodeOptions());
        options.addAll(List.of(
                "--jwt-secret-file",
                Files.writeString(folder.resolve("secret"), secret).toString()));
        // The students have other loopback addresses, which must not count as proxies.
        options.addAll(List.of("--trusted-proxies", "127.0.0.1"));
        cluster = RealCluster.prepare("morning", size.nodes(), options);
        cluster.nodes().forEach(node -> cluster.switchVersion(node, version.home()));
        cluster.startAll();
        try {
            var secrets = List.of(secret.getBytes(StandardCharsets.UTF_8));
            var tokens = new Tokens(() -> secrets, InstantSource.system());
            library = new MorningLibrary(cluster, tokens, size.students(), size.seats());
            var ports = running().map(node -> new Nginx.Ports(node.grpcPort(), node.httpPort()));
            nginx = Nginx.startWithTls(version.home(), ports.toList(), keys);
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    String name() {
        return version.name();
    }

    MorningLibrary library() {
        return library;
    }

    Nginx nginx() {
        return nginx;
    }

    Http2Link.Target target(EventLoop loop) {
        return new Http2Link.Target(loop, trust, nginx.httpPort());
    }

    /** Returns this version's page, for students who want a period that begins at {@code start}. */
    StudentPage page(Instant start) {
        return Files.exists(version.home().resolve("proto/dlsms/v1/overview.proto"))
                ? new CurrentPage()
                : new ReleasedPage(library.seatsByArea(), start);
    }

    /** Finds the leader, and returns an action that kills it without delay. */
    Runnable leaderKiller() {
        RealNode leader = cluster.awaitLeader();
        return () -> {
            killedCpuSeconds += ProcFs.cpuSeconds(leader.pid());
            leader.kill();
        };
    }

    Cpu cpu() {
        return new Cpu(
                killedCpuSeconds
                        + running()
                                .mapToDouble(node -> ProcFs.cpuSeconds(node.pid()))
                                .sum(),
                ProcFs.tree(nginx.pid()).stream()
                        .mapToDouble(ProcFs::cpuSeconds)
                        .sum(),
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3);
    }

    /** Returns the heap in use, including garbage, of the node that uses most. */
    double heapBytes() {
        return running()
                .flatMap(node -> MetricsPage.of("127.0.0.1:" + node.httpPort()).stream())
                .mapToDouble(page -> page.withLabel("area=\"heap\"").sum("jvm_memory_used_bytes"))
                .max()
                .orElse(Double.NaN);
    }

    /** Returns the Raft messages that the running nodes have sent; 0 for releases before 1.2, which don't count. */
    double messagesSent() {
        return running()
                .flatMap(node -> MetricsPage.of("127.0.0.1:" + node.httpPort()).stream())
                .mapToDouble(page -> page.sum("dlsms_node_messages_sent_total"))
                .sum();
    }

    double rssBytes() {
        return running().mapToDouble(node -> ProcFs.rssBytes(node.pid())).max().orElse(Double.NaN);
    }

    Stream<RealNode> running() {
        return cluster.nodes().stream().filter(RealNode::isRunning);
    }

    @Override
    public void close() {
        nginx.close();
        cluster.close();
    }
}
