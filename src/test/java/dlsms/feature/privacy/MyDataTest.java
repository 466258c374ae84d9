package dlsms.feature.privacy;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.feature.loans.AllocationFixture;
import dlsms.feature.messages.RecordingNotificationSender;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.integration.projection.PostgresUrl;
import dlsms.pages.Librarian;
import dlsms.servers.RealPostgres;
import dlsms.service.Call;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the personal data export for Alice, whose activity also involves other users. */
@Tier.All
class MyDataTest {

    private static final int CHARLIE = 3;
    private static final int DIANA = 4;
    private static final String OWN = "/v1/users/me/personalData";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Path PICTURES = Path.of("target/pictures/student");

    private static RealPostgres postgres;
    private static WebNode node;
    private static LaneLibrary lane;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        postgres = RealPostgres.start("my-data-test");
        node = WebNode.withPostgres(folder, PostgresUrl.parse(postgres.uri()));
        lane = new LaneLibrary(node);
        int seat = lane.addSeat("'area':'Hall','label':'H7'");
        int room = lane.addSeat("'area':'Rooms','label':'R1','people':4");
        lane.setRules("'no_shows_max':3,'no_show_days':30,'pause_days':7,'week_minutes_max':3000");
        useSeats(seat);
        meetOthers(seat, room);
        borrow();
        getMessages();
        change(ALICE, "{'group':'doctoral','email':'alice@uni.example','messages':'offers:mail','reason':'Asked us'}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(lane.get(ALICE, OWN).toString()).contains("Asked us"));
    }

    private static void useSeats(int seat) {
        lane.advanceAndAwait(16, lane.reserve(ALICE, seat), "NO_SHOW");
        lane.setCard(ALICE, "04A1");
        String visit = lane.reserve(ALICE, seat);
        lane.postAnonymously(
                "/v1/passages",
                "{'key':'%s','card':'04A1','direction':'IN','time':'%s'}"
                        .formatted(lane.createDeviceKey("GATE", ""), node.testNode.clock.now()));
        lane.postAs(ALICE, visit + ":checkIn", "{}");
        node.testNode.clock.advance(Duration.ofMinutes(90));
        lane.postAs(ALICE, visit + ":end", "{}");
    }

    private static void meetOthers(int seat, int room) {
        String guests = ",'guests':['S2021001','S2021003']";
        String over = LaneLibrary.path(lane.reserve(BOB, room, Duration.ofHours(5), guests));
        lane.postAs(CHARLIE, over + ":answer", "{'accept':true}");
        lane.postAs(BOB, over + ":cancel", "{}");
        String open = LaneLibrary.path(lane.reserve(BOB, room, Duration.ofHours(9), guests));
        lane.postAs(ALICE, open + ":answer", "{'accept':true}");
        String taken = lane.reserve(DIANA, seat);
        lane.postAs(ALICE, "/v1/waitlist", "{'seat_id':%d}".formatted(seat));
        lane.postAsStaff(taken + ":cancel", "{'reason':'Diana is ill'}");
    }

    private static void borrow() {
        var term = new AllocationFixture(node);
        List<Integer> lockers = term.lockers("L01-L02");
        term.apply(ALICE, term.announce(lockers.subList(0, 1)), lockers.subList(0, 1));
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        term.staff(
                "/v1/loans",
                "{'place_id':%d,'user':'1','first_day':'%s','last_day':'%s'}"
                        .formatted(lockers.getLast(), today, today.plusDays(90)));
    }

