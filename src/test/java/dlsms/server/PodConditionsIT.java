package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.net.tls.CertificateAuthority;
import dlsms.process.FreePorts;
import dlsms.process.Tool;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real processes under the conditions of a pod. bin/check-kubernetes runs them in real pods. */
@Tier.Release
class PodConditionsIT {

    private static final Duration WITHIN = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    private final List<Integer> ports = FreePorts.take(4);
    private Process node;

    @AfterEach
    void end() throws InterruptedException {
        node.destroyForcibly().waitFor();
    }

    @Test
    void founderWaitsForItsNameAndItsPeersAndReloadsItsCertificate() throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        var authority = CertificateAuthority.openOrCreate(folder.resolve("tls"), Instant.now());
        Path keys = authority.issue("n1", List.of("n1.test"), Instant.now());
        String peers = "n1@n1.test:%d,n2@n2.test:%d".formatted(ports.get(2), ports.get(3));
        start("-Djdk.net.hosts.file=" + hosts, "--peers=" + peers, "--tls=" + keys, "--https-port=0");

        awaitLog("event=own-name-unknown host=n1.test");
        Files.writeString(hosts, "127.0.0.1 localhost n1.test\n");
        awaitLog("event=founding-waiting");
        awaitLog("event=peer-name-unknown node=n1 peer=n2 host=n2.test");
        authority.issue("n1", List.of("n1.test"), Instant.now());
        awaitLog("event=tls-renewed");

        assertThat(log()).doesNotContain("\tat ");
    }

    @Test
    void nodeServesDuringItsStopDelayButIsNotReadyAndKeepsNoConnection() throws IOException {
        start("", "--stop-delay=60");
        awaitLog("READY");

        node.toHandle().destroy();

        await().atMost(WITHIN).until(() -> get("/readyz").contains("\"lacks\":\"stopping\""));
        assertThat(get("/v1/openapi.json")).startsWith("HTTP/1.1 200").containsIgnoringCase("connection: close");
    }

    @Test
    void backupNeedsOnlyTheTokenSecretAndVerifyNeedsNoTemporaryFolder() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "s".repeat(32));
        Path other = Files.writeString(folder.resolve("other"), "t".repeat(32));
        start("", "--jwt-secret-file=" + secret, "--stop-delay=1");
        awaitLog("READY");
        var backup = List.of("backup", folder + "/backup", "--nodes=127.0.0.1:" + ports.get(0), "--timeout=120");
        var verify = List.of("verify", "--data=" + folder.resolve("data"));

        var refused = Tool.run("bin/dlsms", backup, Map.of("DLSMS_JWT_SECRET_FILE", other.toString()));
        var saved = Tool.run("bin/dlsms", backup, Map.of("DLSMS_JWT_SECRET_FILE", secret.toString()));
        node.toHandle().destroy();
        assertThat(node.waitFor()).isZero();
        var verified = Tool.run("bin/dlsms", verify, Map.of("DLSMS_JAVA_OPTS", "-Djava.io.tmpdir=" + secret));

        assertThat(refused.exitCode()).as(refused.output()).isEqualTo(8);
        assertThat(saved.exitCode()).as(saved.output()).isZero();
        assertThat(verified.output()).contains("nothing is damaged");
    }

    private void start(String javaOptions, String... options) throws IOException {
        var command = new ArrayList<>(List.of(
                Path.of("bin/dlsms-node").toAbsolutePath().toString(),
                "--id=n1",
                "--data=" + folder.resolve("data"),
                "--grpc-port=" + ports.get(0),
                "--http-port=" + ports.get(1)));
        command.addAll(List.of(options));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment().merge("DLSMS_JAVA_OPTS", javaOptions, (inherited, added) -> inherited + " " + added);
        node = builder.start();
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    private void awaitLog(String text) throws IOException {
        await().atMost(WITHIN).until(() -> !node.isAlive() || log().contains(text));
        assertThat(log()).contains(text);
    }

    /** Returns the start of the response, with its headers, to a request that asks to keep the connection. */
    private String get(String path) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), ports.get(1))) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] start = new byte[4096];
            return new String(start, 0, socket.getInputStream().read(start), StandardCharsets.UTF_8);
        }
    }
}
