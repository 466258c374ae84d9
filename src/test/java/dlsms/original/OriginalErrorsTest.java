package dlsms.original;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.Times;
import dlsms.http.HttpLimits;
import dlsms.http.WebNode;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the error responses of the original system's REST API, which are always {@code {"error": "..."}}. */
class OriginalErrorsTest {

    /** The id of Alice's reservation, which starts in an hour. */
    private static final int RESERVED = 1;

    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = WebNode.withSampleData(folder);
        String slot = "{\"seat_id\":3,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(
                        node.testNode.clock.now().plusSeconds(3_600),
                        node.testNode.clock.now().plusSeconds(7_200));
        assertThat(node.send(post(node.by(ALICE, "/reservations"), slot)).body())
                .startsWith("{\"id\":" + RESERVED);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void assertError(HttpResponse<String> response, int status, String text) {
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(json(response).keySet()).containsExactly("error");
        assertThat(json(response).get("error").getAsString()).isEqualTo(text);
        assertThat(response.statusCode()).isEqualTo(status);
    }

    private static HttpRequest.Builder with(HttpRequest.Builder request, String verb, String body) {
        return request.method(verb, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        POST | /auth/login | {"student_id":"S2021001"} | 400 | student_id and password are required
        POST | /auth/login || 400 | student_id and password are required
        POST | /auth/login | {"student_id":"S2021001","password":"wrong"} | 401 | Invalid credentials
        POST | /auth/register | {"student_id":"S9","name":"A"} | 400 | student_id, password, and name are required
        POST|/auth/register|{"student_id":"S2021001","password":"12345678","name":"A"}|409|Student ID already exists
        GET | /seats || 401 | Authentication token required
        POST | /reservations | {"seat_id": | 401 | Authentication token required
        GET | /notifications/stream || 401 | Authentication token required
        """)
    void unauthenticatedRequestsGetTheOriginalErrors(String verb, String path, String body, int status, String text) {
        assertError(node.send(with(node.request(path), verb, body)), status, text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        GET | /seats/999 || 404 | Seat not found
        GET | /seats/x || 400 | seat_id is not a number, or too large: 'x'
        GET | /seats/3/availability || 400 | start_time and end_time are required
        GET | /seats/999/availability?start_time=2026-01-01&end_time=2026-01-02 || 404 | Seat not found
        POST | /reservations | {"seat_id":3} | 400 | user_id, seat_id, start_time, and end_time are required
        POST | /reservations | {"seat_id":[3]} | 400 | seat_id must be a single value
        POST | /reservations | {"seat_id":3 | 400 | the JSON ends too early
        POST | /reservations | [] | 400 | the body must be a JSON object
        GET | /reservations || 403 | Not allowed for this user
        GET | /reservations/999 || 404 | Reservation not found
        POST | /reservations/1/checkin || 400 | Cannot check in before reservation start time
        DELETE | /reservations/999 || 404 | Reservation not found
        POST | /waitlist | {} | 400 | Either seat_id or branch must be provided
        POST | /waitlist | {"seat_id":999} | 404 | Seat not found
        DELETE | /waitlist/999 || 404 | Waitlist entry not found
        GET | /nowhere || 404 | Not found
        PUT | /reservations/1 || 405 | Method not allowed
        """)
    void invalidRequestsGetTheOriginalErrors(String verb, String path, String body, int status, String text) {
        assertError(node.send(with(node.by(ALICE, path), verb, body)), status, text);
    }

    @Test
    void invalidQueryValueIsNamedInTheError() {
        assertError(node.send(node.by(ALICE, "/seats?start_time=soon")), 400, Times.errorMessage("start_time"));
        assertError(
                node.send(node.by(ALICE, "/reservations/mine?status=LOST")),
                400,
                "status is one of " + Arrays.toString(Reservation.Status.values()));
    }

    @Test
    void reservingATakenSeatReturnsAConflict() {
        String slot = "{\"seat_id\":3,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(
                        node.testNode.clock.now().plusSeconds(3_600),
                        node.testNode.clock.now().plusSeconds(7_200));
        assertError(
                node.send(post(node.by(BOB, "/reservations"), slot)),
                409,
                "Time slot conflict: seat already reserved for this time period");
    }

    @Test
    void studentsCannotAccessOtherUsersReservations() {
        String path = "/reservations/" + RESERVED;
        assertError(node.send(node.by(BOB, path)), 403, "Not allowed for this user");
        assertError(node.send(node.by(BOB, path).DELETE()), 403, "Not allowed for this user");
        assertError(node.send(post(node.by(BOB, path + "/checkin"), "")), 403, "Not allowed for this user");
    }

    @Test
    void unsupportedVerbGetsAnAllowHeader() {
        HttpResponse<String> response = node.send(with(node.by(ALICE, "/reservations/1"), "PATCH", "{}"));
        assertThat(response.headers().firstValue("Allow")).hasValue("DELETE, GET");
    }

    @Test
    void listOffsetIsLimited() {
        assertError(
                node.send(node.byStaff("/reservations?offset=10000")),
                400,
                "limit and offset must not be negative, and not above 10000 together");
    }

    @Test
    void oversizedBodyIsRefused() {
        HttpResponse<String> response =
                node.send(post(node.by(ALICE, "/reservations"), " ".repeat(HttpLimits.REQUEST_BYTES_MAX + 1)));
        assertError(response, 413, "The request has more than 1048576 bytes");
    }
}
