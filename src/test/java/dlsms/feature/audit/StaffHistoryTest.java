package dlsms.feature.audit;

import static dlsms.pages.Librarian.PICTURES;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.StateRecord;
import dlsms.feature.loans.LoanScenario;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the activity log, seat history and translated place names on the staff pages, without PostgreSQL. */
@NeedsBrowser
@PageFixture(width = 1280, height = 900, librarian = true)
class StaffHistoryTest {

    private static WebNode node;
    private static Browser browser;
    private static SeatHistoryScenario history;
    private static ZoneId zone;

    @BeforeAll
    static void start() throws Exception {
        history = new SeatHistoryScenario(node, (path, body) -> byLena("POST", path, body));
        byLena("PATCH", "/v1/branches/Lane", "{'name_de':'Gasse','name_zh':'小巷图书馆'}");
        byLena("PATCH", "/v1/seats/" + history.second, "{'power':true,'note':'<b>New</b> lamp'}");
        byLena(
                "POST",
                "/v1/bookingRules:set",
                "{'branch':'Lane','minutes_max':240,'ahead_days_max':7,'ahead_from':'07:00'}");
        byLena("POST", "/v1/openingHours:setSpecialDays", specialDay());
        byLena("PATCH", "/v1/users/4", "{'blocked':true,'reason':'card lost'}");
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> !history.entries("query=lost").isEmpty());
        zone = ZoneId.of(WebNode.json(node.send(node.byStaff("/v1/branches/Lane/openDays")))
                .get("time_zone")
                .getAsString());
        browser.ask("localStorage.setItem('dlsms.branch', 'Lane')");
    }

    private static String specialDay() {
        return "{'branch':'Lane','special_days':[{'date':'%s'}]}"
                .formatted(LocalDate.now(ZoneOffset.UTC).plusDays(30));
    }

    private static void byLena(String verb, String path, String body) {
        String script = "const [verb, path, body] = arguments;"
                + " const { ask } = await import('/modules/shared/api/api.js');"
                + "await ask(path, { verb, body: JSON.parse(body) }); return 'done';";
        assertThat(browser.run(script, verb, path, body.replace('\'', '"')))
                .as(path)
                .isEqualTo("done");
    }

    private static void open(String page, String language) {
        browser.ask("localStorage.setItem('dlsms.language', arguments[0])", language);
        browser.open(node.uri("/staff?" + UUID.randomUUID() + "#" + page));
    }

    private static void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.isWiderThanWindow()).isFalse();
        browser.picture(PICTURES.resolve(picture + ".png"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            en | Lena Librarian moved Alice Johnson from A5 to A9: lamp broken | Erased person 3 sat down at A5
            de | Lena Librarian hat Alice Johnson von A5 auf A9 umgebucht: lamp broken | Hall · Gasse
            zh | Lena Librarian 将 Alice Johnson 从 A5 换到了 A9：lamp broken | 小巷图书馆
            """)
    void activityLogShowsEventsAsSentences(String language, String move, String other) {
        open("log", language);
        browser.await(".happened li", move);
        assertThat(browser.text())
                .containsOnlyOnce(move)
                .contains(other, "<b>New</b> lamp", "7:00")
                .doesNotContain("Charlie", "charlie", "{", "undefined", "null", "NaN", "did.", "_", "Optional");
        checkLayout("staff-happened-" + language);
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "de", "zh"})
    void everyEventRecordKindAndFieldHasATranslation(String language) {
        Stream<String> events = Stream.of(LibraryEvent.class.getPermittedSubclasses())
                .flatMap(StaffHistoryTest::kinds)
                .filter(kind ->
                        !List.of("Changed", "MessagesChanged", "TotalsAdded").contains(kind))
                .map(kind -> kind.equals("ClusterInitialized") ? "Founded" : kind);
        List<String> records = kinds(StateRecord.class)
                .map(kind -> kind.equals("CustomTexts") ? "OwnTexts" : kind)
                .toList();
        List<String> needed = Stream.of(
                        events,
                        Stream.of("Gap"),
                        Stream.of(Cause.values()).map(Cause::auditName),
                        records.stream().map(kind -> "some-" + kind))
                .flatMap(names -> names)
                .toList();
        String missing = """
                const [language, needed, records, rows] = arguments;
                const { texts } = (await import(`/texts/${language}/staff.js`)).default;
                const { recordKinds, unlistedFields } = await import('/modules/staff/audit/entry-texts.js');
                const fields = rows.flatMap(row => Object.keys(JSON.parse(row)))
                  .filter(name => !unlistedFields.includes(name) && !name.startsWith('name_'));
                return [...needed.filter(name => !texts[`did.${name}`]), ...records.filter(kind => !recordKinds[kind]),
                  ...fields.filter(name => !texts[`field.${name}`])].join();""";
        assertThat(browser.run(missing, language, needed, records, changedRows()))
                .as("what has no words")
                .isEqualTo("");
    }

    /** Uses a separate node, because the scenario advances the clock. */
    @Test
    void activityLogShowsLoansAndAllocationsAsSentences(@TempDir Path folder) throws Exception {
        String entries;
        try (var lending = WebNode.withSampleData(folder)) {
            Instant start = lending.testNode.clock.now();
            var story = new LoanScenario(lending, () -> {});
            story.untilFrozen();
            story.drawAndMoveUp();
            story.lendDirectly();
            entries = story.term
                    .staffReads("/v1/auditEntries?page_size=1000&start_time=" + start)
                    .toString();
        }
        open("log", "en");
        String told = browser.run("""
                const { describeEntry } = await import('/modules/staff/audit/entry-texts.js');
                const placeName = (branch, area) => area || branch;
                return JSON.parse(arguments[0]).entries.map(entry => describeEntry(entry, placeName))
                  .map(({ parts, details }) => [parts.map(part => part.text).join(''), ...details].join(' | '))
                  .join('\\n');
                """, entries).toString();
        assertThat(told)
                .contains("Alice Johnson applied for “Lockers for the summer”", "Basement / L01 was offered to Alice")
                .contains("Alice Johnson did not accept Basement / L01 in time", "Key K1")
                .contains("withdrew Basement / L01 from “Lockers for the summer”: Flooded")
                .doesNotContain("{", "undefined", "null", "did.", "removed place", "“”")
                .containsOnlyOnce("Not enrolled");
    }

    private static Stream<String> kinds(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(StaffHistoryTest::kinds)
                : Stream.of(type.getSimpleName());
    }

    private static List<String> changedRows() {
        return Stream.of("UserChanged", "SeatChanged", "PlaceChanged")
                .map(event -> history.entries("query=" + event)
                        .getFirst()
                        .get("after")
                        .getAsString())
                .toList();
    }

    private static void search(String field, String text, String summary) {
        browser.fill(".log-search [name=" + field + "]", text);
        browser.enter();
        browser.await("#log-summary", summary);
    }

    @Test
    void activityLogIsFilteredByUserSeatAndDay() {
        open("log", "en");
        search("who", "alice", "Alice Johnson (S2021001)");
        assertThat(browser.texts(".happened li")).allMatch(line -> line.contains("Alice Johnson"));
        search("seat", "a5", "4 events · Alice Johnson (S2021001) · A5 · Hall");
        checkLayout("staff-happened-found");
        search("who", "S2021002", "2 events · Bob Smith");
        browser.set(".log-search [name=first]", "2020-01-01");
        search("who", "", "No activity · A5");
        browser.set(
                ".log-search [name=first]",
                history.duringBreak.atZone(zone).toLocalDate().minusDays(1).toString());
        browser.set(
                ".log-search [name=last]",
                history.duringBreak.atZone(zone).toLocalDate().toString());
        browser.enter();
        browser.await(".happened li", "Alice Johnson took a break from A5");
        browser.set(".log-search [name=last]", "2020-01-01");
        search("who", "", "The last day can’t be before the first.");
        browser.pressText("Show all");
        browser.await(".happened li", "The servers were set up");
        search("seat", "Z1", "Lane has no seat “Z1”");
        search("who", "Charlie", "No one has the name, ID or card “Charlie”.");
        browser.fill(".log-search [name=seat]", "");
        search("who", "S20210", "There are several matches.");
        checkLayout("staff-happened-which");
        browser.pressText("Bob Smith (S2021002)");
        browser.await(".happened li", "Bob Smith cancelled A5");
    }

    private static void askFor(Instant moment) {
        ZonedDateTime there = moment.atZone(zone);
        browser.set("dialog [name=day]", there.toLocalDate().toString());
        browser.set("dialog [name=time]", "%02d:%02d".formatted(there.getHour(), there.getMinute()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            en | 1280 | Moved to A9 | Left early | No one was checked in
            de | 360 | Zu A9 gewechselt | Vorzeitig gegangen | niemand eingecheckt
            zh | 768 | 换到了 A9 | 提前离开 | 无人在此签到
            """)
    void staffSeeWhoSatAtASeat(String language, int width, String moved, String left, String nobody) {
        open("seats", language);
        Librarian.expandAreas(browser);
        browser.find(".seat-chip").sendKeys(Keys.SPACE);
        browser.find(".actions button").sendKeys(Keys.ENTER);
        browser.resize(width, 900);
        browser.press(".sat-when button");
        browser.awaitThat("const { value, max } = document.querySelector('[name=day]'); return value < max");
        askFor(history.duringBreak);
        browser.await(".sat .then", "Alice Johnson");
        assertThat(browser.find(".sat .then").getText()).contains("S2021001", moved);
        assertThat(browser.find(".sat .pair").getText()).contains("Bob Smith", left);
        checkLayout("staff-who-sat-" + language);
        askFor(history.between);
        browser.await(".sat .then", nobody);
        assertThat(browser.texts(".sat .pair b")).containsExactly("Alice Johnson", "Bob Smith");
        browser.press(".sat-day summary");
        checkLayout("staff-who-sat-nobody-" + language);
        browser.resize(1280, 900);
    }

    @Test
    void apiPagesThroughTheAuditLogWithoutPostgres() {
        history.assertApiResponses();
        var paged = new ArrayList<String>();
        String token = "";
        do {
            JsonObject page = WebNode.json(node.send(node.byStaff("/v1/auditEntries?page_size=7&page_token=" + token)));
            page.getAsJsonArray("entries").forEach(each -> paged.add(each.toString()));
            token = page.get("next_page_token").getAsString();
        } while (!token.isEmpty());
        assertThat(paged).hasSizeGreaterThan(70).doesNotHaveDuplicates();
        assertThat(history.entries("page_size=1000")).map(JsonObject::toString).endsWith(paged.toArray(String[]::new));
    }

    @Test
    void onlyBranchStaffCanReadASeatsHistory() {
        assertThat(node.send(node.by(5, history.staysPath(1))).statusCode()).isEqualTo(403);
        for (String branch : List.of("Main Library", "Lane")) {
            var rights = "{\"staff_of\":{\"branches\":[\"%s\"]}}".formatted(branch);
            assertThat(node.send(WebNode.patch(node.byStaff("/v1/users/5"), rights))
                            .statusCode())
                    .isEqualTo(200);
            assertThat(node.send(node.by(5, history.staysPath(1))).statusCode())
                    .isEqualTo(branch.equals("Lane") ? 200 : 403);
        }
        assertThat(node.send(node.byStaff(history.staysPath(8))).body()).contains("at most 7 days");
    }

    @Test
    void placesHaveANameInEachLanguage() {
        open("seats", "de");
        browser.await(".menu", "Gasse");
        browser.press(".tools button:nth-of-type(2)");
        assertThat(browser.find("dialog [name=name]").getDomProperty("value")).isEqualTo("Lane");
        assertThat(browser.find("dialog [name=name_de]").getDomProperty("value"))
                .isEqualTo("Gasse");
        checkLayout("staff-names");
        browser.keys(Keys.ESCAPE);
        browser.press(".area-card .edit-area");
        browser.fill("dialog [name=name_zh]", "大厅");
        browser.enter();
        browser.awaitNo("dialog");
        open("seats", "zh");
        browser.await(".area-card h2", "大厅");
        browser.open(node.uri("/"));
        browser.awaitThat("return document.body.textContent.includes('小巷图书馆')");
        browser.open(node.uri("/hall/codes.html?branch=Lane"));
        browser.await("body", "大厅");
        browser.ask("const script = document.createElement('script'); script.src = '/free.js';"
                + "script.dataset.language = 'de'; document.body.append(script);");
        browser.await(".dlsms-free li", "Gasse: ");
        String tooLong = "{\"name_zh\":\"%s\"}".formatted("馆".repeat(101));
        assertThat(node.send(WebNode.patch(node.byStaff("/v1/branches/Lane"), tooLong))
                        .body())
                .contains("name_zh");
    }
}
