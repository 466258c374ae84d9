package dlsms.original;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the original system's REST routes, fields and texts are preserved. */
class OriginalRoutesTest extends SingleNodeTestBase {

    private Instant now;

    @BeforeEach
    void prepare() throws Exception {
        now = node.testNode.clock.now().truncatedTo(ChronoUnit.SECONDS);
    }

    private String slot(int seat, int fromMinutes, int untilMinutes) {
        return "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(seat, minutes(fromMinutes), minutes(untilMinutes));
    }

    private Instant minutes(int fromNow) {
        return now.plusSeconds(60L * fromNow);
    }

    private JsonObject get(int student, String path) {
        return answer(200, node.send(node.by(student, path)));
    }

    private JsonObject reserve(int student, String slot) {
        return answer(201, node.send(post(node.by(student, "/reservations"), slot)));
    }

    private JsonObject delete(int student, String path) {
        return answer(200, node.send(node.by(student, path).DELETE()));
    }

    private static JsonObject answer(int status, HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/json");
        return json(response);
    }

    private static List<Integer> ids(JsonObject list, String of) {
        return list.getAsJsonArray(of).asList().stream()
                .map(each -> each.getAsJsonObject().get("id").getAsInt())
                .toList();
    }

    @Test
    void registrationAndLoginReturnAToken() {
        String account = "{\"student_id\":\"S9\",\"password\":\"password123\",\"name\":\"Zoë\"}";
        JsonObject registered = answer(201, node.send(post(node.request("/auth/register"), account)));
        JsonObject loggedIn = answer(200, node.send(post(node.request("/auth/login"), account)));

        assertThat(registered.keySet()).containsExactly("token", "user_id", "student_id", "name");
        assertThat(loggedIn.get("user_id")).isEqualTo(registered.get("user_id"));
        assertThat(loggedIn.get("name").getAsString()).isEqualTo("Zoë");
        HttpResponse<String> mine = node.send(node.request("/reservations/mine")
                .header("Authorization", "Bearer " + loggedIn.get("token").getAsString()));
        assertThat(mine.body()).isEqualTo("{\"reservations\":[],\"count\":0}");
    }

    @Test
    void invalidOrExpiredTokenIsRefused() {
        HttpRequest.Builder request = node.by(ALICE, "/branches");
        node.testNode.clock.advance(Duration.ofHours(25));
        HttpResponse<String> old = node.send(request);
        assertThat(old.statusCode()).isEqualTo(401);
        assertThat(old.body()).isEqualTo("{\"error\":\"Token expired\"}");
        HttpResponse<String> none = node.send(node.request("/branches").header("Authorization", "Bearer x"));
        assertThat(none.statusCode()).isEqualTo(401);
        assertThat(none.body()).isEqualTo("{\"error\":\"Invalid token\"}");
    }

    @Test
    void seatListShowsOnlyFreeSeatsByDefault() {
        String window = "&start_time=" + minutes(10) + "&end_time=" + minutes(60);
        reserve(ALICE, slot(26, 10, 60));

        assertThat(ids(get(BOB, "/seats?area=Research%20Zone" + window), "seats"))
                .containsExactly(27, 28, 29, 30);
        JsonObject all = get(BOB, "/seats?area=Research%20Zone&available_only=false" + window);
        assertThat(all.get("count").getAsInt()).isEqualTo(5);
        assertThat(all.getAsJsonArray("seats").get(0).toString())
                .isEqualTo("{\"id\":26,\"branch\":\"Science Library\",\"area\":\"Research Zone\",\"has_power\":true,"
                        + "\"has_monitor\":true,\"status\":\"AVAILABLE\",\"is_available\":false}");
        // Any value other than "true" means false, and unknown parameters are ignored.
        assertThat(ids(get(BOB, "/seats?has_monitor=yes&branch=Science%20Library&colour=red"), "seats"))
                .isEqualTo(ids(get(BOB, "/seats?has_monitor=false&branch=Science%20Library"), "seats"))
                .isNotEmpty();
    }

    @Test
    void seatShowsReservedTimesButNotUsers() {
        for (int i = 0; i < 6; i++) {
            reserve(ALICE, slot(3, 10 + 10 * i, 20 + 10 * i));
        }
        JsonObject seat = get(BOB, "/seats/3");
        assertThat(seat.get("area").getAsString()).isEqualTo("Silent Study Zone");
        assertThat(seat.getAsJsonArray("upcoming_reservations")).hasSize(5);
        String first = "{\"start_time\":\"%s\",\"end_time\":\"%s\",\"status\":\"CONFIRMED\"}"
                .formatted(minutes(10), minutes(20));
        assertThat(seat.getAsJsonArray("upcoming_reservations").get(0)).hasToString(first);

        String path = "/seats/3/availability?start_time=%s&end_time=%s";
        JsonObject taken = get(BOB, path.formatted(minutes(0), minutes(15)));
        assertThat(taken.keySet()).containsExactly("seat_id", "available", "start_time", "end_time", "conflicts");
        assertThat(taken.get("available").getAsBoolean()).isFalse();
        assertThat(taken.getAsJsonArray("conflicts")).hasToString("[" + first + "]");
        JsonObject free = get(BOB, path.formatted(minutes(0), minutes(10)));
        assertThat(free.get("available").getAsBoolean()).isTrue();
        assertThat(free.getAsJsonArray("conflicts")).isEmpty();
    }

