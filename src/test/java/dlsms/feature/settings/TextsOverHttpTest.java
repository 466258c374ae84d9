package dlsms.feature.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.tier.Tier;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the library's own texts and the translated names of places. */
@Tier.All
class TextsOverHttpTest extends SingleNodeTestBase {

    static final String WELSH = """
        {"language": {"name": "Cymraeg", "direction": "ltr", "formats": "cy-GB"},
         "app": {"name": "<Sedd> \\"$1\\""}, "widget": {"closed": "ar gau", "gone": "hen"}}""";

    private JsonCalls staff() {
        return JsonCalls.staff(node);
    }

    private String page(String path) {
        return node.send(node.request(path).header("Accept-Language", "qaa, cy-GB;q=0.9"))
                .body();
    }

    private String upload(String tag, String file) {
        String content = Base64.getEncoder().encodeToString(file.getBytes(UTF_8));
        return staff().send("POST /v1/texts/" + tag + "/file", "{'content':'" + content + "'}")
                .body();
    }

    private String download(String tag) {
        return new String(
                Base64.getDecoder()
                        .decode(staff().get("/v1/texts/" + tag + "/file")
                                .get("content")
                                .getAsString()),
                UTF_8);
    }

    @Test
    void oneFileAddsALanguage() {
        assertThat(page("/texts/cy/widget.js")).doesNotContain("Cymraeg");
        assertThat(upload("CY", WELSH)).contains("\"cy\"", "widget:gone");
        assertThat(page("/texts/cy/widget.js"))
                .contains("Cymraeg", "ar gau", "{{free}}")
                .doesNotContain("gone");
        assertThat(page("/")).contains("lang=\"cy\"", "<title>&lt;Sedd&gt; &quot;$1&quot;</title>");
        assertThat(page("/manifest.webmanifest")).contains("\"<Sedd> \\\"$1\\\"\"");
        for (String path :
                List.of("/staff", "/hall", "/draw", "/rooms", "/link.html", "/hall/codes.html", "/hall/here.html")) {
            assertThat(page(path)).contains("lang=\"cy\"").doesNotContain("{{");
        }
        assertThat(upload("cy", download("cy"))).contains("\"unknown_keys\":[]");
        assertThat(node.testNode.gateway.machine().customTexts().getFirst().texts())
                .hasSize(5);
        staff().ok("DELETE /v1/texts/cy", "");
        assertThat(page("/texts/cy/widget.js")).doesNotContain("Cymraeg");
    }

    @Test
    void completeFileFitsInOneRequest() {
        node.addLanguage("lb", download("de").replace("\"Deutsch\"", "\"Lëtzebuergesch\""));
        assertThat(node.testNode.gateway.translations().choose("lb").section("staff"))
                .isEqualTo(node.testNode.gateway.translations().choose("de").section("staff"));
        assertThat(staff().get("/v1/auditEntries?query=TextsSet").toString())
                .contains("text_count")
                .hasSizeLessThan(2_000);
    }

    @Test
    void invalidFilesChangeNothing() {
        assertThat(upload("cy", download("en"))).contains("language:name is English");
        assertThat(upload("cy", "{\"widget\":{\"free\":\"{{x}}\"}}"))
                .contains("language:name is missing", "widget:free has the unknown");
        assertThat(upload("Welsh", WELSH)).contains("must be a language tag");
        assertThat(upload("de", "{}")).contains("no known text");
        assertThat(upload("de", " ".repeat(750_001))).contains("languageFileBytesMax");
        assertThat(node.testNode.gateway.machine().customTexts()).isEmpty();
    }

    @Test
    void fileMayHaveManyKeysOfOtherReleases() {
        assertThat(upload("de", "{\"widget\":{\"closed\":\"zu\"," + entries(3_000, "", "x") + "}}"))
                .doesNotContain("BAD_VALUE");
        assertThat(download("de")).contains("\"zu\"");
    }

    @Test
    void retiredTextsAreAcceptedButNotUsed() {
        String file = "{\"student\":{\"news.unblocked\":\"Alles frei\",\"news.title\":\"Neues hier\"}}";

        assertThat(upload("de", file)).doesNotContain("BAD_VALUE");

        assertThat(node.testNode.gateway.translations().choose("de").section("student"))
                .containsValue("Neues hier")
                .doesNotContainValue("Alles frei");
    }

