package dlsms.feature.seats;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a seat is never shown as free for a time that the caller may not reserve. */
class ReservableTimesTest extends SingleNodeTestBase {

    @BeforeEach
    void prepare() throws Exception {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"minutes_max\":60,\"start_step_minutes\":15}"));
    }

    private String window(int minutes, int length) {
        Instant hour = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(2));
        Instant start = hour.plus(Duration.ofMinutes(minutes));
        return "?start_time=" + start + "&end_time=" + start.plus(Duration.ofMinutes(length));
    }

    private String reason(String path) {
        return json(node.send(node.by(ALICE, path))).get("reason").getAsString();
    }

    @Test
    void availabilityQueryForADisallowedTimeIsRefused() {
        String seat = "/v1/seats/3/availability";
        String seats = "/v1/branches/Main%20Library/seats";
        assertThat(reason(seat + window(0, 90))).isEqualTo("LONGER_THAN_ALLOWED");
        assertThat(reason(seats + window(0, 90))).isEqualTo("LONGER_THAN_ALLOWED");
        assertThat(reason(seat + window(7, 30))).isEqualTo("START_BETWEEN_STEPS");
        assertThat(json(node.send(node.by(ALICE, seat + window(15, 60))))
                        .get("available")
                        .getAsBoolean())
                .isTrue();
    }

    @Test
    void seatsAreListedIfAnyBranchAllowsTheDuration() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"branch\":\"Main Library\",\"minutes_max\":120}"));
        for (String branch : List.of("-", "Main%20Library")) {
            assertThat(json(node.send(node.by(ALICE, "/v1/branches/" + branch + "/seats" + window(0, 90))))
                            .getAsJsonArray("seats"))
                    .isNotEmpty();
        }
        assertThat(reason("/v1/branches/-/seats" + window(0, 150))).isEqualTo("LONGER_THAN_ALLOWED");
    }

    @Test
    void availabilityQueryForThePastIsRefused() {
        assertThat(reason("/v1/seats/3/availability?start_time=2020-01-01T10:00&end_time=2020-01-01T11:00"))
                .isEqualTo("ALREADY_OVER");
    }

    @Test
    void branchStaffAreExemptFromDurationLimits() {
        var change = node.byStaff("/v1/users/" + ALICE)
                .header("Content-Type", "application/json")
                .method(
                        "PATCH",
                        HttpRequest.BodyPublishers.ofString("{\"staff_of\":{\"branches\":[\"Main Library\"]}}"));
        assertThat(node.send(change).statusCode()).isEqualTo(200);
        assertThat(json(node.send(node.by(ALICE, "/v1/seats/3/availability" + window(0, 90))))
                        .get("available")
                        .getAsBoolean())
                .isTrue();
    }

    @Test
    void libraryStaffAreExemptFromDurationAndStartRules() {
        assertThat(json(node.send(node.byStaff("/v1/seats/3/availability" + window(7, 90))))
                        .get("available")
                        .getAsBoolean())
                .isTrue();
    }
}
