package dlsms.feature.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a new library loses no setting that a request omits, and reads no local time as UTC. */
class PartialSettingsOverHttpTest {

    private static final String SET_RULES = "POST /v1/bookingRules:set";
    private static final String SET_HOURS = "POST /v1/openingHours:set";
    private static final String CHICAGO = "{'branch':'Main','time_zone':'America/Chicago'}";
    private static final String WEEK = "'week':[{'days':['MONDAY'],'opens':'08:00','closes':'22:00'}]";

    private WebNode node;
    private JsonCalls staff;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.empty(folder);
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/branches/Main/seats", "{'area':'Hall','label':'A1'}");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private JsonObject imports(String kind, String table) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        return staff.ok("POST /v1/" + kind + ":import", "{'file':'" + file + "'}");
    }

    private String seen(String path) {
        return "'expected_revision':'" + staff.get(path).get("revision").getAsString() + "'";
    }

    @Test
    void ruleIsRemovedOnlyByACallerWhoHasSeenIt() {
        staff.ok(SET_RULES, "{'branch':'Main','minutes_max':60,'groups_excluded':'guest','explanation':'Exams'}");
        imports("bookingRules", "branch,rule,value\nMain,hold_minutes,5\n");
        assertThat(staff.ok(SET_RULES, "{'branch':'main','away_minutes':20}").toString())
                .contains("minutes_max", "guest", "Exams", "hold_minutes", "away_minutes");

        assertThat(staff.ok(SET_RULES, "{'branch':'Main','away_minutes':20," + seen("/v1/bookingRules") + "}")
                        .toString())
                .contains("away_minutes")
                .doesNotContain("minutes_max", "guest", "Exams");
    }

    @Test
    void simultaneousChangesOfDifferentRulesAreAllKept() {
        List<String> rules = List.of("minutes_max", "away_minutes", "hold_minutes", "pause_days", "gap_minutes");
        rules.stream()
                .map(rule -> CompletableFuture.runAsync(
                        () -> staff.ok(SET_RULES, "{'" + rule + "':30}"), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(staff.get("/v1/bookingRules").toString()).contains(rules);
    }

    @Test
    void omittedZoneAndWeekStay() {
        staff.ok(SET_HOURS, CHICAGO);
        assertThat(staff.ok(SET_HOURS, "{'branch':'Main'," + WEEK + "," + seen("/v1/openingHours") + "}")
                        .toString())
                .contains("Chicago");
        assertThat(staff.ok(SET_HOURS, "{'branch':'Main','time_zone':'Asia/Tokyo'}")
                        .toString())
                .contains("22:00");
        assertThat(staff.outcome(SET_HOURS, "{'branch':'Main','time_zone':''}")).isEqualTo("BAD_VALUE");

        assertThat(staff.ok(SET_HOURS, "{'branch':'Main'," + seen("/v1/openingHours") + "}")
                        .toString())
                .contains("Tokyo")
                .doesNotContain("22:00");
    }

    @Test
    void localTimesInRequestsAreRefusedUntilAZoneIsSet() {
        String day = LocalDate.now(ZoneOffset.UTC).plusDays(3).toString();
        List<List<String>> calls = List.of(
                List.of("GET /v1/branches/Main/seats?start_time=%1$sT09:00&end_time=%1$sT10:00".formatted(day), ""),
                List.of(SET_HOURS, "{" + WEEK + "}"),
                List.of(
                        SET_HOURS + "SpecialDays",
                        "{'special_days':[{'date':'" + day + "','open_times':[{'opens':'09:00','closes':'12:00'}]}]}"),
                List.of(SET_RULES, "{'branch':'Main','slots':'08:00-13:00'}"));
        calls.forEach(call ->
                assertThat(staff.send(call.getFirst(), call.getLast()).body()).contains("need a time zone"));
        staff.ok(SET_HOURS + "SpecialDays", "{'special_days':[{'date':'" + day + "'}]}");

        staff.ok(SET_HOURS, CHICAGO);
        calls.forEach(call -> staff.ok(call.getFirst(), call.getLast()));
    }

    @Test
    void localTimesInFilesAreRefusedUntilAZoneIsSet() {
        LocalDate day = LocalDate.now(ZoneOffset.UTC).minusDays(30); // an old reservation would be deleted
        String reservation = "label,start,end\nA1,%1$s 09:00%2$s,%1$s 14:00%2$s\n";
        List<List<String>> files = List.of(
                List.of("reservations", reservation.formatted(day, "")),
                List.of(
                        "seats",
                        "branch,area,label,closed_from,closed_until\nMain,Hall,A1,2099-01-13 09:00,2099-01-13 14:00\n"),
                List.of("openingHours", "branch,day,opens,closes\nMain,Mo-Fr,8:00,22:00\n"),
                List.of("bookingRules", "rule,value\nahead_from,07:00\n"));
        files.forEach(file -> assertThat(
                        imports(file.getFirst(), file.getLast()).get("problems").toString())
                .contains("need a time zone"));
        assertThat(imports("reservations", reservation.formatted(day.plusDays(1), "-06:00"))
                        .get("done")
                        .getAsBoolean())
                .isTrue();

        String withZone = "branch,day,opens,closes,time_zone\n,Mo-Fr,8:00,22:00,\nMain,,,,America/Chicago\n";
        assertThat(imports("openingHours", withZone).get("done").getAsBoolean()).isTrue();
        files.forEach(file -> assertThat(
                        imports(file.getFirst(), file.getLast()).get("done").getAsBoolean())
                .as(file.getFirst())
                .isTrue());
        assertThat(staff.get("/v1/reservations/2").get("start_time").getAsString())
                .isEqualTo(day.atTime(9, 0)
                        .atZone(ZoneId.of("America/Chicago"))
                        .toInstant()
                        .toString());
    }

    @Test
    void termsKeepWhatIsOmitted() {
        staff.ok("POST /v1/terms:set", "{'text':'Be quiet','url':'https://uni.example','translations':{'de':'Ruhe'}}");
        assertThat(staff.ok("POST /v1/terms:set", "{'translations':{'fr':'Silence'}}")
                        .toString())
                .contains("Be quiet", "uni.example", "Ruhe", "Silence");
        assertThat(staff.ok("POST /v1/terms:set", "{'url':'','translations':{'de':''}}")
                        .toString())
                .contains("Be quiet", "Silence")
                .doesNotContain("uni.example", "Ruhe");
    }

    @Test
    void featureKeepsTheNamesThatAreOmitted() {
        String set = "POST /v1/seatFeatures/own_lamp";
        staff.ok(set, "{'name':'Lamp','names':{'de':'Leuchte','fr':'Lumière'}}");
        assertThat(staff.ok(set, "{'name':'Light','names':{'fr':''}}").toString())
                .contains("Leuchte")
                .doesNotContain("Lumi");
    }

    @Test
    void messageDefaultsKeepWhatIsOmitted() {
        String set = "POST /v1/messageDefaults:set";
        JsonObject first = staff.ok(set, "{'choices':[{'topic':'OFFERS'}],'early_reminder_hours':24}");
        assertThat(staff.ok(set, "{'choices':[{'topic':'OFFERS'}]}")).isEqualTo(first);
        assertThat(staff.ok(set, "{'early_reminder_hours':24}")).isEqualTo(first);
    }
}
