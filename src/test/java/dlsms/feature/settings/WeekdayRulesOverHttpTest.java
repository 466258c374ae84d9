package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a branch that has other shifts at weekends. */
class WeekdayRulesOverHttpTest extends SingleNodeTestBase {

    private static final String WEEKEND = "'branch':'Lane','weekdays':['SATURDAY','SUNDAY']";
    private static final String WEEKDAY_SLOTS = "08:00-13:00, 13:00-18:00, 18:00-22:00";
    private static final String WEEKEND_SLOTS = "09:00-14:00, 14:00-19:00";

    private JsonCalls staff;
    private JsonCalls student;
    private int seat;
    private LocalDate saturday;

    @BeforeEach
    void setShifts() {
        staff = JsonCalls.staff(node);
        student = JsonCalls.student(node, "ada");
        seat = staff.ok("POST /v1/branches/Lane/seats", "{'area':'A'}")
                .get("id")
                .getAsInt();
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Lane','slots':'%s'}".formatted(WEEKDAY_SLOTS));
        staff.ok("POST /v1/bookingRules:set", "{%s,'slots':'%s'}".formatted(WEEKEND, WEEKEND_SLOTS));
        saturday = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC)
                .plusDays(1)
                .with(TemporalAdjusters.next(DayOfWeek.SATURDAY));
    }

    private String reserve(LocalDate day, String from, String until) {
        return student.outcome(
                "POST /v1/reservations",
                "{'seat_id':%d,'start_time':'%sT%s:00Z','end_time':'%sT%s:00Z'}"
                        .formatted(seat, day, from, day, until));
    }

    @Test
    void weekendShiftCanBeReservedOnlyAtTheWeekend() {
        assertThat(reserve(saturday, "09:00", "14:00")).isEqualTo("OK");
        assertThat(reserve(saturday.plusDays(2), "09:00", "14:00")).isEqualTo("NOT_A_SLOT");
        assertThat(reserve(saturday.plusDays(2), "08:00", "13:00")).isEqualTo("OK");
    }

    @Test
    void overviewHasTheSlotsOfEachDay() {
        JsonObject later = student.get("/v1/users/me/overview?branch=Lane")
                .getAsJsonObject("place")
                .getAsJsonObject("later_rules");
        assertThat(later.get(saturday.toString()).toString()).contains(WEEKEND_SLOTS, "[\"SATURDAY\",\"SUNDAY\"]");
        assertThat(later.get(saturday.plusDays(2).toString()).toString()).contains(WEEKDAY_SLOTS);
    }

    @Test
    void trialCoversOnlyTheReservationsOfTheWeekdays() {
        reserve(saturday, "09:00", "14:00");
        reserve(saturday.plusDays(2), "08:00", "13:00");
        JsonObject trial = staff.ok(
                "POST /v1/bookingRules:try", "{'booking_rules':{%s,'slots':'10:00-15:00'}}".formatted(WEEKEND));
        assertThat(trial.get("reservation_count").getAsInt()).isEqualTo(1);
        assertThat(trial.get("refused_count").getAsInt()).isEqualTo(1);
    }

    @Test
    void unspecifiedWeekdayIsRefused() {
        assertThat(staff.send("POST /v1/bookingRules:set", "{'weekdays':['WEEKDAY_UNSPECIFIED'],'minutes_max':60}")
                        .body())
                .contains("BAD_REQUEST", "MONDAY");
    }
}
