package dlsms.feature.audit;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.http.JsonCalls;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.integration.projection.PostgresUrl;
import dlsms.pages.Librarian;
import dlsms.servers.RealPostgres;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how staff search the audit log, with PostgreSQL. */
@Tier.All
class AuditLogOverHttpTest {

    private static final String SEARCH = "/v1/auditEntries?query=Card%20lost";

    private static final int MORE_THAN_A_PAGE = 210;

    private static RealPostgres postgres;
    private static WebNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = RealPostgres.start("audit-log-over-http-test");
        node = WebNode.withPostgres(folder, PostgresUrl.parse(postgres.uri()));
        for (int each = 0; each < MORE_THAN_A_PAGE; each++) {
            change("{\"group\":\"group %d\"}".formatted(each));
        }
        change("{\"blocked\":true,\"reason\":\"Card lost\"}");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(
                        () -> assertThat(node.send(node.byStaff(SEARCH)).body()).contains("\"reason\":\"Card lost\""));
    }

    private static void change(String body) {
        var request = node.byStaff("/v1/users/" + ALICE)
                .header("Content-Type", "application/json")
                .method("PATCH", BodyPublishers.ofString(body));
        assertThat(Librarian.ask(node, request).statusCode()).isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        node.close();
        postgres.close();
    }

    private static JsonObject entries(String query) {
        return json(node.send(node.byStaff(SEARCH + query)));
    }

    @Test
    void listOfChangesHasAnEntryWithItsReasonForEachReservation() {
        JsonCalls staff = JsonCalls.staff(node);
        Instant start = node.testNode.clock.now().plus(Duration.ofDays(1));
        String series = "{'user':'%d','weeks':3,'reservations':[{'seat_id':1,'start_time':'%s','end_time':'%s'}]}"
                .formatted(WebNode.BOB, start, start.plusSeconds(3_600));
        String changes =
                staff.ok("POST /v1/reservations:batchCreate", series).getAsJsonArray("reservations").asList().stream()
                        .map(each -> "{'reservation_id':%s,'cancel':true}"
                                .formatted(each.getAsJsonObject().get("id")))
                        .collect(Collectors.joining(","));

        staff.ok("POST /v1/reservations:change", "{'reason':'Carpet','changes':[%s]}".formatted(changes));

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                staff.get("/v1/auditEntries?query=Carpet").getAsJsonArray("entries"))
                        .extracting(
                                entry -> entry.getAsJsonObject().get("event").getAsString())
                        .containsExactly("Cancelled", "Cancelled", "Cancelled"));
    }

    @Test
    void auditEntryShowsTheActorTheChangeAndTheReason() {
        JsonObject found = entries("&user=student:S2021001")
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject();
        assertThat(found.get("event").getAsString()).isEqualTo("UserChanged");
        assertThat(found.get("text").getAsString()).isEqualTo("id 1, blocked: false → true");
        assertThat(found.get("reason").getAsString()).isEqualTo("Card lost");
        assertThat(found.get("actor").getAsString()).isEqualTo("somebody");
    }

    @Test
    void pagingReturnsAllAuditEntries() {
        String path = "/v1/auditEntries?page_size=7&page_token=";
        String token = "";
        int count = 0;
        do {
            JsonObject page = json(node.send(node.byStaff(path + token)));
            count += page.getAsJsonArray("entries").size();
            token = page.get("next_page_token").getAsString();
        } while (!token.isEmpty());
        var all = json(node.send(node.byStaff("/v1/auditEntries?page_size=1000")));
        assertThat(count).isEqualTo(all.getAsJsonArray("entries").size()).isGreaterThan(30);
        assertThat(node.send(node.byStaff(path + "MTIz")).statusCode()).isEqualTo(400);
    }

    @Test
    void auditEntriesAreFilteredByTime() {
        assertThat(entries("&end_time=2020-01-01T00:00:00Z").getAsJsonArray("entries"))
                .isEmpty();
        assertThat(entries("&start_time=2020-01-01T00:00:00Z").getAsJsonArray("entries"))
                .hasSize(1);
    }

    @Test
    void seatHistoryIsTheSameWithAndWithoutPostgres() {
        change("{\"blocked\":false}");
        new SeatHistoryScenario(node, new LaneLibrary(node)::postAsStaff).assertApiResponses();
    }

    /** The audit log contains personal data of all users. */
    @Test
    void studentsCannotReadTheAuditLog() {
        assertThat(node.send(node.by(ALICE, "/v1/auditEntries")).statusCode()).isEqualTo(403);
    }

    @Test
    @NeedsBrowser
    void staffPageSearchesTheAuditLog() throws Exception {
        try (var browser = new Browser(1280, 820)) {
            Librarian.signIn(node, browser);
            browser.open(node.uri("/icon.svg")); // otherwise the end of the sign-in would restart the search
            browser.open(node.uri("/staff#log"));
            // A search with several pages must not affect the next search.
            browser.await("#log-summary", "Latest ");
            browser.pressText("Show more");
            browser.await(".happened li", "The servers were set up");
            browser.fill("#content input[name=reason]", "card LOST");
            browser.fill("#content input[name=who]", "S2021001");
            browser.press("#content form button");
            browser.await(".happened li:only-child", "somebody blocked Alice Johnson: Card lost");
            browser.picture(Librarian.PICTURES.resolve("staff-log-search.png"));
            assertThat(browser.barriers()).isEmpty();
            browser.pressText("Show all");
            browser.await("#log-summary", "Latest ");
        }
    }
}
