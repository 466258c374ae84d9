package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dlsms.client.ClientSettings;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FailureExplainer;
import dlsms.server.exit.FatalCondition;
import dlsms.server.folder.OperatorToken;
import dlsms.server.metrics.MetricDescriptions;
import dlsms.tier.Tier;
import dlsms.wire.library.AuthServiceGrpc;
import dlsms.wire.library.LoginRequest;
import dlsms.wire.v1.AccountServiceGrpc;
import dlsms.wire.v1.CreateSessionRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a single-node cluster inside this JVM. */
@Tier.All
class ServerTest {

    private static final Duration SERVES_WITHIN = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private final HttpClient web = HttpClient.newHttpClient();
    private Server server;
    private String http;
    private NodeAddress grpc;

    @BeforeEach
    void start() {
        server = new Server(ServerConfig.read(options(), Map.of()));
        http = "http://" + portIn("http");
        grpc = NodeAddress.parse(portIn("grpc"));
    }

    @AfterEach
    void stop() {
        server.close();
        web.close();
    }

    private Map<NodeOption, String> options() {
        return Map.of(
                NodeOption.ID, "n1",
                NodeOption.DATA, folder.resolve("data").toString(),
                NodeOption.GRPC_PORT, "0",
                NodeOption.HTTP_PORT, "0");
    }

    private String portIn(String name) {
        var matcher = Pattern.compile(" " + name + "=([^ ]+)").matcher(server.readyLine());
        assertThat(matcher.find()).isTrue();
        return matcher.group(1);
    }

    @Test
    void readyLineContainsTheNodeIdPortsAndDataFolder() {
        assertThat(server.readyLine())
                .matches("READY node=n1 grpc=127\\.0\\.0\\.1:[0-9]+ peer=none http=127\\.0\\.0\\.1:[0-9]+ data=.+");
    }