    @Test
    void manyUnknownKeysAreInvalidInput() {
        for (String text : List.of("", "x")) {
            var response = staff().send("PATCH /v1/texts/en", "{'texts':{" + entries(50_000, "a:", text) + "}}");
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("unknownTextKeysMax");
        }
        assertThat(upload("de", "{\"widget\":{\"closed\":\"zu\"," + entries(50_000, "", "x") + "}}"))
                .contains("LIMIT_REACHED", "ownTextsCharsMax");
        assertThat(staff().send("PATCH /v1/texts/en", "{'texts':{" + entries(2_000, "a".repeat(400), "") + "}}")
                        .body())
                .contains("BAD_VALUE", "commandBytesMax");
        assertThat(node.testNode.gateway.machine().customTexts()).isEmpty();
    }

    private static String entries(int count, String prefix, String text) {
        return IntStream.range(0, count)
                .mapToObj(number -> "\"" + prefix + number + "\":\"" + text + "\"")
                .collect(Collectors.joining(","));
    }

    @Test
    void textOfAnotherReleaseCanBeRemoved() {
        upload("cy", WELSH);

        staff().ok("PATCH /v1/texts/cy", "{'texts':{'widget:gone':''}}");

        assertThat(node.testNode.gateway.machine().customTexts().getFirst().texts())
                .doesNotContainKey("widget:gone");
    }

    @Test
    void administratorsOverrideAndResetSingleTexts() {
        String change = "{'texts':{'widget:closed':'shut'}}";
        JsonCalls manager = JsonCalls.account(node, "m", "{'staff_of':{'all_branches':true,'role':'MANAGER'}}");
        assertThat(manager.send("PATCH /v1/texts/en", change).statusCode()).isEqualTo(403);
        JsonCalls.account(node, "a", "{'staff_of':{'role':'ADMINISTRATOR'}}").ok("PATCH /v1/texts/en", change);
        assertThat(page("/texts/en/widget.js")).contains("shut");
        assertThat(page("/texts/de/widget.js")).doesNotContain("shut");
        var before = node.testNode.gateway.translations();
        JsonCalls.student(node, "s");
        assertThat(node.testNode.gateway.translations())
                .as("after an unrelated write")
                .isSameAs(before);
        staff().ok("PATCH /v1/texts/en", change.replace("shut", ""));
        assertThat(page("/texts/en/widget.js")).doesNotContain("shut");
    }

    @Test
    void placesHaveNamesInAnyLanguage() {
        String patch = "PATCH /v1/branches/Main Library";
        staff().ok(patch, "{'name_zh':'总馆','names':{'de':'Haupt','pt_br':'Central','cy':'Prif'}}");
        var branch = staff().ok(patch, "{'names':{'cy':''},'name':'Ignored','update_mask':'names'}");
        assertThat(branch.getAsJsonObject("names").keySet()).containsExactlyInAnyOrder("de", "pt-BR", "zh");
        assertThat(branch.get("name_de").getAsString()).isEqualTo("Haupt");
        assertThat(page("/v1/free")).contains("\"pt-BR\":\"Central\"").doesNotContain("Ignored");
        assertThat(staff().send(patch, "{'names':{'Welsh':'Prif'}}").body()).contains("must be a language tag");
        assertThat(staff().send(patch, "{'names':['Prif']}").body()).contains("must be a JSON object");
    }

    @Test
    void polishFileAsWeblateSavesItIsAccepted() {
        String file = """
            {"language": {"name": "Polski", "direction": "ltr", "formats": "pl-PL"}, "student":
             {"span.days_one": "{{count}} dzień",
             "span.days_few": "{{count}} dni", "span.days_many": "{{count}} dni"}}""";

        assertThat(upload("pl", file)).doesNotContain("BAD_VALUE");
        assertThat(page("/texts/pl/student.js")).contains("dzień");
        assertThat(upload("pl", download("pl"))).doesNotContain("BAD_VALUE");
    }

    @Test
    void defaultLanguageAppliesWhereTheReadersOwnIsUnavailable() {
        assertThat(staff().outcome("PATCH /v1/library", "{'default_language':'cy'}"))
                .isEqualTo("BAD_VALUE");
        staff().ok("PATCH /v1/library", "{'default_language':'de'}");

        assertThat(node.send(node.request("/").header("Accept-Language", "ja")).body())
                .contains("lang=\"de\"");
        assertThat(node.send(node.request("/").header("Accept-Language", "fr")).body())
                .contains("lang=\"fr\"");
        staff().ok("PATCH /v1/library", "{'default_language':''}");
        assertThat(node.send(node.request("/")).body()).contains("lang=\"en\"");
    }
}
