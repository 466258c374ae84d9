package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the lists that branch staff use at the desk. */
class DeskOverHttpTest extends SingleNodeTestBase {

    private Instant now;

    @BeforeEach
    void prepare() throws Exception {
        now = node.testNode.clock.now().truncatedTo(ChronoUnit.SECONDS);
    }

    private Instant minutes(int fromNow) {
        return now.plusSeconds(60L * fromNow);
    }

    private int reserve(int student, int seat, int fromMinutes, int untilMinutes) {
        String slot = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(seat, minutes(fromMinutes), minutes(untilMinutes));
        return json(node.send(post(node.by(student, "/v1/reservations"), slot)))
                .get("id")
                .getAsInt();
    }

    @Test
    void stoppingNodeRespondsWithNotReady() {
        node.beginShutdown();

        HttpResponse<String> answer = node.send(node.by(ALICE, "/v1/reservations"));

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains("NOT_READY", "The node is stopping");
    }

    @Test
    void staffListABranchsReservationsAndWaitlist() {
        int first = reserve(ALICE, 3, 10, 60);
        int second = reserve(BOB, 3, 60, 120);
        int tomorrow = reserve(BOB, 3, 1_500, 1_560);
        int elsewhere = reserve(ALICE, 50, 60, 90);
        node.send(post(node.by(ALICE, "/v1/reservations/" + first + ":cancel"), ""));
        String day = "/v1/branches/main%20library/reservations?start_time=" + now + "&end_time=" + minutes(240);

        assertThat(reservations(day)).containsExactly(second);
        assertThat(reservations(day + "&over=true"))
                .containsExactly(first, second)
                .doesNotContain(tomorrow, elsewhere);
        assertThat(reservations(day + "&over=true&seat_id=3")).containsExactly(first, second);
        assertThat(reservations(day + "&over=true&seat_id=4")).isEmpty();
        assertThat(reservations(day + "&seat_id=50"))
                .as("another branch's seat")
                .isEmpty();
        String next = json(node.send(node.byStaff(day + "&over=true&page_size=1")))
                .get("next_page_token")
                .getAsString();
        assertThat(reservations(day + "&over=true&page_size=1&page_token=" + next))
                .containsExactly(second);
        assertThat(node.send(node.by(ALICE, day)).statusCode()).isEqualTo(403);
        assertThat(node.send(node.byStaff(day.replace("main", "no"))).statusCode())
                .isEqualTo(404);

        assertThat(node.send(post(node.by(BOB, "/v1/waitlist"), "{\"seat_id\":3}"))
                        .statusCode())
                .isEqualTo(200);
        String waiting = "/v1/branches/Main%20Library/waitlist";
        assertThat(node.send(node.byStaff(waiting)).body())
                .contains("Bob Smith")
                .contains("\"place\":1");
        assertThat(node.send(node.by(BOB, waiting)).statusCode()).isEqualTo(403);
    }

    @Test
    void longListsArePaginated() {
        List<Integer> reserved =
                List.of(reserve(ALICE, 3, 10, 60), reserve(BOB, 3, 60, 90), reserve(ALICE, 3, 120, 180));
        List<Integer> waiting = List.of(joinWaitlist(ALICE, 3), joinWaitlist(BOB, 3), joinWaitlist(BOB, 2));

        assertThat(pages("/v1/seats/3/reservations", "reservations"))
                .containsExactly(reserved.subList(0, 2), reserved.subList(2, 3));
        assertThat(pages("/v1/branches/Main%20Library/waitlist", "entries"))
                .containsExactly(waiting.subList(0, 2), waiting.subList(2, 3));
        assertThat(node.send(node.byStaff("/v1/seats/3/reservations?page_token=x"))
                        .body())
                .contains("page_token is not the next_page_token of another page");
    }

    private int joinWaitlist(int student, int seat) {
        return json(node.send(post(node.by(student, "/v1/waitlist"), "{\"seat_id\":" + seat + "}")))
                .get("id")
                .getAsInt();
    }

    /** Reads a list with a page size of two, and returns the ids on each page. */
    private List<List<Integer>> pages(String path, String list) {
        var found = new ArrayList<List<Integer>>();
        String token = "";
        do {
            JsonObject page = json(node.send(node.byStaff(path + "?page_size=2&page_token=" + token)));
            found.add(page.getAsJsonArray(list).asList().stream()
                    .map(each -> each.getAsJsonObject().get("id").getAsInt())
                    .toList());
            token = page.get("next_page_token").getAsString();
        } while (!token.isEmpty());
        return found;
    }

    private List<Integer> reservations(String path) {
        return json(node.send(node.byStaff(path))).getAsJsonArray("reservations").asList().stream()
                .map(each -> each.getAsJsonObject().get("id").getAsInt())
                .toList();
    }
}
