package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.http.WebNode;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TwoWeekRepetitionTest extends SingleNodeTestBase {

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final String CREATE = "POST /v1/reservations:batchCreate";

    private JsonCalls ann;

    /** 10:00, ten days before the clocks change. */
    private ZonedDateTime first;

    @BeforeEach
    void setUp() {
        JsonCalls.staff(node).ok("POST /v1/openingHours:set", "{'time_zone':'Europe/Berlin'}");
        ann = JsonCalls.student(node, "ann");
        first = ZONE.getRules()
                .nextTransition(node.testNode.clock.now().plus(Duration.ofDays(12)))
                .getDateTimeBefore()
                .toLocalDate()
                .minusDays(10)
                .atTime(10, 0)
                .atZone(ZONE);
    }

    @Test
    void seriesKeepsItsLocalTimeAcrossAClockChangeAlsoInTheCalendar() {
        List<JsonObject> made = reserve(3, "'weeks':3,'interval_weeks':2");

        assertThat(starts(made)).containsExactly(week(0), week(2), week(4));
        assertThat(Duration.between(week(0), week(2))).isNotEqualTo(Duration.ofDays(14));
        assertThat(made)
                .extracting(each -> each.get("series_id"))
                .containsOnly(made.getFirst().get("id"));
        String address = ann.get("/v1/users/me/calendarAddress").get("path").getAsString();
        var utc = DateTimeFormatter.ofPattern("'DTSTART:'yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
        assertThat(node.send(node.request(URI.create(address).getRawPath()))
                        .body()
                        .lines())
                .filteredOn(line -> line.startsWith("DTSTART"))
                .containsExactlyInAnyOrder(utc.format(week(0)), utc.format(week(2)), utc.format(week(4)));
    }

    @Test
    void twoGroupsCanAlternateAtOneSeat() {
        reserve(3, "'weeks':3,'interval_weeks':2");
        first = first.plusWeeks(1);
        JsonCalls ben = JsonCalls.student(node, "ben");

        assertThat(ben.outcome(CREATE, body(3, "'weeks':3"))).isEqualTo("SEAT_TAKEN");
        assertThat(ben.outcome(CREATE, body(3, "'weeks':3,'interval_weeks':2"))).isEqualTo("OK");
    }

    @Test
    void withoutAnIntervalTheWeeksAreConsecutive() {
        assertThat(starts(reserve(3, "'weeks':3"))).containsExactly(week(0), week(1), week(2));
    }

    @Test
    void otherIntervalsAreRefused() {
        for (int interval : List.of(-1, 3, Integer.MAX_VALUE)) {
            var response = ann.send(CREATE, body(3, "'weeks':2,'interval_weeks':" + interval));
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(WebNode.json(response).get("detail").getAsString()).contains("interval_weeks", "2");
        }
    }

    private Instant week(int number) {
        return first.plusWeeks(number).toInstant();
    }

    private List<JsonObject> reserve(int seat, String repetition) {
        return ann.ok(CREATE, body(seat, repetition)).getAsJsonArray("reservations").asList().stream()
                .map(each -> each.getAsJsonObject())
                .toList();
    }

    private String body(int seat, String repetition) {
        return "{%s,'reservations':[{'seat_id':%d,'start_time':'%s','end_time':'%s'}]}"
                .formatted(repetition, seat, week(0), week(0).plusSeconds(3_600));
    }

    private static List<Instant> starts(List<JsonObject> reservations) {
        return reservations.stream()
                .map(each -> Instant.parse(each.get("start_time").getAsString()))
                .toList();
    }
}
