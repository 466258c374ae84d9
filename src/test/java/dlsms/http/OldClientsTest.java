package dlsms.http;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.feature.account.Access;
import dlsms.service.TestNode;
import dlsms.wire.v1.Branch;
import dlsms.wire.v1.ListNoticesResponse;
import dlsms.wire.v1.Notice;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link ReleasedClientsIT} runs the real clients, and compares the pinned schemas with the released documents. */
class OldClientsTest {

    private static final String SIGN_IN = "{\"student_id\":\"S2021001\",\"password\":\"password123\"}";

    private static final OldClients SAMPLE = new OldClients(() -> """
            # A comment
            Room name? mode?=A,B modes?=A,B best?:Desk desks?:Desk byName?{}:Desk labels?{} pair?:Pair
            Desk state=FREE,TAKEN note?
            Pair first:Desk
            """);

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            known fields         | {name:'a', mode:'B', labels:{de:'x'}}        | {name:'a', mode:'B', labels:{de:'x'}}
            later field          | {name:'a', floor:{number:3}}                 | {name:'a'}
            in an object         | {best:{state:'FREE', lamp:true}}             | {best:{state:'FREE'}}
            in a list            | {desks:[{state:'FREE', lamp:true}]}          | {desks:[{state:'FREE'}]}
            in a map             | {byName:{x:{state:'FREE', lamp:true}}}       | {byName:{x:{state:'FREE'}}}
            later optional value | {name:'a', mode:'C'}                         | {name:'a'}
            list of values       | {modes:['A', 'C', 'B']}                      | {modes:['A', 'B']}
            required by object   | {name:'a', best:{state:'NEW', note:'n'}}     | {name:'a'}
            required by element  | {desks:[{state:'NEW'}, {state:'TAKEN'}]}     | {desks:[{state:'TAKEN'}]}
            required by entry    | {byName:{x:{state:'NEW'}, y:{state:'FREE'}}} | {byName:{y:{state:'FREE'}}}
            required twice       | {name:'a', pair:{first:{state:'NEW'}}}       | {name:'a'}
            required but absent  | {desks:[{note:'n'}]}                         | {desks:[]}
            """)
    void whatTheClientWouldRefuseIsOmitted(String name, String today, String expected) {
        assertThat(SAMPLE.restrict("Room", today).map(JsonParser::parseString))
                .contains(JsonParser.parseString(expected));
    }

    @Test
    void responseThatRequiresALaterValueCannotBeRepresented() {
        assertThat(SAMPLE.restrict("Pair", "{first:{state:'NEW'}}")).isEmpty();
    }

    @Test
    void responseOfALaterMethodIsUnchanged() {
        Branch branch = Branch.newBuilder().setId("main").build();
        assertThat(SAMPLE.restrictedJsonOf(branch))
                .contains(ResponseBody.of(branch).plain().toString());
    }

    @Test
    void noticesOfLaterKindsAreOmittedOnlyForTheReleaseThatLacksThem() {
        var notices = ListNoticesResponse.newBuilder();
        for (Notice.Kind kind : List.of(Notice.Kind.DRAW_WON, Notice.Kind.SEAT_FREE)) {
            notices.addNoticesBuilder().setKind(kind).getCreateTimeBuilder().setSeconds(1);
        }

        assertThat(OldClients.of("0.3").restrictedJsonOf(notices.build()).orElseThrow())
                .contains("SEAT_FREE")
                .doesNotContain("DRAW_WON");
        assertThat(OldClients.of("0.4").restrictedJsonOf(notices.build()).orElseThrow())
                .contains("SEAT_FREE", "DRAW_WON");
    }

    /** If a field that old clients require became optional, the objects without it would be hidden from them. */
    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4"})
    void pinnedFieldsStillHaveTheirSchemasAndAreStillRequired(String release) {
        Map<String, List<String>> today = withoutValues(PinnedSchemas.of(OpenApiValidator.DOCUMENT));
        assertThat(withoutValues(PinnedSchemas.ofRelease(release)))
                .hasSizeGreaterThan(100)
                .allSatisfy((schema, fields) -> assertThat(today.get(schema)).containsAll(fields));
    }

    private static Map<String, List<String>> withoutValues(List<String> lines) {
        return lines.stream()
                .map(line -> List.of(line.replaceAll("=\\S*", "=").split(" ")))
                .collect(Collectors.toMap(List::getFirst, words -> words));
    }

    @Test
    void onlyTheOldUserAgentGetsTheSchemasOfTheSelectedRelease() throws IOException {
        var clients = OldClients.of("0.3");
        try (var node = start(clients)) {
            JsonObject old = json(node.send(post(old(node.request("/v1/sessions")), SIGN_IN), ofText()));
            assertThat(old.getAsJsonObject("user").keySet()).contains("name").doesNotContain("local_suspensions");

            var current = node.request("/v1/sessions").header("User-Agent", "OpenAPI-Generator/1.1/java");
            JsonObject session = json(node.send(post(current, SIGN_IN)));
            assertThat(session.getAsJsonObject("user").keySet()).contains("name", "local_suspensions");
            assertThat(clients.callCount()).isEqualTo(1);
        }
    }

    @Test
    void settingRulesKeepsThoseThatTheClientCannotSee() throws IOException {
        try (var node = start(OldClients.of("0.3"))) {
            var staff = JsonCalls.staff(node);
            staff.ok("POST /v1/bookingRules:set", "{'minutes_min':30, 'minutes_max':60, 'gap_minutes':15}");
            staff.ok("POST /v1/bookingRules:set", "{'branch':'Main Library', 'extensions_max':2}");

            String changed = "{\"minutes_max\":90}";
            var set = node.send(post(old(staff.request("/v1/bookingRules:set")), changed), ofText());
            var anonymous = node.send(post(old(node.request("/v1/bookingRules:set")), changed), ofText());

            assertThat(set.statusCode()).as(set.body()).isEqualTo(200);
            assertThat(anonymous.statusCode()).isEqualTo(401);
            assertThat(staff.get("/v1/bookingRules")
                            .getAsJsonArray("booking_rules")
                            .get(0)
                            .toString())
                    .contains("\"minutes_max\":90", "\"gap_minutes\":15")
                    .doesNotContain("minutes_min", "extensions_max");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.3", "0.4"})
    void rulesForWeekdaysAreNeitherListedNorReplaced(String release) throws IOException {
        try (var node = start(OldClients.of(release))) {
            var staff = JsonCalls.staff(node);
            staff.ok("POST /v1/bookingRules:set", "{'minutes_max':60, 'limits_for_desk_staff':true}");
            staff.ok("POST /v1/bookingRules:set", "{'weekdays':['SUNDAY'], 'minutes_max':30, 'gap_minutes':5}");
            JsonObject before = staff.get("/v1/bookingRules");

            JsonObject listed = json(node.send(old(staff.request("/v1/bookingRules")), ofText()));
            assertThat(listed.keySet()).containsExactly("booking_rules");
            assertThat(listed.getAsJsonArray("booking_rules"))
                    .singleElement()
                    .asString()
                    .contains("\"minutes_max\":60");
            String changed =
                    listed.getAsJsonArray("booking_rules").get(0).toString().replace(":60", ":70");
            node.send(post(old(staff.request("/v1/bookingRules:set")), changed), ofText());

            JsonObject after = staff.get("/v1/bookingRules");
            assertThat(after.remove("revision")).isNotEqualTo(before.remove("revision"));
            assertThat(after).hasToString(before.toString().replace(":60", ":70"));
        }
    }

    @Test
    void hiddenRulesAreKeptInAnySpellingOfTheScope() throws IOException {
        try (var node = start(OldClients.of("0.3"))) {
            var staff = JsonCalls.staff(node);
            staff.ok("POST /v1/bookingRules:set", "{'branch':'Main Library', 'group':'Law', 'gap_minutes':5}");

            String changed = "{\"branch\":\" main library\", \"group\":\"Law\", \"minutes_max\":70}";
            node.send(post(old(staff.request("/v1/bookingRules:set")), changed), ofText());

            assertThat(staff.get("/v1/bookingRules").getAsJsonArray("booking_rules"))
                    .singleElement()
                    .asString()
                    .contains("\"minutes_max\":70", "\"gap_minutes\":5");
        }
    }

    @Test
    void everyKindOfResponseIsRestricted() throws IOException {
        var clients = new OldClients(() -> """
                ListSeatsResponse seats:Seat
                Seat id
                SeatsChange complete
                User role=STAFF
                """);
        try (var node = start(clients)) {
            largeListsDoNotShareTheirEncodingOrTag(node);

            try (var events = events(node, old(node.by(ALICE, "/v1/branches/Main%20Library/live")))) {
                Optional<String> first =
                        events.lines().filter(line -> line.startsWith("data: ")).findFirst();
                assertThat(first).contains("data: {\"complete\":true}");
            }

            HttpResponse<String> unreadable = node.send(old(node.by(ALICE, "/v1/users/me")));
            assertThat(unreadable.statusCode()).isEqualTo(406);
            assertThat(json(unreadable).get("reason").getAsString()).isEqualTo("CLIENT_TOO_OLD");

            HttpResponse<String> refused = node.send(old(node.by(ALICE, "/v1/branches?unknown=1")));
            assertThat(json(refused).keySet()).containsExactly("title", "status", "detail", "reason", "details");

            assertThat(node.send(node.request("/v1/free")).headers().allValues("Vary"))
                    .contains("User-Agent");
        }
    }

    private static void largeListsDoNotShareTheirEncodingOrTag(WebNode node) {
        String path = "/v1/branches/-/seats";
        HttpResponse<String> current = node.send(node.by(ALICE, path));
        String tag = current.headers().firstValue("ETag").orElseThrow();

        HttpResponse<String> old = node.send(old(node.by(ALICE, path)).header("If-None-Match", tag), ofText());
        assertThat(json(old).getAsJsonArray("seats"))
                .hasSameSizeAs(json(current).getAsJsonArray("seats"))
                .allSatisfy(seat -> assertThat(seat.getAsJsonObject().keySet()).containsExactly("id"));
        assertThat(node.send(node.by(ALICE, path)).body()).isEqualTo(current.body());
    }

    private WebNode start(OldClients clients) throws IOException {
        return new WebNode(TestNode.withSampleData(folder), 0, Access.SignInConfig.PASSWORD_ONLY, clients);
    }

    private static HttpRequest.Builder old(HttpRequest.Builder request) {
        return request.header("User-Agent", "OpenAPI-Generator/1/java");
    }

    /** With an explicit body handler, {@link WebNode} doesn't validate the response against today's document. */
    private static HttpResponse.BodyHandler<String> ofText() {
        return HttpResponse.BodyHandlers.ofString();
    }

    private static BufferedReader events(WebNode node, HttpRequest.Builder request) {
        return new BufferedReader(new InputStreamReader(node.open(request).body(), StandardCharsets.UTF_8));
    }
}
