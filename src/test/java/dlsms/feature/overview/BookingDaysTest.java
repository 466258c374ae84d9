package dlsms.feature.overview;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The days that the API lists. {@code OfferedTimesTest} compares them with the rules' decisions. */
class BookingDaysTest extends SingleNodeTestBase {

    private static final String PATH = "/v1/branches/Lane/bookingDays?area=Hall";

    private JsonCalls staff;
    private JsonCalls ann;
    private LocalDate today;

    @BeforeEach
    void setUp() {
        today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(1);
        node.testNode.clock.stopAt(at(0, "01:00"));
        staff = JsonCalls.staff(node);
        ann = JsonCalls.student(node, "ann");
        staff.ok("POST /v1/branches/Lane/seats", "{'area':'Hall'}");
        openFrom("08:00", "20:00");
    }

    @Test
    void dayHasItsClosureReleaseDeadlineAndDraw() {
        staff.ok(
                "POST /v1/openingHours:setSpecialDays",
                "{'branch':'Lane','special_days':[{'date':'%s','reason':'Easter'}]}".formatted(today.plusDays(1)));
        setRules("'ahead_days_max':2,'ahead_from':'18:00','daily_draw':true,'reserve_before_minutes':60,"
                + "'start_step_minutes':30");
        List<JsonObject> days = days("");

        assertThat(days).hasSize(14);
        assertThat(fields(days.get(0), "state", "release_time")).containsExactly("RESERVABLE", "");
        assertThat(fields(days.get(1), "state", "reason", "draw_time")).containsExactly("CLOSED", "Easter", "");
        assertThat(fields(days.get(9), "release_time", "draw_time", "draw_entry_time", "deadline_time"))
                .containsExactly("" + at(7, "18:00"), "" + at(7, "18:00"), "" + at(0, "17:00"), "" + at(9, "18:30"));
    }

    @Test
    void stateDependsOnTheGroupAndOnTheRulesOfTheDay() {
        setRules("'groups_only':'doctoral'");
        setRules(on(20) + "'minutes_min':780");
        setRules(on(21) + "'only_for_now':true,'reserve_before_minutes':1");
        String range = "&day_count=3&from_date=" + today.plusDays(19);

        assertThat(days(range))
                .extracting(day -> day.get("state").getAsString())
                .containsOnly("OTHER_GROUPS");
        assertThat(days(range + "&group=doctoral"))
                .extracting(day -> day.get("state").getAsString())
                .containsExactly("RESERVABLE", "NO_TIME_FITS", "WALK_IN_ONLY");
        setRules(on(19) + "'groups_only':''");
        assertThat(days(range).getFirst().get("state").getAsString()).isEqualTo("RESERVABLE");
        assertThat(ann.get(PATH + range).getAsJsonObject("booking_rules").size())
                .isEqualTo(3);
    }

    @Test
    void overviewHasTheSameDaysAndBeginsWithANightThatIsNotOver() {
        openFrom("10:00", "02:00");
        setRules("'reserve_before_days':2");
        JsonObject place = ann.get("/v1/users/me/overview?branch=Lane").getAsJsonObject("place");

        List<JsonObject> days = days("&day_count=17");
        assertThat(fields(days.getFirst(), "date")).containsExactly("" + today.minusDays(1));
        assertThat(fields(days.get(5), "deadline_time"))
                .containsExactly("" + at(3, "23:59").plusSeconds(59));
        assertThat(place.getAsJsonArray("booking_days").asList()).isEqualTo(days);
    }

    @Test
    void badInputIsRefused() {
        for (String query : List.of("&day_count=63", "&day_count=-1", "&from_date=soon", "&from_date=9999-12-31")) {
            assertThat(ann.outcome("GET " + PATH + query, "")).as(query).isEqualTo("BAD_VALUE");
        }
        assertThat(ann.outcome("GET " + PATH + "way", "")).isEqualTo("AREA_UNKNOWN");
        assertThat(ann.outcome("GET /v1/branches/Nowhere/bookingDays", "")).isEqualTo("BRANCH_UNKNOWN");
    }

    private void openFrom(String opens, String closes) {
        String week = """
                {'branch':'Lane','time_zone':'UTC','week':[{'opens':'%s','closes':'%s',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY']}]}""";
        staff.ok("POST /v1/openingHours:set", week.formatted(opens, closes));
    }

    private void setRules(String fields) {
        staff.ok("POST /v1/bookingRules:set", "{'branch':'Lane'," + fields + "}");
    }

    private String on(int days) {
        return "'first_day':'%s','last_day':'%s',".formatted(today.plusDays(days), today.plusDays(days));
    }

    private Instant at(int days, String time) {
        return Instant.parse(today.plusDays(days) + "T" + time + ":00Z");
    }

    private List<JsonObject> days(String query) {
        return ann.get(PATH + query).getAsJsonArray("days").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static List<String> fields(JsonObject day, String... names) {
        return List.of(names).stream()
                .map(name -> day.has(name) ? day.get(name).getAsString() : "")
                .toList();
    }
}
