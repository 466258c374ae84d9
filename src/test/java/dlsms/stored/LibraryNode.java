package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.process.FreePorts;
import dlsms.process.NodeClient;
import dlsms.process.NodeEnvironment;
import dlsms.process.RealCluster;
import dlsms.process.RealNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/** A single node of any version, which runs at a chosen date. Request bodies use single quotes. */
final class LibraryNode implements AutoCloseable {

    static final String ID = "n1";

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ShiftedClock clock;
    private final Map<String, String> clockVariables;
    private final RealNode node;
    private final RealCluster cluster;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Prepares a node without data. Its clock shows {@code time} now. */
    LibraryNode(Path home, Instant time, List<String> options) {
        Path folder = RealCluster.newFolder("StoredLibrary");
        clock = ShiftedClock.startingAt(time);
        String inherited = System.getenv().getOrDefault("DLSMS_JAVA_OPTS", "");
        clockVariables = Map.of("DLSMS_JAVA_OPTS", inherited + " " + clock.javaOption(folder));
        var place = new NodeEnvironment("127.0.0.1", List.of(), new TreeMap<>(clockVariables), folder, folder);
        List<Integer> free = FreePorts.take(2);
        var ports = new RealNode.Ports(free.get(0), 0, free.get(1));
        var command = new ArrayList<>(List.of(
                home.resolve("bin/dlsms-node").toString(),
                "--id=" + ID,
                "--data=" + folder.resolve(ID).resolve("data"),
                "--grpc-port=" + ports.grpc(),
                "--http-port=" + ports.http()));
        command.addAll(options);
        node = new RealNode(new RealNode.NodePlan(ID, place, ports, command));
        cluster = RealCluster.of(folder, List.of(node), false);
    }

    Path data() {
        return node.data();
    }

    /** Returns the variables that give another process the node's clock. */
    Map<String, String> clockVariables() {
        return clockVariables;
    }

    /** Starts the node and waits until it has reached the level. */
    void start(int level) {
        cluster.startAll();
        await("the node is at level " + level)
                .atMost(TIMEOUT)
                .until(() -> operator().status().getLevel() == level);
    }

    void stop() {
        assertThat(node.terminate()).isZero();
    }

    Instant now() {
        return clock.now();
    }

    NodeClient operator() {
        return cluster.operator(node);
    }

    String operatorToken() {
        return cluster.operatorToken();
    }

    /** Makes a call as the operator. */
    JsonObject call(String call, String body, Object... arguments) {
        return callWith(operatorToken(), call, body, arguments);
    }

    /** Makes a call that must succeed. */
    JsonObject callWith(String token, String call, String body, Object... arguments) {
        HttpResponse<byte[]> response = send(token, call, body.formatted(arguments));
        String text = new String(response.body(), StandardCharsets.UTF_8);
        assertThat(response.statusCode()).as("%s: %s", call, text).isEqualTo(200);
        return JsonParser.parseString(text).getAsJsonObject();
    }

    /**
     * @param token a session or key; empty to send none
     * @param call the HTTP method and the path, separated by a space
     */
    HttpResponse<byte[]> send(String token, String call, String body) {
        String[] parts = call.split(" ");
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + parts[1]))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header("x-request-id", UUID.randomUUID().toString())
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                .join();
    }

    int sessionStatus(String token) {
        return send(token, "GET /v1/sessions/current", "").statusCode();
    }

    /** Sets up an authenticator app for an account that has none, and returns the new session. */
    JsonObject signInWithNewApp(String studentId, String password) {
        String account = "'student_id':'%s','password':'%s'".formatted(studentId, password);
        JsonObject setup = callWith("", "POST /v1/sessions:beginSecondFactor", "{%s}", account);
        return callWith(
                "",
                "POST /v1/sessions",
                "{%s,'second_factor_setup_id':%s,'second_factor_code':'%s'}",
                account,
                setup.get("setup_id"),
                authenticatorCode(setup.get("secret").getAsString()));
    }

    /** Returns the code that an authenticator app with this secret shows at the node's time. */
    String authenticatorCode(String base32Secret) {
        var generator = new TimeBasedOneTimePasswordGenerator();
        try {
            var key = new SecretKeySpec(Base32.decode(base32Secret), generator.getAlgorithm());
            return generator.generateOneTimePasswordString(key, now(), Locale.ROOT);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Kills the node and deletes its data. */
    @Override
    public void close() {
        http.shutdownNow();
        cluster.close();
    }
}