    @Test
    void branchListIncludesSeatCounts() {
        assertThat(get(ALICE, "/branches").getAsJsonArray("branches").get(0))
                .hasToString("{\"branch\":\"Engineering Library\",\"total_seats\":13,\"power_seats\":12,"
                        + "\"monitor_seats\":8}");
    }

    @Test
    void reservationCanBeCreatedUsedAndCancelled() {
        JsonObject made = reserve(ALICE, slot(3, 0, 60).replace("{", "{\"user_id\":" + BOB + ","));
        assertThat(made.keySet())
                .containsExactly(
                        "id", "user_id", "seat_id", "start_time", "end_time", "status", "created_at", "checked_in_at");
        assertThat(made.get("user_id").getAsInt()).isEqualTo(ALICE);
        assertThat(made.get("start_time").getAsString()).isEqualTo(now.toString());
        assertThat(made.get("checked_in_at").isJsonNull()).isTrue();

        String path = "/reservations/" + made.get("id").getAsInt();
        JsonObject checkedIn = answer(200, node.send(post(node.by(ALICE, path + "/checkin"), "")));
        assertThat(checkedIn.get("status").getAsString()).isEqualTo("CHECKED_IN");
        assertThat(Instant.parse(checkedIn.get("checked_in_at").getAsString())).isAfterOrEqualTo(now);
        assertThat(get(ALICE, path).get("user_name").getAsString()).isEqualTo("Alice Johnson");
        assertThat(delete(ALICE, path).get("status").getAsString()).isEqualTo("CANCELLED");
        assertThat(get(ALICE, "/reservations/mine?status=CANCELLED")
                        .get("count")
                        .getAsInt())
                .isEqualTo(1);
        assertThat(get(ALICE, "/reservations/mine?status=CONFIRMED")
                        .get("count")
                        .getAsInt())
                .isZero();
    }

    @Test
    void staffCanPageThroughAllReservations() {
        reserve(ALICE, slot(1, 10, 60));
        int cancelled = reserve(BOB, slot(2, 10, 60)).get("id").getAsInt();
        reserve(ALICE, slot(3, 10, 60));
        delete(BOB, "/reservations/" + cancelled);

        JsonObject all = answer(200, node.send(node.byStaff("/reservations")));
        assertThat(ids(all, "reservations")).containsExactly(cancelled + 1, cancelled, cancelled - 1);
        assertThat(all.get("limit").getAsInt()).isEqualTo(100);
        JsonObject second = answer(200, node.send(node.byStaff("/reservations?limit=1&offset=1")));
        assertThat(ids(second, "reservations")).containsExactly(cancelled);
        assertThat(second.toString()).endsWith("\"count\":1,\"limit\":1,\"offset\":1}");
        JsonObject some = answer(200, node.send(node.byStaff("/reservations?status=CONFIRMED&limit=1")));
        assertThat(ids(some, "reservations")).containsExactly(cancelled + 1);
    }

    @Test
    void userCanJoinViewAndLeaveTheWaitlist() {
        JsonObject entry = answer(201, node.send(post(node.by(ALICE, "/waitlist"), "{\"branch\":\"Main Library\"}")));
        assertThat(entry.keySet()).containsExactly("id", "user_id", "seat_id", "branch", "desired_time", "created_at");
        assertThat(entry.get("seat_id").isJsonNull()).isTrue();
        assertThat(entry.get("desired_time").isJsonNull()).isTrue();

        assertThat(get(ALICE, "/waitlist/mine")).hasToString("{\"waitlist\":[" + entry + "],\"count\":1}");
        int id = entry.get("id").getAsInt();
        assertThat(delete(ALICE, "/waitlist/" + id))
                .hasToString("{\"message\":\"Removed from waitlist\",\"id\":" + id + "}");
    }

    @Test
    void repeatedRequestRunsOnlyOnce() {
        HttpRequest.Builder request = node.by(ALICE, "/reservations").header("Idempotency-Key", "k");
        HttpResponse<String> first = node.send(post(request, slot(3, 10, 60)));
        HttpResponse<String> again = node.send(request);
        assertThat(again.statusCode()).isEqualTo(201);
        assertThat(again.body()).isEqualTo(first.body());
    }
}
