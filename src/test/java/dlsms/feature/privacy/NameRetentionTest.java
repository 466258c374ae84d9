package dlsms.feature.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.core.backup.Restore;
import dlsms.core.model.Policy;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.DecodedRecords;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.RocksDatabase;
import dlsms.engine.raft.NodeId;
import dlsms.feature.reports.ReportScenario;
import dlsms.http.LaneLibrary;
import dlsms.http.WebNode;
import dlsms.integration.cache.AnswerCache;
import dlsms.integration.cache.CacheSettings;
import dlsms.integration.cache.RedisAddress;
import dlsms.integration.projection.PostgresUrl;
import dlsms.pages.Librarian;
import dlsms.server.tools.DataTools;
import dlsms.servers.RealPostgres;
import dlsms.servers.RealRedis;
import dlsms.service.TestNode;
import dlsms.tier.NeedsBrowser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code keep_names_days} removes personal data from all storage and leaves the report figures unchanged.
 * Zora keeps her account, and Yuri's is erased. The test searches all stored data before and after.
 */
@NeedsBrowser
class NameRetentionTest {

    private static final int DAYS = 30;
    private static final Set<String> ALL_STORES_EXCEPT_REDIS = Set.of("state", "log", "outbox", "backup", "postgres");
    private static final List<String> NEED_NAMES =
            List.of("people", "no_show_people", "frequent_no_show_people", "groups", "nameless_reservations");

    @TempDir
    private Path folder;

    private RealPostgres postgres;
    private RealRedis redis;
    private WebNode node;
    private Browser browser;
    private LaneLibrary lane;
    private ReportScenario history;

    private record Person(int number, String name, String id, String card, String mail) {

        List<String> words() {
            return List.of(name, id, card, mail);
        }

        /**
         * Returns a pattern that matches the user's number in a decoded record or a JSON row. It ignores "user_ids" in
         * the command that drops names, because that list has neither seats nor times.
         */
        String link() {
            return "user_id\\\\?\"?: ?" + number + "\\b";
        }
    }

    @BeforeEach
    void start() throws IOException {
        postgres = RealPostgres.start("names-go-test");
        redis = RealRedis.start("names-go-test");
        var patient = new CacheSettings(
                Duration.ofSeconds(5), Duration.ZERO, CacheSettings.DEFAULT.ttl(), 8 << 20, 1 << 20, 128);
        var cache = new AnswerCache.Settings(Optional.of(RedisAddress.of(redis.uri(), Optional.empty())), patient);
        node = new WebNode(TestNode.withPostgres(folder.resolve("node"), PostgresUrl.parse(postgres.uri()), cache));
        lane = new LaneLibrary(node);
        browser = new Browser(1280, 820);
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(browser).ifPresent(Browser::close);
        Optional.ofNullable(node).ifPresent(WebNode::close);
        Optional.ofNullable(redis).ifPresent(RealRedis::close);
        postgres.close();
    }

    @Test
    void retentionRemovesNamesEverywhereAndKeepsReportFigures() throws IOException {
        String early = LaneLibrary.path(lane.reserve(9, 1, Duration.ofDays(200), ""));
        history = new ReportScenario(node);
        Person zora = person("Zora Quill", "ZQ4711", "CARD77AA", "zora.quill@example.org");
        Person yuri = person("Yuri Pike", "YP0815", "CARD88BB", "yuri.pike@example.org");
        visit(zora, yuri);
        JsonObject report = report();
        setOnThePage();

        await(() -> assertThat(places(zora.link())).isEqualTo(ALL_STORES_EXCEPT_REDIS));
        assertThat(places("passage \\{")).contains("state", "log", "outbox", "backup");
        Stream.concat(zora.words().stream(), yuri.words().stream())
                .forEach(word -> assertThat(places(word)).as(word).isEqualTo(ALL_STORES_EXCEPT_REDIS));
        lane.postAsStaff("/v1/users/" + yuri.number() + ":erase", "{}");
        assertThat(places(yuri.name())).doesNotContain("backup");
        pass(Duration.ofDays(1));
        verify();
        assertThat(report()).isEqualTo(report);

        pass(Duration.ofDays(DAYS + 1));
        await(() -> assertThat(found(zora.link() + "|" + yuri.link() + "|passage \\{"))
                .isEmpty());
        assertThat(found(String.join("|", yuri.words()))).isEmpty();
        zora.words().forEach(word -> assertThat(places(word)).as(word).contains("state", "backup", "postgres"));
        assertThat(node.send(node.byStaff(early)).statusCode()).isEqualTo(200);
        assertSameFigures(report);
        verify();
        lane.postAsStaff("/v1/projection:rebuild", "{}");
        verify();
        await(() -> {
            pass(Duration.ofMinutes(10));
            assertThat(filesContain(yuri.name())).isFalse();
        });
        assertABackupHasTheTotals();
        readOnThePage();
    }

