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

/** Tests what a reservation records when staff make it, and who sees that. */
class ReservationPurposeTest {

    private static final String PURPOSE = "Statistics 101";
    private static final String RESERVE = "POST /v1/reservations";
    private static final String FOR_HOST = "'user':'student:host','reason':'" + PURPOSE + "'";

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
        room = addRoom();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void everyWayToReserveRecordsTheStaffAndTheirReason() {
        reserveForHost();
        staff.ok(
                RESERVE + ":batchCreate",
                "{%s,'reservations':[{'seat_id':%d,%s}],'weeks':2}".formatted(FOR_HOST, room, hour(2)));
        staff.ok(RESERVE + ":any", "{%s,'preferences':[{'seat_id':%d}],%s}".formatted(FOR_HOST, room, hour(4)));

        assertThat(host.get("/v1/users/me/reservations").getAsJsonArray("reservations"))
                .hasSize(4)
                .allSatisfy(each -> assertThat(recorded(each)).containsExactly(PURPOSE, "true"));
    }

    @Test
    void ownReservationHasNeitherAlsoAfterStaffMoveIt() {
        JsonObject own = host.ok(RESERVE, "{'seat_id':%d,%s,'reason':'Mine'}".formatted(room, hour(0)));

        JsonObject moved =
                staff.ok("POST " + path(own) + ":move", "{'seat_id':%d,'reason':'Carpet'}".formatted(addRoom()));

        assertThat(List.of(own, moved))
                .allSatisfy(each -> assertThat(recorded(each)).containsExactly("", "false"));
    }

    @Test
    void movesAndUndoKeepBothAndTheTimeOfReserving() {
        JsonObject first = reserveForHost();

        JsonObject stay =
                staff.ok("POST " + path(first) + ":move", "{'seat_id':%d,'reason':'Carpet'}".formatted(addRoom()));
        stay = host.ok("POST " + path(stay) + ":move", "{'seat_id':%d,%s}".formatted(room, hour(3)));
        host.ok("POST " + path(stay) + ":cancel", "{}");
        stay = host.ok("POST " + path(stay) + ":undo", "{}");

        assertThat(recorded(stay)).containsExactly(PURPOSE, "true");
        assertThat(stay.get("first_create_time")).isEqualTo(first.get("create_time"));
    }

    @Test
    void onlyTheHolderAndStaffSeeThePurposeUntilErasure() {
        JsonCalls guest = JsonCalls.student(node, "guest");
        String meeting = path(reserveForHost());
        host.ok("POST " + meeting + ":setParty", "{'guests':['guest']}");

        assertThat(guest.ok("POST " + meeting + ":answer", "{'accept':true}").toString())
                .doesNotContain(PURPOSE);
        for (String part : List.of("notices", "invitations", "personalData")) {
            assertThat(guest.get("/v1/users/me/" + part).toString()).doesNotContain(PURPOSE);
        }
        assertThat(host.get("/v1/users/me/personalData").getAsJsonArray("reservations"))
                .singleElement()
                .satisfies(each -> assertThat(recorded(each)).containsExactly(PURPOSE, "true"));
        host.ok("POST " + meeting + ":cancel", "{}");
        assertThat(recorded(staff.get(meeting))).containsExactly(PURPOSE, "true");

        staff.ok("POST /v1/users/student:host:erase", "{}");

        assertThat(recorded(staff.get(meeting))).containsExactly("", "true");
    }

    private JsonObject reserveForHost() {
        return staff.ok(RESERVE, "{%s,'seat_id':%d,%s}".formatted(FOR_HOST, room, hour(0)));
    }

    private int addRoom() {
        return staff.ok("POST /v1/branches/Main Library/seats", "{'area':'Rooms','people':4}")
                .get("id")
                .getAsInt();
    }

    private String hour(int offset) {
        Instant from = start.plus(offset, ChronoUnit.HOURS);
        return "'start_time':'%s','end_time':'%s'".formatted(from, from.plusSeconds(3_600));
    }

    private static String path(JsonObject reservation) {
        return "/v1/reservations/" + reservation.get("id");
    }

    private static List<String> recorded(JsonElement reservation) {
        JsonObject fields = reservation.getAsJsonObject();
        return List.of(
                fields.get("purpose").getAsString(),
                fields.get("reserved_by_staff").getAsString());
    }
}
