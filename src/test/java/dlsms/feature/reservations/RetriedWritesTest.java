package dlsms.feature.reservations;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpResponse;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests retries of writes whose input means something else, or nothing, after the first attempt. */
class RetriedWritesTest extends SingleNodeTestBase {

    private JsonCalls staff;
    private JsonCalls host;
    private int room;
    private String times;

    @BeforeEach
    void addRoom() {
        staff = JsonCalls.staff(node);
        host = JsonCalls.student(node, "host");
        JsonCalls.student(node, "ada");
        JsonCalls.student(node, "ben");
        room = staff.ok("POST /v1/branches/Lane/seats", "{'area':'A','features':['group_room'],'people':6}")
                .get("id")
                .getAsInt();
        Instant start = node.testNode.clock.now().plusSeconds(86_400);
        times = "'start_time':'%s','end_time':'%s'".formatted(start, start.plusSeconds(3_600));
    }

    private HttpResponse<String> send(JsonCalls caller, String path, String body) {
        return node.send(post(caller.request(path).header("Idempotency-Key", "once"), body.replace('\'', '"')));
    }

    private JsonObject first(JsonCalls caller, String path, String body) {
        HttpResponse<String> response = send(caller, path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.headers().firstValue("Idempotency-Replayed")).isEmpty();
        return json(response);
    }

    private JsonObject retry(JsonCalls caller, String path, String body) {
        HttpResponse<String> response = send(caller, path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.headers().firstValue("Idempotency-Replayed")).contains("true");
        return json(response);
    }

    private void rename(String id, String other) {
        staff.ok("PATCH /v1/users/student:" + id, "{'student_id':'%s'}".formatted(other));
    }

    private String setPartyPath() {
        String body = "{'seat_id':%d,%s,'guests':['ada','ben']}".formatted(room, times);
        return "/v1/reservations/%s:setParty"
                .formatted(host.ok("POST /v1/reservations", body).get("id"));
    }

    @Test
    void setPartyIsReplayedAfterItHasRenumberedAPlaceholder() {
        String path = setPartyPath();
        rename("ben", "ben2");
        JsonObject changed = first(host, path, "{'guests':['#2']}");
        assertThat(retry(host, path, "{'guests':['#2']}").get("party")).isEqualTo(changed.get("party"));
        assertThat(send(host, path, "{'guests':['#3']}").body()).contains("GUEST_UNKNOWN");
        assertThat(send(host, path, "{'guests':['ada']}").body()).contains("REQUEST_ID_REUSED");
    }

    @Test
    void setPartyIsReplayedIfAPlaceholderNowMeansAnotherGuest() {
        String path = setPartyPath();
        rename("ada", "ada2");
        rename("ben", "ben2");
        JsonObject changed = first(host, path, "{'guests':['#2','#1']}");
        assertThat(retry(host, path, "{'guests':['#2','#1']}").get("party")).isEqualTo(changed.get("party"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":any", ":batchCreate"})
    void reservationIsReplayedAfterAGuestWasRenamed(String method) {
        String wanted = switch (method) {
            case ":any" -> "'preferences':[{'seat_id':%d}],%s";
            case ":batchCreate" -> "'reservations':[{'seat_id':%d,%s}]";
            default -> "'seat_id':%d,%s";
        };
        String body = "{'guests':['ada']," + wanted.formatted(room, times) + "}";
        first(host, "/v1/reservations" + method, body);
        rename("ada", "ada2");
        retry(host, "/v1/reservations" + method, body);
        assertThat(host.get("/v1/users/me/reservations").getAsJsonArray("reservations"))
                .hasSize(1);
    }

    @Test
    void reservationByStaffIsReplayedAfterItsUserWasRenamed() {
        String body = "{'user':'student:ada','seat_id':%d,%s}".formatted(room, times);
        JsonObject made = first(staff, "/v1/reservations", body);
        rename("ada", "ada2");
        assertThat(retry(staff, "/v1/reservations", body).get("id")).isEqualTo(made.get("id"));
    }
}
