package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TermsOverHttpTest extends SingleNodeTestBase {

    private static final String SET = "POST /v1/terms:set";

    @Test
    void bothApisRefuseUntilTheUserAccepts() {
        JsonCalls staff = JsonCalls.staff(node);
        JsonCalls ann = JsonCalls.student(node, "ann");
        staff.ok(SET, "{'text':'Be quiet.'}");
        Instant now = node.testNode.clock.now();
        String wanted = "{'seat_id':1,'start_time':'%s','end_time':'%s'}".formatted(now, now.plusSeconds(3_600));
        assertThat(ann.outcome("POST /v1/reservations", wanted)).isEqualTo("TERMS_NOT_ACCEPTED");
        assertThat(ann.send("POST /reservations", wanted).body()).contains("terms of use first");

        ann.ok("POST /v1/terms:accept", "{'version':1}");
        staff.ok("PATCH /v1/users/student:ann", "{'email':'ann@uni.example'}");
        staff.ok("PATCH /v1/library", "{'name':'Library'}");
        assertThat(ann.get("/v1/terms").get("version").getAsInt()).isOne();
        assertThat(ann.send("POST /reservations", wanted).statusCode()).isEqualTo(201);
    }

    @Test
    void onlyAdministratorsSetTermsAndBadInputIsRefused() {
        JsonCalls manager = JsonCalls.account(node, "m", "{'staff_of':{'all_branches':true,'role':'MANAGER'}}");
        JsonCalls administrator = JsonCalls.account(node, "a", "{'staff_of':{'role':'ADMINISTRATOR'}}");
        String longest = "条".repeat(20_000);
        assertThat(manager.outcome(SET, "{'text':'Be quiet.'}")).isEqualTo("NOT_ALLOWED");
        administrator.ok(SET, "{'text':'" + longest + "'}");
        for (String bad : List.of("{'text':'x" + longest + "'}", "{'text':'a\\bc'}", "{'url':'javascript:go()'}")) {
            assertThat(administrator.outcome(SET, bad)).isEqualTo("BAD_VALUE");
        }
    }

    @Test
    void acceptanceRecordsTheTranslationThatWasRead() {
        JsonCalls staff = JsonCalls.staff(node);
        JsonCalls ann = JsonCalls.student(node, "ann");
        staff.ok(SET, "{'text':'Be quiet.','translations':{'de':'Ruhe,\\nbitte.','es':'Silencio.','fr':' '}}");

        assertThat(ann.get("/v1/terms").get("translations"))
                .hasToString("{\"de\":\"Ruhe,\\nbitte.\",\"es\":\"Silencio.\"}");
        assertThat(ann.outcome("POST /v1/terms:accept", "{'version':1,'language':'fr'}"))
                .isEqualTo("TERMS_CHANGED");
        ann.ok("POST /v1/terms:accept", "{'version':1,'language':'DE'}");
        assertThat(staff.get("/v1/users/student:ann").get("terms_language").getAsString())
                .isEqualTo("de");
        assertThat(staff.ok(SET, "{'text':'No food.'}").toString()).doesNotContain("Ruhe");
    }

    @Test
    void requestWithoutTranslationsKeepsThemUnlessTheyAreOutdated() {
        JsonCalls staff = JsonCalls.staff(node);
        String translated = "{'text':'Be quiet.','translations':{'de':'Ruhe.'}}";
        staff.ok(SET, translated);
        for (String keeping : List.of(
                "{'text':'Be quiet.','url':'https://library.example/terms'}",
                "{'text':'Be quiet!','correction':true}")) {
            assertThat(staff.ok(SET, keeping).toString()).contains("Ruhe.");
        }
        for (String removing : List.of(
                "{'text':'No food.'}",
                "{'text':'Be quiet.','correction':true,'translations':{'de':''}}",
                "{'text':'','url':'https://library.example/terms','correction':true}",
                "{}")) {
            staff.ok(SET, translated);
            assertThat(staff.ok(SET, removing).toString()).doesNotContain("Ruhe.");
        }
    }

    @Test
    void badTranslationsAreRefused() {
        String tooMany = Stream.of("de", "fr", "es", "en", "zh")
                .map(tag -> "'" + tag + "':'" + "x".repeat(20_000) + "'")
                .collect(Collectors.joining(","));

        for (String bad : List.of(
                "'German':'x'",
                "'DE':'x'",
                "'de-DE':'x'",
                "'pl':'x'",
                "'de':'a\\u001fb'",
                "'de':'" + "x".repeat(20_001) + "'",
                tooMany)) {
            assertThat(JsonCalls.staff(node).outcome(SET, "{'text':'a','translations':{" + bad + "}}"))
                    .isEqualTo("BAD_VALUE");
        }
        assertThat(JsonCalls.staff(node).outcome(SET, "{'translations':{'de':'x'}}"))
                .isEqualTo("BAD_VALUE");
    }
}
