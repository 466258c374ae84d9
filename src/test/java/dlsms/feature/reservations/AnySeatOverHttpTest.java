package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests any seat that fits and the daily draw on a real node. */
class AnySeatOverHttpTest extends SingleNodeTestBase {

    private static final String ANY = "/v1/reservations:any";
    private static final String ENTRIES = "/v1/drawEntries";
    private static final String DRAWS = "/v1/branches/Main%20Library/draws";

    private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(4);

    private HttpResponse<String> ask(int user, String path, String fields) {
        return node.send(post(node.by(user, path), wish(fields)));
    }

    private String wish(String fields) {
        return "{'start_time':'%sT09:00:00Z','end_time':'%sT13:00:00Z',%s}"
                .formatted(day, day, fields)
                .replace('\'', '"');
    }

    private String read(int user, String path) {
        return json(node.send(node.by(user, path))).toString().replace('"', '\'');
    }

    @Test
    void retryGetsTheSameSeatAndTheNextUserGetsAnother() {
        String preferences = "'preferences':[{'seat_id':3},{'branch':'main library','near_seat_id':3}]";
        IntUnaryOperator seatOf =
                user -> json(node.send(post(node.by(user, ANY).header("Idempotency-Key", "tap"), wish(preferences))))
                        .getAsJsonArray("reservations")
                        .get(0)
                        .getAsJsonObject()
                        .get("seat_id")
                        .getAsInt();

        assertThat(seatOf.applyAsInt(ALICE)).isEqualTo(3);
        assertThat(seatOf.applyAsInt(ALICE)).isEqualTo(3);
        assertThat(seatOf.applyAsInt(BOB)).isNotEqualTo(3);
    }

    @Test
    void fullPlaceGivesAConflictOrAPlaceOnTheWaitlist() {
        ask(ALICE, ANY, "'preferences':[{'seat_id':3}]");

        assertThat(ask(BOB, ANY, "'preferences':[{'seat_id':3}]").statusCode()).isEqualTo(409);
        assertThat(json(ask(BOB, ANY, "'preferences':[{'seat_id':3}],'join_waitlist':true"))
                        .getAsJsonObject("waitlist_entry")
                        .get("place")
                        .getAsInt())
                .isOne();
    }

    @Test
    void badInputIsNamed() {
        assertThat(ask(ALICE, ANY, "'preferences':[]").body()).contains("preferences");
        assertThat(ask(ALICE, ANY, "'preferences':[{'area':'Hall'}]").body()).contains("seat_id or a branch");
        assertThat(ask(ALICE, ANY, "'preferences':[{'branch':'A','features':['sofa']}]")
                        .body())
                .contains("power, monitor");
        assertThat(ask(ALICE, ANY, "'preferences':[{'seat_id':3}],'together':13")
                        .body())
                .contains("together");
        assertThat(ask(ALICE, ENTRIES, "'preferences':[{'seat_id':3}],'weekdays':[8]")
                        .body())
                .contains("weekdays");
        assertThat(ask(ALICE, ENTRIES, "'preferences':[{'seat_id':3}]").body()).contains("NO_DRAW");
        assertThat(read(ALICE, DRAWS + "/tomorrow")).contains("'field':'date'");
    }

    @Test
    void leaderDrawsAtTheReleaseAndEverybodyIsNotified() {
        node.send(node.byStaff("/v1/bookingRules:set")
                .header("Content-Type", "application/json")
                .method("POST", HttpRequest.BodyPublishers.ofString("{\"daily_draw\":true,\"ahead_days_max\":1}")));
        ask(ALICE, ENTRIES, "'preferences':[{'seat_id':3}]");
        JsonObject entry = json(ask(BOB, ENTRIES, "'preferences':[{'seat_id':3}]"));
        assertThat(read(ALICE, DRAWS + "/" + day)).contains("'OPEN'", "'entries':2");
        assertThat(read(BOB, "/v1/users/me/drawEntries")).contains("'seat_id':3");

        node.testNode.clock.advance(Duration.between(
                node.testNode.clock.now(), Instant.parse(entry.get("draw_time").getAsString())));

        await().untilAsserted(() -> assertThat(read(ALICE, "/v1/users/me/notices") + read(BOB, "/v1/users/me/notices"))
                .containsOnlyOnce("DRAW_WON")
                .containsOnlyOnce("DRAW_LOST")
                .doesNotContain("'RESERVED'"));
        assertThat(json(node.send(node.byStaff(DRAWS))).toString())
                .contains("DONE", "\"winners\":[1]", "\"without_seat\":1");
        assertThat(read(BOB, "/v1/users/me/drawEntries")).doesNotContain("seat_id");
    }
}
