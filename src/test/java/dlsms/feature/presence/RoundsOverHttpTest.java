package dlsms.feature.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who may finish a round, its input, and that a repeated request counts once. */
class RoundsOverHttpTest {

    private static final String ROUNDS = "POST /v1/branches/Annex/rounds";
    private static final String TO_CLEAR = "/v1/branches/Annex/seatsToClear";

    private static WebNode node;
    private static JsonCalls staff;
    private static JsonCalls desk;
    private static int seat;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        node = WebNode.withSampleData(folder);
        staff = JsonCalls.staff(node);
        seat = staff.ok("POST /v1/branches/Annex/seats", "{'area':'Hall'}")
                .get("id")
                .getAsInt();
        staff.ok("POST /v1/branches/Annex/seats", "{'area':'Hall'}");
        desk = JsonCalls.account(node, "desk", "{'staff_of':{'role':'DESK','branches':['Annex']}}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void onlyDeskStaffOfTheBranchMakeRoundsAndClearSeats() {
        JsonCalls elsewhere =
                JsonCalls.account(node, "other", "{'staff_of':{'role':'MANAGER','branches':['Main Library']}}");
        for (JsonCalls caller : new JsonCalls[] {elsewhere, JsonCalls.student(node, "student")}) {
            assertThat(caller.send(ROUNDS, round("'seat_count':2")).statusCode())
                    .isEqualTo(403);
            assertThat(caller.send("POST /v1/seats/" + seat + ":clear", "{}").statusCode())
                    .isEqualTo(403);
            assertThat(node.send(caller.request(TO_CLEAR)).statusCode()).isEqualTo(403);
        }
        desk.ok("POST /v1/seats/" + seat + ":clear", "{}");
        assertThat(desk.get(TO_CLEAR).getAsJsonArray("seats")).isEmpty();
    }

    @Test
    void impossibleRoundsAreRefused() {
        String empty = "{'reservation_id':7,'seen_time':'%s'}".formatted(now());
        assertRefused(round("'seat_count':3"), "seat_count");
        assertRefused(round("'seat_count':2,'checked_in_count':3"), "checked_in_count");
        assertRefused(round("'seat_count':2,'empty_seats':[%s]".formatted(empty)), "checked_in_count");
        assertRefused(round("'seat_count':2,'checked_in_count':2,'unreserved_count':1"), "unreserved_count");
        assertRefused(
                round("'seat_count':2,'checked_in_count':2,'empty_seats':[%s,%s]".formatted(empty, empty)), "twice");
        assertRefused("{'area':'Hall','seat_count':2}", "start_time");
        assertRefused("{'area':'Hall','seat_count':2,'start_time':'2001-01-01T00:00:00Z'}", "start_time");
        assertRefused("{'area':'Attic','seat_count':2,'start_time':'%s'}".formatted(now()), "AREA_UNKNOWN");
    }

    @Test
    void repeatedRequestGetsTheFirstAnswer() {
        JsonObject reservation = staff.ok(
                "POST /v1/reservations",
                "{'user':'1','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                        .formatted(seat, now(), now().plus(Duration.ofHours(2))));
        int id = reservation.get("id").getAsInt();
        staff.ok("POST /v1/reservations/" + id + ":checkIn", "{}");
        String body = round("'seat_count':2,'checked_in_count':1,'empty_seats':[{'reservation_id':%d,'seen_time':'%s'}]"
                        .formatted(id, now()))
                .replace('\'', '"');

        HttpResponse<String> first = sendWithKey(body);
        staff.ok("POST /v1/reservations/" + id + ":checkIn", "{}");
        HttpResponse<String> second = sendWithKey(body);

        assertThat(WebNode.json(first).getAsJsonArray("reported_seats")).hasSize(1);
        assertThat(second.headers().firstValue("Idempotency-Replayed")).contains("true");
        assertThat(staff.get("/v1/reservations/" + id).get("away").getAsBoolean())
                .isFalse();
    }

    @Test
    void confirmedGuestsAreAskedToReturnToo() {
        JsonCalls guest = JsonCalls.student(node, "guest");
        int room = staff.ok("POST /v1/branches/Annex/seats", "{'area':'Rooms'}")
                .get("id")
                .getAsInt();
        staff.ok("PATCH /v1/seats/" + room, "{'group_room':true,'people':4}");
        String meeting = "{'user':'2','seat_id':%d,'start_time':'%s','end_time':'%s','guests':[%s]}"
                .formatted(
                        room,
                        now(),
                        now().plus(Duration.ofHours(2)),
                        guest.get("/v1/users/me").get("student_id"));
        int id = staff.ok("POST /v1/reservations", meeting).get("id").getAsInt();
        guest.ok("POST /v1/reservations/" + id + ":answer", "{'accept':true}");
        guest.ok("POST /v1/reservations/" + id + ":checkIn", "{}");

        desk.ok(
                ROUNDS,
                "{'area':'Rooms','start_time':'%s','seat_count':1,'checked_in_count':1,".formatted(now())
                        + "'empty_seats':[{'reservation_id':%d,'seen_time':'%s'}]}".formatted(id, now()));

        assertThat(guest.get("/v1/users/me/notices").toString()).contains("REPORTED_EMPTY");
        guest.ok("POST /v1/reservations/" + id + ":checkIn", "{}");
        assertThat(staff.get("/v1/reservations/" + id).get("away").getAsBoolean())
                .isFalse();
    }

    @Test
    void seatThatIsReportedAsBrokenDoesNotCountAsFree() {
        int only = staff.ok("POST /v1/branches/Attic/seats", "{'area':'Loft'}")
                .get("id")
                .getAsInt();
        JsonCalls student = JsonCalls.student(node, "reporter");
        String stay = "/v1/reservations/"
                + student.ok(
                                "POST /v1/seats/" + only + ":sitDown",
                                "{'end_time':'%s'}".formatted(now().plusSeconds(3_600)))
                        .get("id");
        student.ok("POST " + stay + ":reportProblem", "{'kind':'BROKEN'}");
        student.ok("POST " + stay + ":end", "{}");

        await().untilAsserted(() -> assertThat(staff.get("/v1/free").getAsJsonArray("branches"))
                .filteredOn(branch ->
                        branch.getAsJsonObject().get("id").getAsString().equals("Attic"))
                .extracting(branch -> branch.getAsJsonObject().get("free").getAsInt())
                .containsExactly(0));
    }

    private static HttpResponse<String> sendWithKey(String body) {
        return node.send(
                WebNode.post(desk.request("/v1/branches/Annex/rounds").header("Idempotency-Key", "round-1"), body));
    }

    private static void assertRefused(String body, String mentioned) {
        HttpResponse<String> response = desk.send(ROUNDS, body);
        assertThat(response.statusCode()).as(body).isBetween(400, 404);
        assertThat(response.body()).contains(mentioned);
    }

    private static String round(String fields) {
        return "{'area':'Hall','start_time':'%s',%s}".formatted(now(), fields);
    }

    private static Instant now() {
        return node.testNode.clock.now();
    }
}
