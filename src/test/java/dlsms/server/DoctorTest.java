package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.cli.EmbeddedTool;
import dlsms.feature.messages.mail.ScriptedMailServer;
import dlsms.net.tls.CertificateAuthority;
import dlsms.process.FreePorts;
import dlsms.process.Tool;
import dlsms.server.config.NodeOption;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code dlsms doctor} against real nodes, each with a different fault. */
@Tier.Release
class DoctorTest {

    private static final Duration WAIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder;

    private ScriptedMailServer mail;
    private CertificateAuthority authority;

    @BeforeEach
    void startMailServer() throws Exception {
        authority = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now());
        mail = ScriptedMailServer.secured(authority.issue("mail", List.of("localhost"), Instant.now()));
        Files.writeString(folder.resolve("password"), "secret-of-the-mailbox");
        Files.createDirectory(folder.resolve("backups"));
    }

    @AfterEach
    void stopMailServer() throws IOException {
        mail.close();
    }

    @Test
    void oneNodeReportsTheFaultsOfAllNodesUntilTheyAreFixed() throws Exception {
        Path front = authority
                .issue("front", List.of("localhost"), Instant.now().minus(Duration.ofDays(390)))
                .resolve("node.crt");
        Files.createFile(folder.resolve("backups/.failed"));
        var own = Map.of(
                "n2", Map.of(NodeOption.BACKUPS, folder.resolve("backups").toString()),
                "n3", Map.of(NodeOption.FRONT_CERTIFICATE, front.toString()));
        try (var cluster = new EmbeddedCluster(folder, id -> withMail(own.getOrDefault(id, Map.of())))) {
            awaitReport(
                    cluster,
                    10,
                    "PROBLEM +backups +n2: The last backup failed.* See docs/runbook.md#backup-failed",
                    "PROBLEM +certificates +n3: .*node.crt expires at .* Renew it",
                    "ok +email +n1, n2, n3, n4, n5: The node can connect",
                    "ok +clocks +n1, n2, n3, n4, n5",
                    "WARNING +security +n1, n2, n3, n4, n5: This is a trial",
                    "off +sign-in");

            Files.writeString(front, "not a certificate");
            awaitReport(cluster, 10, "PROBLEM +certificates +n3: Fix this .*node.crt");

            authority.issue("front", List.of("localhost"), Instant.now());
            Files.move(folder.resolve("backups/.failed"), folder.resolve("backups/.complete"));
            awaitReport(
                    cluster,
                    0,
                    "ok +backups +n2",
                    "ok +certificates +n3",
                    "Set --operator-email",
                    "problems: 0, warnings: 2");
            assertThat(mail.mails()).isEmpty();

            List.of("n3", "n4", "n5").forEach(cluster::stop);
            awaitReport(cluster, 10, "PROBLEM +nodes +n3, n4, n5: The node doesn't answer", "2 of 5 nodes answer");
        }
    }

    @Test
    void lostMajorityOfDisksIsNotBlamedOnTheNetwork() throws Exception {
        try (var cluster = new EmbeddedCluster(folder, 3, id -> Map.of())) {
            cluster.operatorToken();
            List.of("n2", "n3").forEach(cluster::stop);
            awaitReport(cluster, 10, "1 of 3 nodes answer", "n1: The node has no leader");
            cluster.startEmpty("n2");
            cluster.startEmpty("n3");

            awaitReport(cluster, 10, "PROBLEM +nodes +The data of n2, n3 is lost.* recover the cluster from n1,");
            assertThat(cluster.dlsms("doctor").output()).doesNotContain("check the network");
        }
    }

    @Test
    void faultsOfOtherServersAreExplained() throws Exception {
        mail.answer(line -> line.startsWith("AUTH") ? "535 5.7.8 bad credentials" : null);
        String closed = "127.0.0.1:" + FreePorts.take(1).getFirst();
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var own = Map.of(
                    "n1", Map.of(NodeOption.TRUSTED_PROXIES, "none"),
                    "n2", withMail(Map.of()),
                    "n3", withMail(Map.of(NodeOption.MAIL_SERVER, "smtp://a@localhost:" + silent.getLocalPort())),
                    "n4", Map.of(NodeOption.CAS, "https://" + closed, NodeOption.SITE, "https://localhost"),
                    "n5", Map.of(NodeOption.OUTGOING_PROXY, "http://" + closed));
            try (var cluster = new EmbeddedCluster(folder, own::get)) {
                forwardCallers(cluster);
                awaitReport(
                        cluster,
                        10,
                        "PROBLEM +email +n2: .*535 5.7.8.*--mail-password-file",
                        "PROBLEM +email +n3: .*localhost:" + silent.getLocalPort(),
                        "PROBLEM +email +n1, n4, n5: --mail-server is not set. Other nodes use it",
                        "PROBLEM +sign-in +n4: CAS",
                        "PROBLEM +proxies +n5: The outgoing proxy .* is unreachable",
                        "WARNING +proxies +n1: All callers behind 127.0.0.1 .* --trusted-proxies",
                        "WARNING +backups +No node reports a backup");
            }
        }
    }

    @Test
    void aNodeWithTheAuthoritysKeyRenewsACertificateThatExpiredWhileItWasOff() throws Exception {
        Path keys = authority.issue("n1", List.of("127.0.0.1"), Instant.now().minus(Duration.ofDays(400)));
        Path key = Files.copy(folder.resolve("ca/ca.key"), keys.resolve("ca.key"));
        var options = Map.of(NodeOption.TLS, keys.toString(), NodeOption.HTTPS_PORT, "0");
        try (var cluster = new EmbeddedCluster(folder, 1, id -> options)) {
            awaitReport(cluster, 0, "ok +certificates +n1: .*node.crt is valid", "ca.crt is valid", "ok +keys");

            Files.delete(key);
            awaitReport(cluster, 0, "WARNING +certificates +n1: .*can't renew itself.*install .* tls/ca.key");
        }
    }

    private Map<NodeOption, String> withMail(Map<NodeOption, String> more) {
        var options = new HashMap<>(Map.of(
                NodeOption.MAIL_SERVER,
                "smtp://library@localhost:" + mail.port(),
                NodeOption.MAIL_PASSWORD_FILE,
                folder.resolve("password").toString(),
                NodeOption.MAIL_FROM,
                "seats@uni.example",
                NodeOption.MAIL_CA,
                folder.resolve("ca/ca.crt").toString()));
        options.putAll(more);
        return options;
    }

    private static void forwardCallers(EmbeddedCluster cluster) throws Exception {
        var uri = URI.create("http://127.0.0.1:" + cluster.members().getFirst().httpPort() + "/v1/library");
        try (var client = HttpClient.newHttpClient()) {
            for (int caller = 1; caller <= 20; caller++) {
                client.send(
                        HttpRequest.newBuilder(uri)
                                .header("X-Forwarded-For", "192.0.2." + caller)
                                .build(),
                        HttpResponse.BodyHandlers.discarding());
            }
        }
    }

    private void awaitReport(EmbeddedCluster cluster, int exitCode, String... patterns) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), cluster.operatorToken());
        String first = "127.0.0.1:" + cluster.members().getFirst().grpcPort();
        await().atMost(WAIT).untilAsserted(() -> {
            Tool.Result report =
                    EmbeddedTool.run(List.of("doctor", "--nodes", first, "--token-file", token.toString()));
            List.of(patterns).forEach(assertThat(report.output())::containsPattern);
            assertThat(report.output().lines().filter(line -> line.matches("(PROBLEM|WARNING) .*")))
                    .allMatch(line -> line.matches(".* See docs/\\S+( for details\\. .*, run: .+)?"));
            assertThat(report.output()).doesNotContain("secret-of-the-mailbox");
            assertThat(report.exitCode()).as(report.output()).isEqualTo(exitCode);
        });
    }
}
