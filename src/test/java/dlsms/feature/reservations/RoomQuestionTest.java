package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rule room_question, and who sees the answers. */
class RoomQuestionTest {

    private static final String ANSWER = "Thesis rehearsal";
    private static final String RESERVE = "POST /v1/reservations";
    private static final String SET_RULES = "POST /v1/bookingRules:set";

    private WebNode node;
    private JsonCalls staff;
    private JsonCalls host;
    private Instant start;
    private int room;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = new WebNode(TestNode.withSampleData(folder));
        staff = JsonCalls.staff(node);
        host = JsonCalls.student(node, "host");
        start = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
        room = addRoom("Rooms");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private int addRoom(String area) {
        return staff.ok("POST /v1/branches/Main Library/seats", "{'area':'%s','people':4}".formatted(area))
                .get("id")
                .getAsInt();
    }

    private void ask() {
        assertThat(staff.ok(SET_RULES, "{'branch':'Main Library','area':'Rooms','room_question':' 用途？ Why; how,who '}")
                        .get("room_question")
                        .getAsString())
                .isEqualTo("用途？ Why; how,who");
    }

    private String hour(int offset) {
        Instant from = start.plus(offset, ChronoUnit.HOURS);
        return "'start_time':'%s','end_time':'%s'".formatted(from, from.plusSeconds(3_600));
    }

    private String request(int seat, String answer) {
        return "{'seat_id':%d,%s,'room_answer':'%s'}".formatted(seat, hour(0), answer);
    }

    private static String path(JsonObject reservation) {
        return "/v1/reservations/" + reservation.get("id");
    }

    private static String answer(JsonElement reservation) {
        return reservation.getAsJsonObject().get("room_answer").getAsString();
    }

    @Test
    void textsAreLimitedAndAnAnswerWithoutAQuestionIsNotStored() {
        ask();

        assertThat(staff.send(SET_RULES, "{'room_question':'%s'}".formatted("x".repeat(101)))
                        .body())
                .contains("room_question must be one line of at most 100 characters");
        assertThat(host.send(RESERVE, request(room, "x".repeat(201))).body())
                .contains("room_answer is longer than 200 characters");
        assertThat(answer(host.ok(RESERVE, request(addRoom("Booths"), ANSWER)))).isEmpty();
    }

    @Test
    void answerSurvivesEveryChangeOfTheStay() {
        ask();
        JsonObject stay = host.ok(RESERVE, request(room, ANSWER));

        host.ok("POST " + path(stay) + ":setParty", "{'people':3}");
        host.ok("PATCH " + path(stay), "{'end_time':'%s'}".formatted(start.plusSeconds(7_200)));
        stay = host.ok("POST " + path(stay) + ":move", "{'seat_id':%d}".formatted(addRoom("Booths")));
        stay = host.ok("POST " + path(stay) + ":move", "{'seat_id':%d,%s}".formatted(room, hour(3)));
        host.ok("POST " + path(stay) + ":cancel", "{}");

        assertThat(answer(host.ok("POST " + path(stay) + ":undo", "{}"))).isEqualTo(ANSWER);
    }

    @Test
    void seriesAndAnyRoomTakeTheAnswer() {
        ask();
        String series = "{'reservations':[{'seat_id':%d,%s}],'weeks':2,'room_answer':'%s'}";
        String any = "{'preferences':[{'seat_id':%d}],%s,'room_answer':'%s'}";

        host.ok(RESERVE + ":batchCreate", series.formatted(room, hour(0), ANSWER));
        host.ok(RESERVE + ":any", any.formatted(room, hour(2), ANSWER));

        assertThat(host.get("/v1/users/me/reservations").getAsJsonArray("reservations"))
                .extracting(RoomQuestionTest::answer)
                .containsExactly(ANSWER, ANSWER, ANSWER);
    }

    @Test
    void offerThatMovesAReservationTakesTheAnswer() {
        ask();
        staff.ok(SET_RULES, "{'seats_at_a_time_max':1,'hold_minutes':10}");
        JsonObject taken = JsonCalls.student(node, "other").ok(RESERVE, request(room, ""));
        JsonObject own = host.ok(RESERVE, request(addRoom("Booths"), ""));
        host.ok(
                "POST /v1/waitlist",
                "{'seat_id':%d,'desired_time':'%s','desired_end_time':'%s'}"
                        .formatted(room, start, start.plusSeconds(3_600)));
        staff.ok("POST " + path(taken) + ":cancel", "{}");

        JsonObject moved = host.get(path(host.ok(RESERVE, request(room, ANSWER))));

        assertThat(moved.get("first_id")).isEqualTo(own.get("id"));
        assertThat(answer(moved)).isEqualTo(ANSWER);
    }

    @Test
    void exportHasTheAnswerUntilErasure() {
        ask();
        String meeting = path(host.ok(RESERVE, request(room, ANSWER)));
        host.ok("POST " + meeting + ":cancel", "{}");
        assertThat(export()).contains("room_answer", ANSWER);

        staff.ok("POST /v1/users/student:host:erase", "{}");

        assertThat(export()).contains("room_answer").doesNotContain(ANSWER);
    }

    private String export() {
        return node.send(staff.request("/v1/reservations:export?format=CSV")).body();
    }

    @Test
    void onlyTheAuthorAndStaffSeeTheAnswerUntilErasure() {
        ask();
        JsonCalls guest = JsonCalls.student(node, "guest");
        String meeting = path(host.ok(RESERVE, request(room, ANSWER)));
        host.ok("POST " + meeting + ":setParty", "{'guests':['guest']}");

        assertThat(answer(guest.ok("POST " + meeting + ":answer", "{'accept':true}")))
                .isEmpty();
        for (String part : List.of("notices", "invitations", "personalData")) {
            assertThat(guest.get("/v1/users/me/" + part).toString()).doesNotContain(ANSWER);
        }
        assertThat(host.get("/v1/users/me/personalData").toString()).containsOnlyOnce(ANSWER);
        host.ok("POST " + meeting + ":cancel", "{}");
        assertThat(answer(staff.get(meeting))).isEqualTo(ANSWER);

        staff.ok("POST /v1/users/student:host:erase", "{}");

        assertThat(answer(staff.get(meeting))).isEmpty();
    }
}
