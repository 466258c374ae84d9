package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dlsms.arch.DocumentedError;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.Refusal;
import dlsms.http.WebNode;
import dlsms.integration.auth.AccountProblem;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that every refusal reason has a text in each language. refusals.md lists the texts for editors. */
@NeedsBrowser
@PageFixture
class RefusalTextsTest {

    private static final Path PAGE = Path.of("src/test/resources/refusals.md");
    private static final Path MADE = Path.of("target/refusals.md");

    private static final List<String> LANGUAGES = List.of("en-GB", "de", "zh");

    /**
     * The reasons that the HTTP port returns before it has found a method, and the page's own for a missing response.
     */
    private static final List<String> WITHOUT_METHOD = List.of(
            "BAD_REQUEST",
            "NOT_FOUND",
            "METHOD_NOT_ALLOWED",
            "REQUEST_ENTITY_TOO_LARGE",
            "INTERNAL_SERVER_ERROR",
            "OTHER_SITE",
            "NO_ANSWER");

    /** A sample API error text, which users see only if the page has no text for the reason. */
    private static final String DETAIL = "a learner is far behind";

    private static final Map<String, String> EXAMPLES = Map.ofEntries(
            Map.entry("start_time", "2099-12-24T14:00:00Z"),
            Map.entry("end_time", "2099-12-24T16:00:00Z"),
            Map.entry("possible_from_time", "2099-12-24T16:00:00Z"),
            Map.entry("status", "CANCELLED"),
            Map.entry("field", "name"),
            Map.entry("limit", "200"),
            Map.entry("max", "100000"),
            Map.entry("reservations", "3"),
            Map.entry("hours_max", "24"),
            Map.entry("days_max", "366"),
            Map.entry("check_in_late_minutes", "15"),
            Map.entry("minutes_min", "15"),
            Map.entry("gap_minutes", "60"),
            Map.entry("turnover_minutes", "15"),
            Map.entry("open_minutes_max", "1200"),
            Map.entry("reserve_before_days", "1"),
            Map.entry("extensions_max", "2"),
            Map.entry("minutes_max", "240"),
            Map.entry("start_step_minutes", "15"),
            Map.entry("ahead_hours_max", "72"),
            Map.entry("ahead_days_max", "3"),
            Map.entry("day_minutes_max", "240"),
            Map.entry("day_reservations_max", "2"),
            Map.entry("week_minutes_max", "1200"),
            Map.entry("week_reservations_max", "5"),
            Map.entry("slots", "08:00-13:00, 13:00-18:00"),
            Map.entry("length_step_minutes", "30"),
            Map.entry("reserve_before_minutes", "120"),
            Map.entry("cancel_before_minutes", "120"),
            Map.entry("extend_within_minutes", "30"),
            Map.entry("month_minutes_max", "2400"),
            Map.entry("month_reservations_max", "10"),
            Map.entry("term_minutes_max", "6000"),
            Map.entry("term_reservations_max", "30"),
            Map.entry("groups_only", "doctoral, staff"),
            Map.entry("groups_excluded", "guest"),
            Map.entry("people_min", "3"),
            Map.entry("people", "8"),
            Map.entry("confirmations_min", "2"),
            Map.entry("guest", "S2021009"),
            Map.entry("place", "Basement / L01"),
            Map.entry("groups", "doctoral, staff"),
            Map.entry("extend_within_days", "30"),
            Map.entry("extension_days", "30"),
            Map.entry("entries", "3"),
            Map.entry("seats", "3"),
            Map.entry("open_reservations_max", "5"));

    /** Example details for the reasons that the default examples don't fit. */
    private static final Map<String, Map<String, String>> OWN_EXAMPLES =
            Map.of("BAD_TIME", Map.of("field", "start_time"), "LIMIT_REACHED", Map.of("limit", "usersMax"));

    private static final String SAY = """
            const { useZone } = await import('/modules/shared/base/times.js');
            const { refusalText } = await import('/modules/shared/api/refusals.js');
            useZone('UTC');
            return JSON.parse(arguments[0]).map(refusalText);
            """;

    private WebNode node;
    private Browser browser;

