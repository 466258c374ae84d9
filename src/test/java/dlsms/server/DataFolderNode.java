package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import biweekly.Biweekly;
import biweekly.component.VEvent;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.backup.Recovery;
import dlsms.core.model.value.Level;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.StoppedNodeSummary;
import dlsms.engine.raft.NodeId;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.OperatorToken;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A single node that serves a data folder on free ports. Request bodies may use single quotes. */
final class DataFolderNode implements AutoCloseable {

    static final String SITE = "https://seats.uni.example";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path data;
    private final Runnable stop;
    private final String port;

    private DataFolderNode(Path data, String readyLine, Runnable stop) {
        this.data = data;
        this.stop = stop;
        this.port = readyLine.replaceFirst("(?s).* http=\\S*?(\\d+)\\s.*", "$1");
    }

    /** Starts a node in this process. */
    static DataFolderNode start(Path data, Map<String, String> environment) {
        var options = Map.of(
                NodeOption.ID,
                "n1",
                NodeOption.DATA,
                data.toString(),
                NodeOption.GRPC_PORT,
                "0",
                NodeOption.HTTP_PORT,
                "0",
                NodeOption.SITE,
                SITE,
                NodeOption.WEBHOOK_HOSTS,
                "127.0.0.1");
        var server = new Server(ServerConfig.read(options, environment));
        server.awaitReady();
        return new DataFolderNode(data, server.readyLine(), server::close);
    }

    /** Starts a node with the sample data from the checkout of a released version. */
    static DataFolderNode startReleased(Path home, Path data) throws IOException {
        Process node = new ProcessBuilder(
                        home.resolve("bin/dlsms-node").toString(),
                        "--id=n1",
                        "--data=" + data,
                        "--grpc-port=0",
                        "--http-port=0",
                        "--sample-data")
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String ready = node.inputReader()
                .lines()
                .filter(line -> line.startsWith("READY"))
                .findFirst()
                .orElseThrow();
        return new DataFolderNode(data, ready, () -> {
            node.destroy();
            node.onExit().join();
        });
    }

    static Path backUpStopped(Path data) throws IOException {
        try (var database = new RocksDatabase(data, new NodeId("n1"))) {
            return Files.write(Path.of(data + ".backup"), DecodedRecords.backup(database));
        }
    }

    /** Makes a stopped node the only survivor of its cluster. */
    static void recover(Path data) {
        StoppedNodeSummary node = StoppedNodeSummary.of(data);
        Recovery.recoverAsLeader(data, node, UUID.randomUUID().toString(), node.members(), database -> {});
    }

    void backUp(Path file) {
        var request = HttpRequest.newBuilder(URI.create(address() + "/v1/node/backup"))
                .header("Authorization", "Bearer " + operatorToken());
        client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofFile(file))
                .join();
    }

    String address() {
        return "http://127.0.0.1:" + port;
    }

    void awaitNewestLevel() {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> ok("GET /v1/node", "")
                                .getAsJsonObject("upgrade")
                                .get("level")
                                .getAsInt()
                        == Level.NEWEST.number());
    }

    /** Reserves a seat for an hour tomorrow, and returns the reservation's id. */
    int reserve(int user, int seat) {
        Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(1));
        return ok(
                        "POST /v1/reservations",
                        "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                                .formatted(user, seat, start, start.plusSeconds(3_600)))
                .get("id")
                .getAsInt();
    }

    /** Returns the events in a user's calendar feed. */
    List<VEvent> events(int user) {
        String path = field("path", "GET /v1/users/" + user + "/calendarAddress", "");
        return Biweekly.parse(send("", "GET " + path, "").body()).first().getEvents();
    }

    /** @param call the HTTP method and the path, separated by a space */
    HttpResponse<String> send(String token, String call, String body) {
        String[] parts = call.split(" ");
        var request = HttpRequest.newBuilder(URI.create(address() + parts[1]))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    /** Returns the response to a call with the operator's token, which must succeed. */
    JsonObject ok(String call, String body) {
        String token = operatorToken();
        HttpResponse<String> response = await().pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(1))
                .until(() -> send(token, call, body), each -> each.statusCode() != 503);
        assertThat(response.statusCode()).as("%s: %s", call, response.body()).isEqualTo(200);
        return JsonParser.parseString(response.body()).getAsJsonObject();
    }

    String field(String name, String call, String body) {
        return ok(call, body).get(name).getAsString();
    }

    private String operatorToken() {
        return contentOf(data.resolve(OperatorToken.FILE_NAME).toFile()).strip();
    }

    @Override
    public void close() {
        client.shutdownNow();
        stop.run();
    }
}
