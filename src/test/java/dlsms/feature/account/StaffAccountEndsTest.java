package dlsms.feature.account;

import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.patch;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.Policy;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.UserId;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.service.Call;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Staff schedule accounts to end, and a real node erases them. The tests are ordered steps of one scenario. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StaffAccountEndsTest {

    private static final int USERS_MAX = Policy.DEFAULT.usersMax();
    private static final Call BY_SYSTEM = Call.bySystem("", Duration.ofMinutes(1));

    private static WebNode node;
    private static Browser browser;
    private static AccountMaintenance upkeep;
    private static Path list;
    private static Instant beforeFilling;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        upkeep = new AccountMaintenance(node.testNode.gateway);
        list = Files.writeString(
                folder.resolve("all.csv"), "student_id\nS2021005\nS2021006\nS2021007\nS2021008\nS2021009\nS2021010\n");
        node.send(patch(node.byStaff("/v1/users/1"), "{\"email\":\"alice@uni.example\"}"));
        node.send(patch(node.byStaff("/v1/users/4"), "{\"group\":\"guests\"}"));
        Librarian.signIn(node, browser);
    }

    private static void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-accounts-" + picture + ".png"));
    }

    private static int figure(String name) {
        return json(node.send(node.byStaff("/v1/accountEnds"))).get(name).getAsInt();
    }

    /** Runs account upkeep, as a node does once a second, until the expected number of accounts are about to end. */
    private static void awaitEnding(int expected) {
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(3)).until(() -> {
            upkeep.startTasks();
            return node.testNode.gateway.read(
                            BY_SYSTEM, state -> state.accounts().expiringCount())
                    == expected;
        });
    }

    private static void propose(LibraryCommand command) {
        node.testNode.gateway.propose(BY_SYSTEM, command);
    }

    @Test
    @Order(1)
    void invalidRequestsEndNoAccounts() {
        String strangers = Base64.getEncoder().encodeToString("student_id\nX1\n".getBytes(StandardCharsets.UTF_8));
        assertThat(node.send(post(node.byStaff("/v1/users:findMissing"), "{\"file\":\"" + strangers + "\"}"))
                        .body())
                .contains("nobody in the table has an account");
        assertThat(node.send(post(node.byStaff("/v1/users:end"), "{\"user_ids\":[1,11]}"))
                        .body())
                .contains("account 11 can");
        assertThat(node.send(post(node.byStaff("/v1/users:end"), "{\"user_ids\":[1],\"days\":366}"))
                        .body())
                .contains("days is 1 to 365");
        assertThat(node.send(post(node.by(2, "/v1/users:end"), "{\"user_ids\":[1]}"))
                        .statusCode())
                .isEqualTo(403);
        String large = "{\"file\":\"" + strangers + "\"" + " ".repeat(2 << 20) + "}";
        assertThat(node.send(post(node.byStaff("/v1/users:findMissing"), large)).body())
                .contains("bytes outside the JSON field file");
        assertThat(figure("ending_count")).isZero();
    }

    @Test
    @Order(2)
    void staffCanEndAccountsMissingFromAnUploadedList() throws Exception {
        browser.open(node.uri("/staff#people"));
        browser.press("a.button[href='#accounts']");
        browser.await(".ending", "No accounts are due to expire.");
        browser.set("select[name=months]", "24");
        browser.pressText("Save");
        browser.await(".said", "Setting saved.");
        checkLayout("none");
        browser.press("#compare");
        browser.find("#table").upload(Files.writeString(list.resolveSibling("gap.csv"), "student_id,name\n,Ada\n"));
        browser.await("dialog", "This file can’t be used: row 2");
        assertThat(browser.complaints()).singleElement().asString().contains("findMissing", "400");
        browser.find("#table").upload(list);
        browser.await("dialog [role=status]", "4 people are missing");
        browser.find(".groups label:last-child input").sendKeys(Keys.SPACE);
        browser.await("dialog button.main", "Expire 3 accounts");
        checkLayout("missing");
        assertThat(figure("ending_count")).isZero();
        browser.press("dialog button.main");
        browser.await("h2.grow", "3 accounts will expire");
        checkLayout("ending");
        browser.press("tbody tr:last-child button");
        browser.await("h2.grow", "2 accounts will expire");
        assertThat(figure("unused_months")).isEqualTo(24);
        assertThat(node.send(node.request("/v1/library")).statusCode()).isEqualTo(200);
    }

    private static void fillTheCluster() {
        beforeFilling = node.testNode.clock.now();
        for (int from = 12; from <= USERS_MAX; from += 500) {
            List<LibraryCommand.UserRow> rows = IntStream.range(from, Math.min(from + 500, USERS_MAX + 1))
                    .mapToObj(number -> new LibraryCommand.UserRow("N" + number, UserChange.NONE, ""))
                    .toList();
            propose(new LibraryCommand.ImportUsers(rows, 1));
        }
        assertThat(figure("user_count")).isEqualTo(USERS_MAX);
    }

    @Test
    @Order(3)
    @Tier.Release
    void pagesWarnInEachLanguageWhenTheAccountLimitIsNear() {
        fillTheCluster();
        for (var title : List.of("de:Ablauf von Konten", "zh:账号注销", "en:Account expiry")) {
            browser.set(".menu footer select", title.substring(0, 2));
            browser.await("h1", title.substring(3));
            browser.find("tbody tr");
            browser.await(".alert.full", "100");
            checkLayout("full-" + title.substring(0, 2));
        }
        browser.press("nav a[href='#people']");
        browser.await(".alert.full a", "Expire old accounts");
        browser.await("tbody tr", "expires soon");
        checkLayout("people");
        assertThat(browser.complaints()).isEmpty();
        browser.open(URI.create("about:blank"));
    }

    @Test
    @Order(4)
    @Tier.Release
    void signInKeepsAnAccountAndErasingUnusedAccountsFreesCapacity() {
        String sits =
                "{\"user\":\"1\",\"end_time\":\"" + node.testNode.clock.now().plusSeconds(3_600) + "\"}";
        int past = json(node.send(post(node.byStaff("/v1/seats/1:sitDown"), sits)))
                .get("id")
                .getAsInt();
        String bob = "{\"student_id\":\"S2021002\",\"password\":\"password123\"}";
        assertThat(node.send(post(node.request("/v1/sessions"), bob)).statusCode())
                .isEqualTo(200);
        awaitEnding(1);
        endThirtyPercent();
        String newcomer = "{\"student_id\":\"X1\",\"name\":\"X\",\"password\":\"password123\"}";
        assertThat(node.send(post(node.request("/v1/users:register"), newcomer)).body())
                .contains("usersMax");

        node.testNode.clock.advance(Duration.ofDays(31));
        awaitEnding(0);
        assertThat(figure("user_count")).isEqualTo(70_000);

        assertThat(node.send(node.by(1, "/v1/sessions/current")).statusCode()).isEqualTo(401);
        assertThat(node.send(node.by(2, "/v1/sessions/current")).statusCode()).isEqualTo(200);
        for (String path : List.of("/v1/users/1", "/v1/reservations/" + past, "/v1/users/1/reservations")) {
            assertThat(node.send(node.byStaff(path)).body())
                    .contains("erased-1")
                    .doesNotContain("Alice");
        }
        assertThat(node.send(node.byStaff("/v1/auditEntries?user=1&end_time=" + beforeFilling))
                        .body())
                .contains("AccountEnds")
                .doesNotContain("Alice", "alice@", "S2021001");
        String again = "{\"student_id\":\"S2021001\",\"name\":\"Alice\",\"password\":\"password123\"}";
        JsonObject session = json(node.send(post(node.request("/v1/users:register"), again)));
        assertThat(session.getAsJsonObject("user").get("id").getAsInt()).isEqualTo(USERS_MAX + 1);
    }

    /**
     * Schedules accounts to end until there are 30,000, including Alice's. The API splits a list into several log
     * entries.
     */
    private static void endThirtyPercent() {
        String body = "{\"user_ids\":" + IntStream.range(401, 1_000).boxed().toList() + "}";
        assertThat(json(node.send(post(node.byStaff("/v1/users:end"), body)))
                        .get("ending_count")
                        .getAsInt())
                .isEqualTo(600);
        for (int from = 1_000; from < 30_400; from += 200) {
            propose(new AccountCommand.EndAccounts(
                    IntStream.range(from, from + 200).mapToObj(UserId::new).toList(), 30));
        }
    }
}
