package dlsms.feature.settings;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.SingleNodeTestBase;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the booking rules for users whose clock or time zone differs from the node's. */
class RulesOverHttpTest extends SingleNodeTestBase {

    /** The rules move a start on the previous day to midnight, which would change the results of these tests. */
    @BeforeEach
    void skipTheHoursAroundMidnight() {
        int hour = node.testNode.clock.now().atOffset(ZoneOffset.UTC).getHour();
        if (hour == 23 || hour == 0) {
            node.testNode.clock.advance(Duration.ofHours(2));
        }
    }

    @Test
    void timeToCheckInCountsFromReservingExceptInTheOriginalApi() {
        Instant now = node.testNode.clock.now();
        String wanted = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        Instant start = now.minusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
        int seat = 3;
        List<Instant> deadlines = new ArrayList<>();
        for (String path : List.of("/v1/reservations", "/reservations")) {
            JsonObject made = json(
                    node.send(post(node.by(ALICE, path), wanted.formatted(seat++, start, now.plusSeconds(3_600)))));
            JsonObject stored = json(node.send(node.by(ALICE, "/v1/reservations/" + made.get("id"))));
            deadlines.add(Instant.parse(
                    stored.getAsJsonObject("next_step").get("by_time").getAsString()));
        }

        assertThat(deadlines.getFirst()).isAfter(now.plusSeconds(899));
        assertThat(deadlines.getLast()).isEqualTo(start.plusSeconds(900));
    }

    @Test
    void trialCountsOnlyWhatTheChangeCauses() {
        Instant start = node.testNode.clock.now().plusSeconds(3_600);
        for (int hours = 1; hours <= 3; hours++) {
            assertThat(reserve(
                            hours,
                            30 + hours,
                            start.toString(),
                            start.plusSeconds(hours * 3_600L).toString()))
                    .isEqualTo("CONFIRMED");
        }
        for (String days : List.of("'first_day':'2099-01-10','last_day':'2099-01-20',", "")) {
            String rules =
                    ("{'branch':'Science Library'," + days + "'away_minutes':20,'minutes_max':%d}").replace('\'', '"');
            String request = "{\"booking_rules\":" + rules + "}";
            staff("/v1/bookingRules:set", rules.formatted(120));

            JsonObject unchanged = staff("/v1/bookingRules:try", request.formatted(120));
            assertThat(unchanged.get("refused_count").getAsInt()).isZero();
            JsonObject stricter = staff("/v1/bookingRules:try", request.formatted(60));
            assertThat(stricter.get("reservation_count").getAsInt()).isEqualTo(3);
            assertThat(stricter.get("refused_count").getAsInt()).isEqualTo(1);
            assertThat(stricter.get("freed_minutes").getAsInt()).isEqualTo(120);
            assertThat(stricter.getAsJsonArray("untried_rules")).isEmpty();
        }
    }

    @Test
    void trialCountsTheDesksThatARuleForRoomsReaches() {
        seat("Hall");
        seat("Hall");
        seat("Exempt");
        staff("/v1/branches/Lane/seats", "{\"area\":\"Hall\",\"people\":6}");
        staff("/v1/bookingRules:set", "{\"branch\":\"Lane\",\"area\":\"Exempt\",\"approval_hours\":0}");

        String proposal = "{'booking_rules':{'branch':'Lane','people_min':3,'approval_hours':4,'turnover_minutes':5}}";
        JsonObject desks =
                staff("/v1/bookingRules:try", proposal.replace('\'', '"')).getAsJsonObject("desks_reached");
        assertThat(desks.keySet()).containsOnly("approval_hours", "turnover_minutes");
        assertThat(desks.get("approval_hours").getAsInt()).isEqualTo(2);
        assertThat(desks.get("turnover_minutes").getAsInt()).isEqualTo(3);
    }

    private JsonObject staff(String path, String body) {
        return json(node.send(post(node.byStaff(path), body)));
    }

    /** Adds a seat to the branch "Lane", which has no other settings, and returns its id. */
    private int seat(String area) {
        return staff("/v1/branches/Lane/seats", "{\"area\":\"%s\"}".formatted(area))
                .get("id")
                .getAsInt();
    }

    private void setTimeZone(String zone) {
        staff("/v1/openingHours:set", "{\"branch\":\"Lane\",\"time_zone\":\"%s\"}".formatted(zone));
    }

    /**
     * Reserves a seat for times in the branch's time zone. Returns the refusal's reason or the reservation's status.
     */
    private String reserve(int student, int seat, String start, String end) {
        String wanted = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}".formatted(seat, start, end);
        JsonObject answer = json(node.send(post(node.by(student, "/v1/reservations"), wanted)));
        return answer.get(answer.has("reason") ? "reason" : "status").getAsString();
    }

    private LocalDate inDays(int days) {
        return LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(days);
    }

    @Test
    void hourlyStartsFollowLocalTimeInHalfHourTimeZones() {
        int seat = seat("A");
        setTimeZone("Asia/Kolkata");
        staff("/v1/bookingRules:set", "{\"branch\":\"Lane\",\"start_step_minutes\":60}");
        assertThat(reserve(ALICE, seat, inDays(2) + "T10:00", inDays(2) + "T11:00"))
                .isEqualTo("CONFIRMED");
        assertThat(reserve(ALICE, seat, inDays(2) + "T12:30", inDays(2) + "T13:30"))
                .isEqualTo("START_BETWEEN_STEPS");
    }

    @Test
    void startingBeforeMidnightDoesNotBypassTheDaysAheadLimit() {
        int seat = seat("A");
        setTimeZone("UTC");
        staff("/v1/bookingRules:set", "{\"branch\":\"Lane\",\"ahead_days_max\":0}");
        assertThat(reserve(ALICE, seat, inDays(0) + "T23:59", inDays(1) + "T23:00"))
                .isEqualTo("DAY_NOT_OPEN_YET");
    }

    @Test
    void dailyLimitOfAnAreaIgnoresReservationsInOtherAreas() {
        int room = seat("Rooms");
        int desk = seat("Desks");
        staff("/v1/bookingRules:set", "{\"branch\":\"Lane\",\"area\":\"Rooms\",\"day_minutes_max\":120}");
        String day = inDays(2) + "T";
        assertThat(reserve(ALICE, desk, day + "09:00", day + "12:00")).isEqualTo("CONFIRMED");
        assertThat(reserve(ALICE, room, day + "14:00", day + "16:00")).isEqualTo("CONFIRMED");
        assertThat(reserve(BOB, room, day + "16:00", day + "18:00")).isEqualTo("CONFIRMED");
        assertThat(reserve(BOB, desk, day + "12:00", day + "15:00")).isEqualTo("CONFIRMED");
        assertThat(reserve(BOB, room, day + "18:00", day + "19:00")).isEqualTo("DAY_TOO_LONG");
    }
}
