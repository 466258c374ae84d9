package dlsms.feature.settings;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class OpeningHoursOverHttpTest extends SingleNodeTestBase {

    private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

    private static final String WEEK = """
            {"branch":"main library","time_zone":"asia/tokyo","week":[
             {"days":["MONDAY","TUESDAY","WEDNESDAY","THURSDAY","FRIDAY"],"opens":"8:00","closes":"22:00"},
             {"days":["SATURDAY","SUNDAY"],"opens":"20:00","closes":"02:00"}]}""";

    private JsonObject set(String method, String body) {
        return json(node.send(post(node.byStaff("/v1/openingHours:" + method), body)));
    }

    private JsonObject day(LocalDate date) {
        String path = "/v1/branches/Main%20Library/openDays?day_count=1&from_date=" + date;
        JsonObject found = json(node.send(node.by(ALICE, path)));
        assertThat(found.get("time_zone").getAsString()).isEqualTo("Asia/Tokyo");
        return found.getAsJsonArray("days").get(0).getAsJsonObject();
    }

    private static Instant time(JsonObject object, String field) {
        return Instant.parse(object.get(field).getAsString());
    }

    @Test
    void weeklyHoursAreReturnedPerDayInTheBranchsTimeZone() {
        JsonObject set = set("set", WEEK);
        assertThat(set.get("branch").getAsString()).isEqualTo("Main Library");
        assertThat(set.getAsJsonArray("week")).hasSize(2);

        LocalDate saturday = LocalDate.parse("2026-12-26");
        JsonArray open = day(saturday).getAsJsonArray("open_periods");
        assertThat(open).hasSize(1);
        assertThat(time(open.get(0).getAsJsonObject(), "start_time"))
                .isEqualTo(saturday.atTime(20, 0).atZone(TOKYO).toInstant());
        assertThat(time(open.get(0).getAsJsonObject(), "end_time"))
                .isEqualTo(saturday.plusDays(1).atTime(2, 0).atZone(TOKYO).toInstant());
        assertThat(node.send(post(node.by(ALICE, "/v1/openingHours:set"), WEEK)).statusCode())
                .isEqualTo(403);
    }

    @Test
    void timeWithoutAZoneUsesTheBranchsTimeZone() {
        set("set", "{\"branch\":\"Main Library\",\"time_zone\":\"Asia/Tokyo\"}");
        LocalDate then = LocalDate.ofInstant(node.testNode.clock.now(), TOKYO).plusDays(3);
        Instant start = then.atTime(14, 0).atZone(TOKYO).toInstant();
        String slot = "{\"start_time\":\"%sT14:00\",\"end_time\":\"%s 15:00\",\"seat_id\":3}".formatted(then, then);

        JsonObject made = json(node.send(post(node.by(ALICE, "/v1/reservations"), slot)));
        assertThat(time(made, "start_time")).isEqualTo(start);

        String end = "{\"end_time\":\"%sT16:30\"}".formatted(then);
        var change = node.by(ALICE, "/v1/reservations/" + made.get("id").getAsInt())
                .header("Content-Type", "application/json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString(end));
        assertThat(time(json(node.send(change)), "end_time")).isEqualTo(start.plus(Duration.ofMinutes(150)));

        String window = "?start_time=%sT16:00&end_time=%sT17:00".formatted(then, then);
        JsonObject availability = json(node.send(node.by(ALICE, "/v1/seats/3/availability" + window)));
        assertThat(availability.getAsJsonArray("conflicts")).hasSize(1);
        JsonObject list =
                json(node.send(node.by(ALICE, "/v1/branches/main%20library/seats" + window + "&available_only=true")));
        assertThat(list.getAsJsonArray("seats").toString()).doesNotContain("\"id\":3,");
    }

    @Test
    void refusalDuringAClosureSaysWhenTheBranchReopens() {
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), TOKYO);
        LocalDate then = today.plusDays(3);
        set("set", "{\"time_zone\":\"Asia/Tokyo\"}");
        set("setSpecialDays", "{\"special_days\":[{\"date\":\"%s\",\"reason\":\"Stocktaking <b>\"}]}".formatted(then));
        assertThat(day(then).get("reason").getAsString()).isEqualTo("Stocktaking <b>");

        Instant noon = then.atTime(12, 0).atZone(TOKYO).toInstant();
        String slot = "\"start_time\":\"" + noon + "\",\"end_time\":\"" + noon.plus(Duration.ofHours(1)) + "\"}";
        JsonObject refused = json(node.send(post(node.by(ALICE, "/v1/reservations"), "{\"seat_id\":3," + slot)));
        assertThat(refused.get("reason").getAsString()).isEqualTo("CLOSED");
        Instant opens = then.plusDays(1).atStartOfDay(TOKYO).toInstant();
        assertThat(time(refused.getAsJsonObject("details"), "end_time")).isEqualTo(opens);

        String window = "start_time=" + noon + "&end_time=" + noon.plus(Duration.ofHours(1));
        JsonObject availability = json(node.send(node.by(ALICE, "/v1/seats/3/availability?" + window)));
        assertThat(availability.get("available").getAsBoolean()).isFalse();
        assertThat(time(availability, "next_start_time")).isEqualTo(opens);
        JsonObject conflict = availability.getAsJsonArray("conflicts").get(0).getAsJsonObject();
        assertThat(conflict.get("closed").getAsBoolean()).isTrue();
        assertThat(time(conflict, "start_time")).isEqualTo(noon);
        JsonObject list =
                json(node.send(node.by(ALICE, "/v1/branches/Main%20Library/seats?available_only=true&" + window)));
        assertThat(list.getAsJsonArray("seats")).isEmpty();
        assertThat(json(node.send(node.by(ALICE, "/v1/branches/Main%20Library/seats?available_only=true")))
                        .getAsJsonArray("seats"))
                .as("now")
                .isNotEmpty();

        set("setSpecialDays", "{\"usual_dates\":[\"%s\"]}".formatted(then));
        assertThat(day(then).getAsJsonArray("open_periods")).hasSize(1);
    }

    @Test
    void invalidOpeningHoursAreRefusedWithAnExplanation() {
        assertThat(set("set", "{\"time_zone\":\"Europe/Atlantis\"}")
                        .get("detail")
                        .getAsString())
                .contains("Europe/Atlantis", "Europe/Berlin");
        for (String week : new String[] {
            "{\"days\":[\"MONDAY\"],\"opens\":\"25:00\",\"closes\":\"08:00\"}",
            "{\"days\":[\"MONDAY\"],\"opens\":\"24:00\",\"closes\":\"08:00\"}",
            "{\"days\":[\"MONDAY\"],\"opens\":\"08:00\"}",
            "{\"opens\":\"08:00\",\"closes\":\"10:00\"}",
            "{\"days\":[\"MOONDAY\"],\"opens\":\"08:00\",\"closes\":\"10:00\"}"
        }) {
            assertThat(set("set", "{\"week\":[" + week + "]}").get("status").getAsInt())
                    .as(week)
                    .isEqualTo(400);
        }
        assertThat(set("setSpecialDays", "{\"special_days\":[{\"date\":\"25.12.2026\"}]}")
                        .get("detail")
                        .getAsString())
                .contains("25.12.2026", "2026-12-25");
        assertThat(set("setSpecialDays", "{\"area\":\"Silent\"}").get("detail").getAsString())
                .contains("branch must be given");
        assertThat(set("set", "{\"branch\":\"Nowhere\"}").get("reason").getAsString())
                .isEqualTo("BRANCH_UNKNOWN");
    }

    @Test
    void emptyWeekMeansClosedOnlyIfClosedAllWeekIsSet() {
        LocalDate monday = LocalDate.parse("2027-03-01");
        JsonObject closed =
                set("set", "{\"branch\":\"Main Library\",\"time_zone\":\"Asia/Tokyo\",\"closed_all_week\":true}");
        assertThat(closed.get("closed_all_week").getAsBoolean()).isTrue();
        assertThat(day(monday).has("open_periods")
                        && !day(monday).getAsJsonArray("open_periods").isEmpty())
                .isFalse();
        assertThat(set("set", closed.toString()))
                .as("what was read can be written")
                .isEqualTo(closed);
        String revision =
                JsonCalls.staff(node).get("/v1/openingHours").get("revision").getAsString();
        JsonObject open = set("set", "{\"branch\":\"Main Library\",\"expected_revision\":\"" + revision + "\"}");
        assertThat(open.has("closed_all_week") && open.get("closed_all_week").getAsBoolean())
                .isFalse();
        assertThat(day(monday).getAsJsonArray("open_periods")).hasSize(1);
        String both = WEEK.replace("\"week\"", "\"closed_all_week\":true,\"week\"");
        assertThat(set("set", both).get("detail").getAsString()).contains("leave out week");
    }

    @Test
    void openingPeriodsAreSortedByTime() {
        String times = "{\"opens\":\"14:00\",\"closes\":\"18:00\"%s},{\"opens\":\"08:00\",\"closes\":\"12:00\"%s}";
        String days = ",\"days\":[\"MONDAY\"]";
        JsonObject set = set(
                "set",
                "{\"branch\":\"Main Library\",\"time_zone\":\"Asia/Tokyo\",\"week\":[%s],\"special_days\":[%s]}"
                        .formatted(
                                times.formatted(days, days),
                                "{\"date\":\"2027-03-02\",\"open_times\":[%s]}".formatted(times.formatted("", ""))));
        assertThat(set.getAsJsonArray("week").get(0).toString()).contains("08:00");
        for (String date : new String[] {"2027-03-01", "2027-03-02"}) {
            JsonArray open = day(LocalDate.parse(date)).getAsJsonArray("open_periods");
            assertThat(time(open.get(0).getAsJsonObject(), "start_time"))
                    .isBefore(time(open.get(1).getAsJsonObject(), "start_time"));
        }
    }

    @Test
    void holidaysCanBePreviewedAndImportedSelectively() {
        LocalDate first = LocalDate.ofInstant(node.testNode.clock.now(), TOKYO).plusDays(10);
        String events = """
                BEGIN:VCALENDAR
                BEGIN:VEVENT
                DTSTART;VALUE=DATE:%s
                SUMMARY:Main Library closed
                END:VEVENT
                BEGIN:VEVENT
                DTSTART;VALUE=DATE:%s
                SUMMARY:Valentine's Day
                END:VEVENT
                END:VCALENDAR
                """.formatted(first, first.plusDays(1)).replace("-", "");
        String file = "\"branch\":\"Main Library\",\"file\":\""
                + Base64.getEncoder().encodeToString(events.getBytes(StandardCharsets.UTF_8)) + "\"";
        JsonArray found = set("findHolidays", "{" + file + "}").getAsJsonArray("holidays");
        assertThat(found).hasSize(2);
        assertThat(found.get(0).getAsJsonObject().get("closed").getAsBoolean()).isTrue();
        assertThat(found.get(1).getAsJsonObject().get("kind").getAsString()).isEqualTo("OBSERVANCE");

        assertThat(set("importHolidays", "{" + file + "}").toString())
                .contains(first.toString())
                .doesNotContain(first.plusDays(1).toString());
        String chosen = "{" + file + ",\"dates\":[\"%s\"]}";
        assertThat(set("importHolidays", chosen.formatted(first.plusDays(1))).toString())
                .contains("Valentine");
        assertThat(set("importHolidays", chosen.formatted(first.plusDays(2)))
                        .get("detail")
                        .getAsString())
                .contains("no event on " + first.plusDays(2));
    }

    /** Returns a request with a calendar whose events begin on consecutive days. */
    private static String calendarRequest(LocalDate first, String... events) {
        var text = new StringBuilder("BEGIN:VCALENDAR\nX-WR-CALNAME:Library closures\n");
        for (int i = 0; i < events.length; i++) {
            text.append("BEGIN:VEVENT\nDTSTART;VALUE=DATE:%s\nSUMMARY:%s\nEND:VEVENT\n"
                    .formatted(first.plusDays(i).toString().replace("-", ""), events[i]));
        }
        byte[] file = (text + "END:VCALENDAR\n").getBytes(StandardCharsets.UTF_8);
        return "{\"branch\":\"Main Library\",\"file\":\"" + Base64.getEncoder().encodeToString(file) + "\"}";
    }

    @Test
    void localObservanceStaysOpenAndASubstituteBankHolidayCloses() {
        String request = calendarRequest(
                LocalDate.ofInstant(node.testNode.clock.now(), TOKYO).plusDays(30),
                "Miller's Day\nCATEGORIES:Holidays\nDESCRIPTION:Local Observance - People remember the miller.",
                "Substitute Day\nCATEGORIES:Holidays\nDESCRIPTION:Bank Holiday - A day off only in some years.");

        assertThat(set("findHolidays", request).getAsJsonArray("holidays"))
                .map(day -> day.getAsJsonObject().get("category").getAsString() + ": "
                        + day.getAsJsonObject().get("closed"))
                .containsExactly("Local Observance: false", "Bank Holiday: true");
    }

    @Test
    void importWithoutDatesClosesTheDaysOfTheLibrarysOwnCalendar() {
        LocalDate first = LocalDate.ofInstant(node.testNode.clock.now(), TOKYO).plusDays(60);
        String request = calendarRequest(first, "Book sale", "Inventory", "Between the years\nDURATION:P2D");

        assertThat(set("importHolidays", request).getAsJsonArray("special_days"))
                .map(day -> LocalDate.parse(day.getAsJsonObject().get("date").getAsString()))
                .contains(first.plusDays(1), first.plusDays(2), first.plusDays(3))
                .doesNotContain(first, first.plusDays(4));
    }
}
