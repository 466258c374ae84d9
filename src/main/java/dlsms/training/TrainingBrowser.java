package dlsms.training;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Simulates a student's browser during the JVM training run. Writes raw HTTP requests, because the classes of an HTTP
 * client would end up in the nodes' AOT cache. Not thread-safe.
 */
final class TrainingBrowser {

    private static final int READ_TIMEOUT_MILLIS = 30_000;
    private static final String SUCCESS_PREFIX = "HTTP/1.1 2";

    private static final String BRANCH_PATH = "/v1/branches/Main%20Library";

    /** The paths that apps request one by one, instead of calling the overview endpoint. */
    private static final List<String> APP_READ_PATHS = List.of(
            "/",
            "/v1/library",
            "/v1/sessions/current",
            "/v1/branches",
            "/v1/users/me/reservations?upcoming_only=true&statuses=CONFIRMED&statuses=CHECKED_IN",
            "/v1/users/me/waitlist",
            "/v1/users/me/notices",
            BRANCH_PATH + "/seats",
            BRANCH_PATH + "/areas",
            BRANCH_PATH + "/bookingRules",
            BRANCH_PATH + "/openDays?day_count=15",
            "/seats"); // requested by the original system's pages

    private final int port;
    private String token = "";

    /** Creates a browser that calls the local node on the given HTTP port. */
    TrainingBrowser(int port) {
        this.port = port;
    }

    /**
     * Signs in as one of the sample students.
     *
     * @param student the student's number, 1 to 10
     */
    void signIn(int student) throws IOException {
        String body = "{\"student_id\":\"S%d\",\"password\":\"password123\"}".formatted(2_021_000 + student);
        token = post("/v1/sessions", body).get("token").getAsString();
    }

    boolean isSignedIn() {
        return !token.isEmpty();
    }

    /**
     * Opens the student page with its live stream, reserves any seat and cancels the reservation.
     *
     * @throws IOException if a request is refused
     */
    void visit(Instant start, Instant end) throws IOException {
        String overview = "/v1/users/me/overview?branch=Main%20Library&prefer_reserved=true";
        try (Socket overviewSocket = request("GET", overview, "X-Dlsms-Consistency: stale\r\n", "");
                Socket streamSocket = request("GET", BRANCH_PATH + "/live?after_index=0", "", "")) {
            overviewSocket.getInputStream().readAllBytes();
            String body = """
                    {"preferences":[{"branch":"Main Library"}],"start_time":"%s","end_time":"%s"}""";
            JsonObject response = post("/v1/reservations:any", body.formatted(start, end));
            cancel(response.getAsJsonArray("reservations").get(0).getAsJsonObject());
            streamSocket
                    .getInputStream()
                    .skipNBytes(streamSocket.getInputStream().available());
        }
    }

    void sendAppReads() throws IOException {
        for (String path : APP_READ_PATHS) {
            send("GET", path, "");
        }
    }

    /**
     * Reserves the seat and then cancels the reservation.
     *
     * @throws IOException if either request is refused
     */
    void reserveAndCancel(int seat, Instant start, Instant end) throws IOException {
        String body = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}".formatted(seat, start, end);
        cancel(post("/v1/reservations", body));
    }

    private void cancel(JsonObject reservation) throws IOException {
        post("/v1/reservations/" + reservation.get("id").getAsInt() + ":cancel", "{}");
    }

    private JsonObject post(String path, String body) throws IOException {
        String response = send("POST", path, body);
        return JsonParser.parseString(response.substring(response.indexOf("\r\n\r\n")))
                .getAsJsonObject();
    }

    /**
     * Sends a request and returns the response's headers and body.
     *
     * @throws IOException if the status is not 2xx
     */
    private String send(String verb, String path, String body) throws IOException {
        String headers = body.isEmpty() ? "" : "Idempotency-Key: " + UUID.randomUUID() + "\r\n";
        try (Socket socket = request(verb, path, headers, body)) {
            return readRemaining(socket);
        }
    }

    /** Sends a request and returns its connection as soon as the response begins with a status of 2xx. */
    private Socket request(String verb, String path, String headers, String body) throws IOException {
        String request = verb + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + headers
                + "X-Forwarded-For: 127.0.0.1\r\nX-Forwarded-Proto: https\r\nSec-Fetch-Site: same-origin\r\n"
                + (token.isEmpty() ? "" : "Cookie: dlsms_session=" + token + "\r\n")
                + (body.isEmpty()
                        ? "Accept-Encoding: gzip"
                        : "Content-Type: application/json\r\nContent-Length: " + body.length())
                + "\r\n\r\n" + body;
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        try {
            socket.setSoTimeout(READ_TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            var status =
                    new String(socket.getInputStream().readNBytes(SUCCESS_PREFIX.length()), StandardCharsets.US_ASCII);
            if (!status.equals(SUCCESS_PREFIX)) {
                throw new IOException(verb + " " + path + " was answered with " + status + readRemaining(socket));
            }
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static String readRemaining(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