    @Test
    void healthPageKeepsItsReleasedFormat() throws Exception {
        var answer = get("/healthz");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEqualTo("{\"service\":\"gateway\",\"status\":\"healthy\"}");
        assertThat(get("/nothing").statusCode()).isEqualTo(404);
        var post = HttpRequest.newBuilder(URI.create(http + "/metrics"))
                .POST(HttpRequest.BodyPublishers.ofString("x"))
                .build();
        assertThat(web.send(post, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(405);
    }

    @Test
    void everyDlsmsMetricIsDocumented() throws Exception {
        awaitServing();
        var texts = new Properties();
        try (var file = MetricDescriptions.class.getResourceAsStream("metrics.properties")) {
            texts.load(file);
        }

        Map<Object, Object> shown = Pattern.compile("(?m)^# HELP (dlsms_\\w+) (.*)$")
                .matcher(get("/metrics").body())
                .results()
                .collect(Collectors.toMap(
                        match -> match.group(1).replaceFirst("_max$", ""),
                        match -> match.group(2),
                        (one, same) -> one,
                        TreeMap::new));

        assertThat(shown).isEqualTo(new TreeMap<>(texts));
    }

    @Test
    void operatorTokenIsReadableOnlyByItsOwnerAndGrantsAccess() throws Exception {
        Path file = awaitServing();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.getParent())))
                .isEqualTo("rwx------");
        String token = Files.readString(file).strip();
        var settings = ClientSettings.of(List.of(grpc)).withToken(() -> Optional.of(token));
        try (var client = new LibraryClient(settings)) {
            assertThat(client.submit("hello").getResult()).startsWith("Executed hello at index ");
            assertThat(client.status(grpc, true).getRole()).isEqualTo("leader");
            assertThat(client.tailLog(grpc, 1).getLines(0).getText()).contains("hello");
        }
    }

    @Test
    void secondServerInTheSameFolderIsRefused() {
        assertThatExceptionOfType(FatalCondition.class)
                .isThrownBy(() -> new Server(ServerConfig.read(options(), Map.of())))
                .matches(failure -> failure.exitCode() == ExitCode.DATA_LOCKED);
    }

    @Test
    void reopenedServerKeepsItsData() {
        awaitServing();
        server.close();

        start();

        awaitServing();
        assertThat(server.stopped()).isNotDone();
    }

    /** Corrupt data must stop the node, so that the operator notices. It must not be served or merely logged. */
    @Test
    void corruptionFoundDuringABackupStopsTheNode() throws Exception {
        awaitServing();
        // Write more than the single block that the node reads at startup.
        withClient(client -> IntStream.range(0, 60).forEach(each -> client.submit("x".repeat(1_000))));
        server.close();
        start(); // the restart flushes the journals into tables
        awaitServing();
        damageTables();

        assertThatExceptionOfType(ClusterError.class)
                .isThrownBy(() -> withClient(client -> client.backup(grpc, piece -> {})));

        await().atMost(SERVES_WITHIN).until(() -> server.stopped().isCompletedExceptionally());
        assertThat(FailureExplainer.explain(server.stopped().exceptionNow()).exitCode())
                .isEqualTo(ExitCode.DATA_UNREADABLE);
    }

    private void withClient(Consumer<LibraryClient> use) throws IOException {
        String token = Files.readString(folder.resolve("data").resolve(OperatorToken.FILE_NAME))
                .strip();
        try (var client = new LibraryClient(ClientSettings.of(List.of(grpc)).withToken(() -> Optional.of(token)))) {
            use.accept(client);
        }
    }

    private void damageTables() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
            for (Path table :
                    files.filter(file -> file.toString().endsWith(".sst")).toList()) {
                byte[] bytes = Files.readAllBytes(table);
                for (int at = 0; at < bytes.length / 2; at++) {
                    bytes[at] ^= 0x55;
                }
                // Overwrite the file in place, because the node has it open.
                Files.write(table, bytes, StandardOpenOption.WRITE);
            }
        }
    }

    /** Until its first accounts are created, a node can't tell whether an account exists, so clients must retry. */
    @Test
    void newNodeNeverReportsACorrectPasswordAsWrong() {
        server.close();
        var options = new EnumMap<>(options());
        options.put(NodeOption.DATA, folder.resolve("new").toString());
        options.put(NodeOption.SAMPLE_DATA, "true");
        server = new Server(ServerConfig.read(options, Map.of()));
        grpc = NodeAddress.parse(portIn("grpc"));
        var request = LoginRequest.newBuilder()
                .setStudentId("S2021010")
                .setPassword("password123")
                .build();

        try (var client = new LibraryClient(ClientSettings.of(List.of(grpc)).withTimeout(SERVES_WITHIN))) {
            assertThat(client.call(AuthServiceGrpc.getLoginMethod(), request).getUserId())
                    .isEqualTo(10);
        }
        assertThat(server.awaitReady()).isEmpty();
    }

    @Test
    void firstStaffAccountIsCreatedOnceWithItsPassword() throws Exception {
        server.close();
        Path password = Files.writeString(folder.resolve("password"), "correct horse\n");
        var options = new EnumMap<>(options());
        options.put(NodeOption.FIRST_STAFF, "librarian");
        options.put(NodeOption.FIRST_STAFF_PASSWORD_FILE, password.toString());
        for (int start = 0; start < 2; start++) {
            server = new Server(ServerConfig.read(options, Map.of()));
            grpc = NodeAddress.parse(portIn("grpc"));

            await().atMost(SERVES_WITHIN).until(this::signIn, "SECOND_FACTOR_MISSING"::equals);
            server.close();
            Files.writeString(password, "another horse\n");
        }
    }

    /** Returns the reason for the refusal. */
    private String signIn() {
        var request = CreateSessionRequest.newBuilder()
                .setStudentId("librarian")
                .setPassword("correct horse")
                .build();
        try (var client = new LibraryClient(ClientSettings.of(List.of(grpc)))) {
            client.call(AccountServiceGrpc.getCreateSessionMethod(), request);
            return "";
        } catch (ClusterError e) {
            return e.reason();
        }
    }

    private Path awaitServing() {
        Path token = folder.resolve("data").resolve(OperatorToken.FILE_NAME);
        try (var client = new LibraryClient(ClientSettings.of(List.of(grpc)))) {
            await().atMost(SERVES_WITHIN).until(() -> client.serves(grpc) && Files.exists(token));
        }
        return token;
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return web.send(HttpRequest.newBuilder(URI.create(http + path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void operatorTokenExistsOnceANewNodeIsReady() {
        assertThat(server.awaitReady()).isEmpty();

        assertThat(folder.resolve("data").resolve(OperatorToken.FILE_NAME)).isNotEmptyFile();
    }
}