    @Test
    void everyRefusalReasonHasTheDocumentedMessageInEachLanguage() throws Exception {
        List<JsonObject> refused = refused();
        assertThat(refused.stream().map(each -> each.get("reason").getAsString()))
                .containsAll(Arrays.stream(Refusal.values()).map(Enum::name).toList());
        var said = new ArrayList<List<String>>();
        for (String language : LANGUAGES) {
            browser.open(node.uri("/icon.svg"));
            browser.run("localStorage.setItem('dlsms.language', arguments[0])", language);
            browser.open(node.uri("/icon.svg"));
            said.add(((List<?>) browser.run(SAY, new Gson().toJson(refused)))
                    .stream().map(Object::toString).toList());
        }
        assertThat(said)
                .allSatisfy(texts -> assertThat(texts)
                        .hasSize(refused.size())
                        .noneMatch(text -> text.contains("{") || text.equals(DETAIL) || text.contains("undefined")));
        Files.writeString(MADE, document(refused, said));
        assertThat(PAGE).as("cp %s %s", MADE, PAGE).hasSameTextualContentAs(MADE);
    }

    private static List<JsonObject> refused() throws IOException {
        Stream<JsonObject> ofMethods = DocumentedError.readAll(Path.of("")).stream()
                .map(error -> problem(error.reason(), examples(error.reason(), error.details())));
        Stream<JsonObject> others = WITHOUT_METHOD.stream().map(reason -> problem(reason, Map.of()));
        Stream<JsonObject> ofCases = Stream.of(
                problem("BAD_TEXT", Map.of("field", "password")),
                problem("BUSY", Map.of("limit", "loginFailuresMax")),
                problem("BUSY", Map.of("limit", "emailCodesMax")),
                problem("BUSY", Map.of("limit", "mailServer")),
                problem("BUSY", Map.of("limit", "testNotificationsMax")),
                problem("BUSY", Map.of("limit", "disk-reserve")),
                problem("BUSY", Map.of("limit", "wrongScreenCodesMax")),
                problem("BUSY", Map.of("limit", "unknownGuestsMax")),
                problem("LIMIT_REACHED", Map.of("limit", "guestsMax", "max", "20")),
                problem("LIMIT_REACHED", Map.of("limit", "wishesMax", "max", "20")),
                problem("LIMIT_REACHED", Map.of("limit", "allocationPlacesMax", "max", "2000")),
                problem("BUSY", Map.of("limit", "directoryFailuresMax")));
        Stream<JsonObject> ofUniversity = Arrays.stream(AccountProblem.values())
                .map(fault -> problem("CREDENTIALS_WRONG", Map.of("account", fault.name())));
        return Stream.of(ofMethods, others, ofCases, ofUniversity)
                .flatMap(each -> each)
                .toList();
    }

    /** Returns example values for the details that a table row lists. */
    private static Map<String, String> examples(String reason, String names) {
        Map<String, String> usual = Pattern.compile("\\w+")
                .matcher(names)
                .results()
                .map(name -> name.group())
                .filter(EXAMPLES::containsKey)
                .distinct()
                .collect(Collectors.toMap(name -> name, EXAMPLES::get));
        var all = new TreeMap<>(usual);
        all.putAll(OWN_EXAMPLES.getOrDefault(reason, Map.of()));
        return all;
    }

    private static JsonObject problem(String reason, Map<String, String> details) {
        var problem = new JsonObject();
        problem.addProperty("reason", reason);
        problem.addProperty("detail", DETAIL);
        problem.addProperty("retry_after_ms", 30_000);
        problem.add("details", new Gson().toJsonTree(details));
        return problem;
    }

    private static String document(List<JsonObject> refused, List<List<String>> said) {
        String rows = IntStream.range(0, refused.size())
                .mapToObj(at -> "| `" + refused.get(at).get("reason").getAsString() + "` | "
                        + said.stream().map(texts -> texts.get(at)).collect(Collectors.joining(" | ")) + " |\n")
                .collect(Collectors.joining());
        return """
                # What people read when something is refused

                The pages' sentence for each reason in docs/api/api.md, with example values. After a change of
                the section `refusals` of a language file, run `bin/test RefusalTextsTest`. It writes the new
                version of this file to `target/refusals.md` and fails until you copy it here.

                | reason | English | Deutsch | 中文 |
                |---|---|---|---|
                """ + rows;
    }
}
