package dlsms.feature.reservations;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;

class WaitlistOverHttpTest extends SingleNodeTestBase {

    private JsonObject joinWaitlist(String wish) {
        return json(node.send(post(node.by(BOB, "/v1/waitlist"), "{" + wish + "}")));
    }

    private String notices() {
        return node.send(node.by(BOB, "/v1/users/me/notices")).body();
    }

    private static String span(Instant start) {
        return "\"desired_time\":\"" + start + "\",\"desired_end_time\":\"" + start.plus(Duration.ofHours(2)) + "\"";
    }

    @Test
    void waitingUserGetsOneNoticeWithTheReasonWhenTheDayIsClosed() {
        LocalDate day =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(3);
        Instant start = day.atTime(10, 0).toInstant(ZoneOffset.UTC);
        String slot = span(start).replace("desired_time", "start_time").replace("desired_end_time", "end_time");
        node.send(post(node.by(ALICE, "/v1/reservations"), "{\"seat_id\":3," + slot + "}"));
        assertThat(joinWaitlist("\"seat_id\":3," + span(start)).get("place").getAsInt())
                .isEqualTo(1);

        String closed = "{\"special_days\":[{\"date\":\"" + day
                + "\",\"reason\":\"No heating\"}],\"cancel_reservations\":true}";
        node.send(post(node.byStaff("/v1/openingHours:setSpecialDays"), closed));
        node.send(post(node.byStaff("/v1/openingHours:setSpecialDays"), closed));
        assertThat(notices()).containsOnlyOnce("CLOSED_THEN").contains("No heating", start.toString());
    }

    @Test
    void retiringASeatEndsItsWaitlistEntries() {
        joinWaitlist("\"seat_id\":3");
        String retired = "{\"retired\":true,\"cancel_reservations\":true,\"reason\":\"Broken\"}";
        node.send(node.byStaff("/v1/seats/3")
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(retired)));
        assertThat(notices()).containsOnlyOnce("WAIT_ENDED").contains("Broken");
        assertThat(node.send(node.by(BOB, "/v1/users/me/waitlist")).body()).doesNotContain("\"seat_id\":3");
    }

    @Test
    void userIsNotifiedWhenStaffRemoveThemFromTheWaitlist() {
        int entry = joinWaitlist("\"seat_id\":3").get("id").getAsInt();
        node.send(node.byStaff("/v1/waitlist/" + entry).DELETE());
        assertThat(notices()).containsOnlyOnce("TAKEN_OFF_WAITLIST");

        int own = joinWaitlist("\"seat_id\":3").get("id").getAsInt();
        node.send(node.by(BOB, "/v1/waitlist/" + own).DELETE());
        assertThat(notices()).containsOnlyOnce("TAKEN_OFF_WAITLIST");
    }

    @Test
    void waitlistEntryForThePastIsRefused() {
        Instant over = node.testNode.clock.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(600);
        assertThat(joinWaitlist("\"seat_id\":3,\"desired_time\":\"" + over + "\"")
                        .get("reason")
                        .getAsString())
                .isEqualTo("ALREADY_OVER");
        assertThat(joinWaitlist("\"seat_id\":3," + span(over.minus(Duration.ofDays(1))))
                        .get("reason")
                        .getAsString())
                .isEqualTo("ALREADY_OVER");
    }

    @Test
    void userCanJoinTheWaitlistForAnArea() {
        JsonObject seat = json(node.send(node.by(BOB, "/v1/seats/3")));
        String place = "\"branch\":" + seat.get("branch") + ",\"area\":";
        assertThat(joinWaitlist(place + seat.get("area")).get("area")).isEqualTo(seat.get("area"));
        assertThat(joinWaitlist(place + "\"Cellar\"").get("reason").getAsString())
                .isEqualTo("AREA_UNKNOWN");
    }
}