    private Person person(String name, String id, String card, String mail) {
        String account = "{'student_id':'%s','name':'%s','password':'password123'}".formatted(id, name);
        int number = lane.postAsStaff("/v1/users", account).get("id").getAsInt();
        history.change("/v1/users/" + number, "{'card':'%s','email':'%s'}".formatted(card, mail));
        return new Person(number, name, id, card, mail);
    }

    /** Zora enters through the gate and sits down. Yuri joins the waitlist for her seat, is notified, and takes it. */
    private void visit(Person zora, Person yuri) {
        pass(Duration.ofHours(2));
        lane.setRules("'week_minutes_max':600");
        int seat = lane.addSeat("'area':'" + ReportScenario.HALL + "'");
        String hers = LaneLibrary.path(lane.reserve(zora.number(), seat, Duration.ZERO, ""));
        String passage = "{'key':'%s','card':'%s','direction':'IN','time':'%s'}"
                .formatted(lane.createDeviceKey("GATE", ""), zora.card(), node.testNode.clock.now());
        JsonObject passed = lane.postAnonymously("/v1/passages", passage);
        assertThat(passed.keySet()).as("%s", passed).contains("effect");
        lane.postAs(zora.number(), hers + ":checkIn", "{}");
        lane.postAs(yuri.number(), "/v1/waitlist", "{'seat_id':" + seat + "}");
        lane.advanceAndAwait(40, hers, "CHECKED_IN");
        // Use a request id, because the state stores the response to such a request.
        node.send(WebNode.post(node.by(zora.number(), hers + ":end").header("Idempotency-Key", "hers"), "{}"));
        String his = LaneLibrary.path(lane.sitDown(yuri.number(), seat));
        // She names a time, because an entry for any time is kept while she waits.
        lane.postAs(
                zora.number(),
                "/v1/waitlist",
                "{'seat_id':%d,'desired_time':'%s'}"
                        .formatted(seat, node.testNode.clock.now().plus(Duration.ofMinutes(40))));
        lane.advanceAndAwait(30, his, "CHECKED_IN");
        lane.postAs(yuri.number(), his + ":end", "{}");
        pass(Duration.ofDays(1));
    }

    private void pass(Duration time) {
        node.testNode.clock.advance(time);
    }

