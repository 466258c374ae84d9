package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.service.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the staff's list of reservations and its totals over HTTP. */
class BranchReservationsTest {

    private static final String MAIN = "/v1/branches/Main Library";
    private static final String LIST = MAIN + "/reservations?over=true&order_by_start=true";

    private WebNode node;
    private JsonCalls staff;
    private Instant start;
    private int desk;
    private int room;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = new WebNode(TestNode.withSampleData(folder));
        staff = JsonCalls.staff(node);
        Stream.of("ada", "ben", "cy").forEach(id -> JsonCalls.student(node, id));
        start = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(2, ChronoUnit.HOURS);
        desk = addSeat("Main Library", "Desks");
        room = addSeat("Main Library", "Rooms");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void pagesFollowTheStartThroughPastAndFutureReservations() {
        int last = reserve("ada", desk, 48);
        int cancelled = cancel(reserve("ben", desk, 24));
        int sameStart = reserve("ada", room, 24);
        int first = cancel(reserve("cy", desk, 0));
        int second = reserve("cy", desk, 1);

        assertThat(pages(LIST + "&page_size=2", "reservations", "id"))
                .containsExactly(List.of(first, second), List.of(cancelled, sameStart), List.of(last));
        assertThat(staff.get(LIST + "&page_size=2").get("total_size").getAsInt())
                .isEqualTo(5);
    }

    @Test
    void eachFilterAppliesToPastAndFutureReservations() {
        int gone = cancel(reserve("ada", desk, 0));
        int kept = reserve("ada", room, 24);
        List<Integer> series = numbers(
                staff.ok(
                        "POST /v1/reservations:batchCreate",
                        "{'user':'student:ben','weeks':2,'reservations':[{'seat_id':%d,%s}]}".formatted(room, hour(2))),
                "reservations",
                "id");
        cancel(series.getFirst());

        assertThat(list("&user=student:ada")).containsExactly(gone, kept);
        assertThat(list("&area=rooms")).containsExactly(series.getFirst(), kept, series.getLast());
        assertThat(list("&statuses=CANCELLED")).containsExactly(gone, series.getFirst());
        assertThat(list("&series_id=" + series.getFirst())).isEqualTo(series);
        assertThat(list("&end_time=" + at(2))).containsExactly(gone);
        assertThat(list("&start_time=" + at(3))).containsExactly(kept, series.getLast());
        assertThat(list("&user=student:ben&statuses=CONFIRMED&area=Rooms")).containsExactly(series.getLast());
    }

    @Test
    void listFollowsWhatEndsAfterItWasFirstRead() {
        int missed = reserve("ada", desk, 0);
        int replaced = reserve("ben", desk, 24);
        assertThat(list("&statuses=NO_SHOW")).isEmpty();

        int moved = staff.ok("POST /v1/reservations/" + replaced + ":move", "{'seat_id':%d}".formatted(room))
                .get("id")
                .getAsInt();
        node.testNode.clock.advance(Duration.ofHours(4));
        staff.send("POST /v1/reservations/" + missed + ":checkIn", "{}");

        assertThat(list("&statuses=NO_SHOW")).containsExactly(missed);
        assertThat(list("")).containsExactly(missed, replaced, moved);
        assertThat(list("&omit_continued=true")).containsExactly(missed, moved);
    }

    @Test
    void totalsBeginWithTheUserWhoReservesTheMost() {
        reserve("ada", desk, 0);
        reserve("ben", desk, 1);
        reserve("ben", desk, 2);
        cancel(reserve("ben", desk, 3));
        reserve("cy", room, 0);
        reserve("cy", room, 24);
        String totals = MAIN + "/reservationTotals?over=true";

        assertThat(staff.get(totals).getAsJsonArray("totals"))
                .extracting(each -> Stream.of("student_id", "reservation_count", "cancelled_count", "minutes")
                        .map(field -> each.getAsJsonObject().get(field).getAsString())
                        .collect(Collectors.joining(" ")))
                .containsExactly("ben 3 1 120", "cy 2 0 120", "ada 1 0 60");
        assertThat(pages(totals + "&page_size=2&end_time=" + at(5), "totals", "reservation_count"))
                .containsExactly(List.of(3, 1), List.of(1));
    }

    @Test
    void staffSeeOnlyTheirLibraries() {
        int here = reserve("ada", desk, 0);
        int annex = addSeat("Annex", "Hall");
        int there = reserve("ada", annex, 1);
        int goneThere = cancel(reserve("ben", annex, 2));
        JsonCalls assistant =
                JsonCalls.account(node, "assistant", "{'staff_of':{'role':'DESK','branches':['Main Library']}}");
        String all = "/v1/branches/-/reservations?over=true";

        assertThat(numbers(staff.get(all), "reservations", "id")).containsExactly(here, there, goneThere);
        assertThat(numbers(assistant.get(all), "reservations", "id")).containsExactly(here);
        assertThat(numbers(assistant.get("/v1/branches/-/reservationTotals?over=true"), "totals", "reservation_count"))
                .containsExactly(1);
        for (String list : List.of("reservations", "reservationTotals")) {
            assertThat(assistant.outcome("GET /v1/branches/Annex/" + list, "")).isEqualTo("NOT_ALLOWED");
            assertThat(JsonCalls.student(node, list).outcome("GET /v1/branches/-/" + list, ""))
                    .isEqualTo("NOT_ALLOWED");
        }
    }

    @Test
    void badFiltersAreRefused() {
        assertThat(staff.outcome("GET " + LIST + "&area=Attic", "")).isEqualTo("AREA_UNKNOWN");
        assertThat(staff.outcome("GET " + LIST + "&user=student:nobody", "")).isEqualTo("ACCOUNT_UNKNOWN");
        assertThat(staff.outcome("GET " + LIST + "&start_time=" + at(1) + "&end_time=" + at(0), ""))
                .isEqualTo("END_NOT_AFTER_START");
        assertThat(staff.send("GET " + LIST + "&page_token=eHl6", "").body()).contains("page_token is not");
        assertThat(staff.send("GET /v1/branches/-/reservations?area=Desks", "").body())
                .contains("area needs a branch");
    }

    private int addSeat(String branch, String area) {
        return staff.ok("POST /v1/branches/" + branch + "/seats", "{'area':'%s'}".formatted(area))
                .get("id")
                .getAsInt();
    }

    private int reserve(String user, int seat, int hour) {
        return staff.ok(
                        "POST /v1/reservations",
                        "{'user':'student:%s','seat_id':%d,%s}".formatted(user, seat, hour(hour)))
                .get("id")
                .getAsInt();
    }

    private int cancel(int id) {
        staff.ok("POST /v1/reservations/" + id + ":cancel", "{}");
        return id;
    }

    private Instant at(int hour) {
        return start.plus(hour, ChronoUnit.HOURS);
    }

    private String hour(int hour) {
        return "'start_time':'%s','end_time':'%s'".formatted(at(hour), at(hour + 1));
    }

    private List<Integer> list(String filter) {
        return numbers(staff.get(LIST + filter), "reservations", "id");
    }

    private List<List<Integer>> pages(String path, String list, String field) {
        var pages = new ArrayList<List<Integer>>();
        String token = "";
        do {
            JsonObject page = staff.get(path + "&page_token=" + token);
            pages.add(numbers(page, list, field));
            token = page.get("next_page_token").getAsString();
        } while (!token.isEmpty());
        return pages;
    }

    private static List<Integer> numbers(JsonObject response, String list, String field) {
        return response.getAsJsonArray(list).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(each -> each.get(field).getAsInt())
                .toList();
    }
}
