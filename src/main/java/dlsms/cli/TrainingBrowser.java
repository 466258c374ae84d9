package dlsms.cli;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/**
 * Simulates a student's browser during the JVM training run. Writes raw HTTP requests, because the classes of an HTTP
 * client would end up in the nodes' AOT cache. Not thread-safe.
 */
final class TrainingBrowser {

    private static final int ANSWER_MILLIS_MAX = 30_000;

    private static final List<String> FIRST_VIEW = List.of(
            "/",
            "/v1/library",
            "/v1/sessions/current",
            "/v1/branches",
            "/v1/users/me/reservations?upcoming_only=true&statuses=CONFIRMED&statuses=CHECKED_IN",
            "/v1/users/me/waitlist",
            "/v1/users/me/notices",
            "/v1/branches/Main%20Library/seats",
            "/v1/bookingRules",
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

    /** Sends the requests that the student page makes when it loads. */
    void open() throws IOException {
        for (String path : FIRST_VIEW) {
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
        post("/v1/reservations/" + post("/v1/reservations", body).get("id").getAsInt() + ":cancel", "{}");
    }

    private JsonObject post(String path, String body) throws IOException {
        String answer = send("POST", path, body);
        return JsonParser.parseString(answer.substring(answer.indexOf("\r\n\r\n")))
                .getAsJsonObject();
    }

    /**
     * Sends a request and returns the raw response, including headers.
     *
     * @throws IOException if the status is not 2xx
     */
    private String send(String verb, String path, String body) throws IOException {
        String request = verb + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n")
                + (body.isEmpty() ? "Accept-Encoding: gzip" : "Content-Type: application/json")
                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(ANSWER_MILLIS_MAX);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!answer.startsWith("HTTP/1.1 2")) {
                throw new IOException(verb + " " + path + " was answered with " + answer);
            }
            return answer;
        }
    }
}