    private static void await(ThrowingRunnable holds) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .untilAsserted(holds);
    }

    private String reportPath(String verb) {
        return "/v1/branches/Lane/report%s?first_day=%s&last_day=%s"
                .formatted(verb, history.monday.minusDays(7), history.monday.plusDays(7));
    }

    private JsonObject report() {
        return WebNode.json(node.send(node.byStaff(reportPath(""))));
    }

    private void assertSameFigures(JsonObject before) {
        JsonObject after = report();
        JsonObject summary = after.getAsJsonObject("summary");
        assertThat(summary.get("used").getAsInt()).isEqualTo(20);
        assertThat(after.get("nameless_reservations")).isEqualTo(summary.get("reservations"));
        assertThat(after.get("people").getAsInt()).isZero();
        assertThat(before.toString()).contains("\"waiters_told\":2");
        NEED_NAMES.forEach(before::remove);
        NEED_NAMES.forEach(after::remove);
        assertThat(after).isEqualTo(before);
        assertThat(node.send(node.byStaff(reportPath(":export") + "&format=CSV&table=MONTHS"))
                        .body())
                .contains("%s,%s,%s,13,"
                        .formatted(
                                history.monday.minusDays(7),
                                history.monday.plusDays(7),
                                summary.get("occupancy_percent").getAsDouble()));
    }

    private void verify() {
        assertThat(lane.postAsStaff("/v1/projection:verify", "{}").getAsJsonArray("differences"))
                .isEmpty();
    }

    private void assertABackupHasTheTotals() {
        byte[] backup = DecodedRecords.backup(node.testNode.database());
        Path restored = folder.resolve("restored");
        Restore.into(new Restore.Target(restored, new NodeId("n1"), "", false), new ByteArrayInputStream(backup));
        assertThat(DataTools.verify(restored).isValid()).isTrue();
        try (var database = new RocksDatabase(restored, new NodeId("n1"))) {
            LocalDate first = history.monday.minusDays(7);
            assertThat(new LibraryStore(database).totals("Lane", first, first.plusDays(14)))
                    .isNotEmpty()
                    .isEqualTo(new LibraryStore(database).totals("Lane", LocalDate.EPOCH, first.plusYears(9)));
            assertThat(new LibraryMachine(new LibraryStore(database), Policy.DEFAULT)
                            .history()
                            .nameRetention())
                    .isEqualTo(node.testNode.gateway.machine().history().nameRetention());
        }
    }

    private Set<String> places(String pattern) {
        return found(pattern).keySet();
    }

    /** Returns the records that match the pattern, grouped by where they are stored. */
    private Map<String, List<String>> found(String pattern) {
        Map<String, List<String>> places = DecodedRecords.of(node.testNode.database());
        places.put("backup", DecodedRecords.of(DecodedRecords.backup(node.testNode.database())));
        places.put("postgres", postgresRows());
        places.put("redis", List.of(redisValues()));
        places.replaceAll((place, records) ->
                records.stream().filter(Pattern.compile(pattern).asPredicate()).toList());
        places.values().removeIf(List::isEmpty);
        return places;
    }

    private List<String> postgresRows() {
        String all = postgres.queryValue(
                        "SELECT string_agg(format('SELECT to_jsonb(t)::text FROM projection.%I t', tablename), "
                                + "' UNION ALL ') FROM pg_tables WHERE schemaname = 'projection'")
                .orElse("SELECT ''");
        return postgres.queryValue("SELECT string_agg(line, chr(10)) FROM (" + all + ") AS lines (line)")
                .orElse("")
                .lines()
                .toList();
    }

    /** Returns the contents of Redis: only uncompressed seat lists and their index, all of which expire soon. */
    private String redisValues() {
        await(() -> {
            // Vary the query, because the node doesn't write an answer to Redis again if it has it in memory.
            Instant start = node.testNode.clock.now().plusSeconds(3_600);
            String when = "start_time=%s&end_time=%s".formatted(start, start.plusSeconds(3_600));
            assertThat(node.send(node.by(1, "/v1/branches/Lane/seats?" + when)).body())
                    .contains(ReportScenario.HALL);
            assertThat(readRedis()).contains(ReportScenario.HALL).doesNotContain(" stays ");
        });
        return readRedis();
    }

    private String readRedis() {
        return redis.command("EVAL", """
                local all = ''
                for _, key in ipairs(redis.call('KEYS', '*')) do
                  local left = redis.call('PTTL', key)
                  local lasts = (left == -1 or left > 120000) and ' stays ' or ' '
                  local isIndex = redis.call('TYPE', key).ok == 'zset'
                  local value = isIndex and table.concat(redis.call('ZRANGE', key, 0, -1)) or redis.call('GET', key)
                  all = all .. key .. lasts .. (value or '')
                end
                return all""", "0");
    }

    /**
     * Returns whether the database files contain the text. The log and the journal are uncompressed, so deleted text
     * shows up.
     */
    private boolean filesContain(String text) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("node/db"))) {
            for (Path file : files.toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException e) {
            return filesContain(text);
        }
    }

    private void setOnThePage() {
        assertThat(node.send(WebNode.patch(node.byStaff("/v1/settings"), "{\"keep_names_days\":-1}"))
                        .body())
                .contains("keep_names_days is 1 to 36500");
        assertThat(node.send(WebNode.patch(node.by(1, "/v1/settings"), "{\"keep_names_days\":1}"))
                        .statusCode())
                .isEqualTo(403);
        Librarian.signIn(node, browser);
        browser.open(node.uri("/staff#retention"));
        browser.await(".keep-names", "kept for 400 days");
        browser.fill("input[name=keep_names_days]", Integer.toString(DAYS));
        browser.enter();
        browser.await("dialog", "can’t be undone");
        checkLayout("ask");
        assertThat(node.testNode.gateway.machine().history().nameRetention().days())
                .isEqualTo(400);
        browser.enter();
        browser.await(".keep-names", "kept for 30 days");
        checkLayout("set");
    }

    private void readOnThePage() {
        browser.open(node.uri("/api"));
        browser.open(node.uri("/staff#reports/figures"));
        browser.fill("input[name=student_id]", "L1");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find(".all-figures");
        browser.set(".menu select.branch", "Lane");
        browser.await(".all-figures", ReportScenario.ATTIC);
        browser.pressText("Annual report");
        for (String[] each : new String[][] {
            {"de", "anonymisiert", "Berichte"}, {"zh", "已匿名化", "报表"}, {"en", "have been anonymised", "Reports"}
        }) {
            browser.set(".menu footer select", each[0]);
            browser.await("h1", each[2]);
            browser.set("input[name=first]", "");
            browser.set("input[name=last]", history.monday.plusDays(7).toString());
            browser.set("input[name=first]", history.monday.minusDays(40).toString());
            browser.await(".nameless", each[1]);
            browser.await("[data-question=board]", "ISO 11620");
        }
        assertThat(browser.text()).contains("The seat occupancy rate was").doesNotContain("People with no-shows\n");
        browser.resize(1280, ((Number) browser.ask("return document.documentElement.scrollHeight")).intValue());
        checkLayout("report");
    }

    private void checkLayout(String name) {
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-names-" + name + ".png"));
    }
}
