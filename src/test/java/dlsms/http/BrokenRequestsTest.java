package dlsms.http;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dlsms.core.model.value.Role;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests requests that are truncated, too long or mislabelled. None of them may log a warning. */
class BrokenRequestsTest {

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int LONG = 3_000;

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private WebNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
        log.start();
        root().addAppender(log);
    }

    @AfterEach
    void stop() {
        root().detachAppender(log);
        node.close();
        assertThat(log.list)
                .filteredOn(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .isEmpty();
    }

    private static Logger root() {
        return (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    }

    private Socket begin(String request) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), node.port().port());
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    private String head(String more) {
        return "POST /v1/reservations HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + node.token(ALICE, Role.STUDENT)
                + "\r\nContent-Type: application/json\r\n" + more + "\r\n\r\n";
    }

    private static String answer(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void partialRequestIsReleasedWhenItsConnectionCloses() throws Exception {
        try (Socket socket = begin(head("Content-Length: 100") + "{\"seat_id\":")) {
            await().until(() -> node.bufferedBytes() > 0);
            socket.shutdownOutput();
        }
        await().until(() -> node.bufferedBytes() == 0);
    }

    @Test
    @Timeout(60)
    void endlessHeaderIsCutOffEvenIfBytesKeepArriving() throws Exception {
        try (Socket socket = begin("GET /v1/branches HTTP/1.1\r\nHost: a\r\nX-Long: ")) {
            await().atMost(Duration.ofMinutes(1)).until(() -> isCutOff(socket));
        }
    }

    private static boolean isCutOff(Socket socket) {
        try {
            socket.getOutputStream().write('a');
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    @Test
    void chunkedBodyIsRefusedAtTheSizeLimit() throws Exception {
        try (Socket socket = begin(head("Transfer-Encoding: chunked\r\nConnection: close"))) {
            byte[] chunk = ("10000\r\n" + " ".repeat(1 << 16) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            for (int sent = 0; sent <= HttpLimits.REQUEST_BYTES_MAX; sent += 1 << 16) {
                socket.getOutputStream().write(chunk);
            }
            String refused = "HTTP/1.1 413 ";
            assertThat(socket.getInputStream().readNBytes(refused.length()))
                    .asString()
                    .isEqualTo(refused);
            // The memory must be released although the connection is still open.
            await().until(() -> node.bufferedBytes() == 0);
        }
    }

    @Test
    void expectHeaderGetsA100Continue() throws Exception {
        Socket socket = begin(head("Expect: 100-continue\r\nConnection: close\r\nContent-Length: 2"));
        var first = new byte["HTTP/1.1 100 ".length()];
        assertThat(socket.getInputStream().readNBytes(first, 0, first.length)).isEqualTo(first.length);
        assertThat(new String(first, StandardCharsets.US_ASCII)).isEqualTo("HTTP/1.1 100 ");
        socket.getOutputStream().write("{}".getBytes(StandardCharsets.US_ASCII));
        assertThat(answer(socket)).contains("HTTP/1.1 400 ", "is missing");
    }

    @Test
    void formEncodedBodyIsNotParsedAsAForm() {
        var asked = node.by(ALICE, "/v1/branches").header("Content-Type", FORM);
        assertThat(node.send(asked.method("GET", BodyPublishers.ofString("a=b")))
                        .statusCode())
                .isEqualTo(200);
        String json = "{\"seat_id\":3" + " ".repeat(LONG) + "}";
        var sent = node.by(ALICE, "/v1/reservations").header("Content-Type", FORM);
        assertThat(node.send(sent.POST(BodyPublishers.ofString(json))).statusCode())
                .isEqualTo(415);
        var original = node.request("/auth/login").header("Content-Type", FORM);
        assertThat(node.send(original.POST(BodyPublishers.ofString(json))).body())
                .isEqualTo("{\"error\":\"student_id and password are required\"}");
    }

    @Test
    void extremelyNestedJsonIsRefused() {
        String deep = "{\"more\":" + "[".repeat(400_000) + "]".repeat(400_000) + "}";
        assertThat(node.send(post(node.request("/auth/login"), deep)).statusCode())
                .isEqualTo(400);
        assertThat(node.send(post(node.by(ALICE, "/v1/reservations"), deep)).statusCode())
                .isEqualTo(400);
    }

    @Test
    void nonUtf8BodyIsRefused() {
        var request = node.by(ALICE, "/v1/reservations/1:cancel").header("Content-Type", "application/json");
        byte[] latin = "{\"reason\":\"Müller\"}".getBytes(StandardCharsets.ISO_8859_1);
        HttpResponse<String> response = node.send(request.POST(BodyPublishers.ofByteArray(latin)));
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("the body is not in UTF-8");
    }

    @Test
    void postToAnUnknownPathGets404AndPostToAPageGets405() {
        assertThat(node.send(post(node.by(ALICE, "/v1/reservation"), "{}")).statusCode())
                .isEqualTo(404);
        HttpResponse<String> page = node.send(post(node.request("/staff"), "{}"));
        assertThat(page.statusCode()).isEqualTo(405);
        assertThat(page.headers().firstValue("Allow")).hasValue("GET, HEAD");
    }
}