    private static void getMessages() {
        String browser = "{'endpoint':'%sprivate-path','p256dh':'private-key','auth':'private-auth'}";
        lane.postAs(
                ALICE, "/v1/users/me/pushSubscriptions", browser.formatted(RecordingNotificationSender.PUSH_SERVICE));
        String hash = node.testNode
                .gateway
                .read(system(), state -> state.user(new UserId(ALICE)))
                .orElseThrow()
                .passwordHash();
        var identity = new ExternalIdentity("https://login.uni.example", "a-4711");
        propose(new LibraryCommand.LinkPerson(identity, "S2021001", "Alice", UserChange.NONE, hash));
        for (int user : List.of(ALICE, CHARLIE)) {
            PersonalNotice notice = node.testNode
                    .useCases
                    .noticeList()
                    .list(system(), new UserId(user))
                    .getFirst();
            var mail = new QueuedMessage(
                    "m" + user, MessageChannel.MAIL, "", notice, notice.time().plusSeconds(9_000));
            propose(new MessagingCommand.QueueMessages(List.of(mail)));
        }
    }

    private static Call system() {
        return Call.bySystem("", TIMEOUT);
    }

    private static void propose(LibraryCommand command) {
        node.testNode.gateway.propose(system(), command);
    }

    private static void change(int user, String body) {
        var answer = node.send(WebNode.patch(node.byStaff("/v1/users/" + user), body.replace('\'', '"')));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    @AfterAll
    static void stop() {
        node.close();
        postgres.close();
    }

    private static List<String> column(JsonObject data, String list, String... fields) {
        return data.getAsJsonArray(list).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(row -> String.join(
                        " ",
                        Stream.of(fields)
                                .map(field -> row.get(field).getAsString())
                                .toList()))
                .map(String::strip)
                .toList();
    }

    @Test
    void exportContainsAllOfTheUsersData() {
        JsonObject data = lane.get(ALICE, OWN);
        assertThat(data.get("account").toString()).contains("alice@uni.example", "04A1", "offers:mail", "doctoral");
        assertThat(data.getAsJsonObject("account").getAsJsonArray("no_show_times"))
                .hasSize(1);
        assertThat(data.getAsJsonObject("passage").get("branch").getAsString()).isEqualTo("Lane");
        assertThat(column(data, "identities", "subject")).containsExactly("a-4711");
        assertThat(column(data, "push_subscriptions", "push_service")).containsExactly("push.example");
        assertThat(column(data, "reservations", "status")).containsExactly("COMPLETED", "NO_SHOW");
        assertThat(column(data, "invitations", "status")).containsExactly("CONFIRMED", "CANCELLED");
        assertThat(column(data, "waitlist_entries", "branch")).containsExactly("Lane");
        assertThat(column(data, "notices", "kind")).contains("SEAT_FREE", "INVITED", "NO_SHOW");
        assertThat(column(data, "waiting_messages", "id")).containsExactly("m1");
        assertThat(column(data, "audit_entries", "event", "by", "reason"))
                .contains("UserChanged library Asked us", "Reserved self", "Reserved other", "GuestConfirmed self")
                .anyMatch(row -> row.startsWith("WaiterNotified library"));
        assertThat(data.getAsJsonArray("incomplete")).isEmpty();
    }

    @Test
    void exportOmitsSecretsAndOtherUsersExceptTheHostsName() {
        assertThat(lane.get(ALICE, OWN).toString())
                .contains("Bob", "\"has_password\":true")
                .doesNotContain("$2", "private-", "S2021002", "S2021003", "Charlie", "Diana");
        // "somebody" is the name that this test's tokens give to every actor.
        assertThat(lane.get(ALICE, OWN).get("audit_entries").toString()).doesNotContain("somebody", "guests");
    }

    @Test
    void onlyTheUserAndLibraryWideStaffCanGetTheExport() {
        String hers = "/v1/users/" + ALICE + "/personalData";
        change(DIANA, "{'staff_of':{'branches':['Lane']}}");
        change(CHARLIE, "{'role':'OPERATOR'}");
        for (int other : List.of(BOB, CHARLIE, DIANA)) {
            assertThat(node.send(node.by(other, hers)).statusCode()).isEqualTo(403);
        }
        assertThat(node.send(node.request(hers)).statusCode()).isEqualTo(401);
        assertThat(node.send(node.byStaff("/v1/users/999/personalData")).statusCode())
                .isEqualTo(404);
        assertThat(node.send(node.by(ALICE, "/v1/privacyRecord")).statusCode()).isEqualTo(403);
        // An export by staff adds an entry, so it must come second.
        var ownEntries = lane.get(ALICE, OWN).get("audit_entries");
        assertThat(json(node.send(node.byStaff("/v1/users/student:S2021001/personalData")))
                        .get("audit_entries"))
                .isEqualTo(ownEntries);
    }

    @Test
    void privacyRecordMentionsLoansAndThePublicDrawPage() {
        assertThat(node.send(node.byStaff("/v1/privacyRecord")).body())
                .contains("long loans", "applications for places", "400 days after the loan", "/draw/N");
    }

    @Test
    @NeedsBrowser
    void userAndStaffCanDownloadTheExportFromTheirPages(@TempDir Path folder) throws Exception {
        try (var browser = new Browser(390, 1500)) {
            browser.open(node.uri("/#me"));
            browser.fill("input[name=student_id]", "S2021001");
            browser.fill("input[name=password]", "password123\n");
            browser.find(".my-data");
            assertThat(browser.ask("return performance.getEntriesByType('resource').map(each => each.name).join()"))
                    .asString()
                    .doesNotContain("my-data.js", "en-data.js", "personalData");
            show(browser, "en", "Last gate entry or exit");
            Path own = downloadsTo(browser, folder.resolve("own"));
            browser.keys(Keys.TAB, Keys.ENTER);
            assertThat(saved(own).get("reservations"))
                    .isEqualTo(lane.get(ALICE, OWN).get("reservations"));
            show(browser, "de", "Versäumte Reservierungen");
            show(browser, "zh", "操作日志");
            browser.run("localStorage.setItem('dlsms.language', 'en')");
            browser.press(".sign-out");
            browser.find("input[name=student_id]");
            staffSave(browser, folder.resolve("staff"));
        }
    }

    private static void show(Browser browser, String language, String text) {
        browser.run("localStorage.setItem('dlsms.language', arguments[0])", language);
        browser.open(node.uri("/?" + language + "#me"));
        browser.find(".my-data > summary").sendKeys(Keys.ENTER);
        browser.await(".stored", text);
        browser.awaitThat("return getComputedStyle(document.querySelector('.stored')).display === 'grid'");
        browser.run("document.querySelectorAll('.stored details').forEach(each => { each.open = true; })");
        browser.await(".stored [data-list=reservations]", "H7");
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.find(".stored").getText())
                .contains("alice@uni.example", "Asked us", "Basement / L01", "Basement / L02")
                .doesNotContain("{", "news.");
        assertThat(browser.isWiderThanWindow()).isFalse();
        browser.run("document.querySelectorAll('.stored details:not([data-list$=tions])')"
                + ".forEach(each => { each.open = false; }); document.querySelector('.my-data').scrollIntoView()");
        browser.picture(PICTURES.resolve("my-data-" + language + ".png"));
    }

    private static void staffSave(Browser browser, Path folder) throws Exception {
        Librarian.signIn(node, browser);
        browser.press("#menu-button");
        browser.press("nav a[href='#people']");
        browser.pressText("Alice Johnson");
        browser.find("dialog .seats-of li");
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-person-data.png"));
        downloadsTo(browser, folder);
        browser.pressText("Download personal data");
        assertThat(column(saved(folder), "identities", "subject")).containsExactly("a-4711");
    }

    private static Path downloadsTo(Browser browser, Path folder) throws Exception {
        Files.createDirectories(folder);
        browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
        return folder;
    }

    private static JsonObject saved(Path folder) {
        return await().atMost(TIMEOUT).ignoreExceptions().until(() -> read(folder), any -> true);
    }

    private static JsonObject read(Path folder) throws Exception {
        try (var files = Files.newDirectoryStream(folder, "library-data-S2021001-*.json")) {
            return JsonParser.parseString(Files.readString(files.iterator().next()))
                    .getAsJsonObject();
        }
    }
}
