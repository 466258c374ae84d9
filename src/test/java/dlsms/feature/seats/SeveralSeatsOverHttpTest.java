package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests changing several seats with one request. */
class SeveralSeatsOverHttpTest extends SingleNodeTestBase {

    private JsonCalls staff;
    private int first;
    private int second;
    private int spare;

    @BeforeEach
    void addSeats() {
        staff = JsonCalls.staff(node);
        first = addSeat("A1");
        second = addSeat("A2");
        spare = addSeat("A3");
    }

    @Test
    void nobodyMovesToASeatThatIsClosedTooAndThePreviewSaysWhatHappens() {
        reserve("ada", first, 2);
        reserve("bob", second, 4);
        reserve("cem", first, 6);
        reserve("dana", second, 6);

        JsonObject preview = staff.ok("POST /v1/seats/" + first + ":preview", closingWith(second));
        staff.ok("PATCH /v1/seats/" + first, closingWith(second));

        assertThat(preview.getAsJsonArray("reservations").asList())
                .extracting(each -> each.getAsJsonObject().get("new_seat").getAsString())
                .containsExactly("A3", "A3", "A3", "");
        assertThat(seat(spare).getAsJsonArray("taken")).hasSize(3);
        assertThat(stateOf(second)).isEqualTo("CLOSED");
        assertThat(reservationsOf("ada")).as("the old one and the new one").isEqualTo(2);
        assertThat(reservationsOf("dana")).as("the cancelled one").isEqualTo(1);
    }

    @Test
    void noSeatChangesIfOneIsRefused() {
        reserve("ada", second, 2);
        reserve("bob", spare, 2);
        String call = "PATCH /v1/seats/" + first;

        assertThat(staff.outcome(call, closingWith(9_999))).isEqualTo("SEAT_UNKNOWN");
        assertThat(staff.outcome(call, "{'closed':true,'further_seat_ids':[%d]}".formatted(second)))
                .isEqualTo("SEAT_HAS_RESERVATIONS");

        assertThat(stateOf(first)).isEqualTo("FREE");
    }

    @Test
    void repeatedSeatIsChangedOnce() {
        reserve("ada", second, 2);

        staff.ok("PATCH /v1/seats/" + first, closingWith(second).replace("]", ",%d,%d]".formatted(second, first)));

        assertThat(seat(spare).getAsJsonArray("taken")).hasSize(1);
    }

    @Test
    void staffOfOneBranchCannotIncludeASeatOfAnother() {
        JsonCalls local = JsonCalls.account(node, "lena", "{'staff_of':{'role':'MANAGER','branches':['Lane']}}");

        assertThat(local.send("PATCH /v1/seats/" + first, closingWith(1)).statusCode())
                .isEqualTo(403);
        assertThat(local.send("POST /v1/seats/" + first + ":preview", closingWith(1))
                        .statusCode())
                .isEqualTo(403);
        local.ok("PATCH /v1/seats/" + first, closingWith(second));
    }

    private static String closingWith(int furtherSeat) {
        return "{'closed':true,'move_reservations':true,'further_seat_ids':[%d]}".formatted(furtherSeat);
    }

    private int addSeat(String label) {
        return staff.ok("POST /v1/branches/Lane/seats", "{'area':'A','label':'%s'}".formatted(label))
                .get("id")
                .getAsInt();
    }

    private void reserve(String student, int seat, int hoursAhead) {
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(hoursAhead));
        String body = "{'seat_id':%d,'start_time':'%s','end_time':'%s'}";
        JsonCalls.student(node, student)
                .ok("POST /v1/reservations", body.formatted(seat, start, start.plusSeconds(3_600)));
    }

    private JsonObject seat(int id) {
        return staff.get("/v1/seats/" + id);
    }

    private String stateOf(int id) {
        return seat(id).get("state").getAsString();
    }

    private int reservationsOf(String student) {
        return staff.get("/v1/users/student:" + student + "/reservations")
                .getAsJsonArray("reservations")
                .size();
    }
}
