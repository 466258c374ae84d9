package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.feature.seats.SeatTimes;
import dlsms.http.JsonCalls;
import dlsms.http.SampleSettings;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The free times of rooms: on the public page, from the staff's setting to a reservation, and at the desk. */
@NeedsBrowser
@PageFixture
class RoomTimesPageTest {

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    private static final String PAGE = "/rooms?branch=Main%20Library";
    private static final String MARKUP = "<b>G2</b>";

    /** A browser that blocks third-party cookies does this in a frame. */
    private static final String BLOCK_STORAGE_IN_FRAMES = """
            if (self !== top) {
              for (const name of ['localStorage', 'sessionStorage']) {
                Object.defineProperty(window, name, { get() { throw new DOMException('', 'SecurityError'); } });
              }
              addEventListener('message', ({ data, source }) => source.postMessage(
                JSON.stringify(document.querySelector(data)?.getBoundingClientRect() ?? null), '*'));
            }""";

    /** Returns the position in the window of an element in the frame, or null. */
    private static final String FIND_IN_FRAME = """
            const frame = document.querySelector('iframe');
            frame.contentWindow.postMessage(arguments[0], '*');
            const box = await new Promise((resolve) => {
              onmessage = ({ data }) => resolve(JSON.parse(data));
              setTimeout(resolve, 500);
            });
            const { x, y } = frame.getBoundingClientRect();
            return box ? [x + box.x + box.width / 2, y + box.y + box.height / 2].map(Math.round) : null;""";

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;
    private JsonCalls staff;
    private LocalDate today;
    private HttpServer website;

    @BeforeEach
    void furnish() throws IOException {
        today = LocalDate.now(ZONE).plusDays(1);
        alice.travelTo(at(0, "09:05"));
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/openingHours:set", """
                {'time_zone':'Europe/Berlin','week':[{'opens':'08:00','closes':'20:00',
                 'days':['MONDAY','TUESDAY','WEDNESDAY','THURSDAY','FRIDAY','SATURDAY','SUNDAY']}]}""");
        staff.ok("PATCH /v1/seats/3", "{'group_room':true,'people':6,'label':'G1'}");
        staff.ok("PATCH /v1/seats/4", "{'group_room':true,'people':4,'label':'" + MARKUP + "'}");
        alice.othersTake(3, at(0, "10:00"), Duration.ofMinutes(90));
        alice.othersTake(4, at(1, "08:00"), Duration.ofHours(2));
        website = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        website.start();
    }

    @AfterEach
    void stopWebsite() {
        website.stop(0);
    }

    @Test
    void roomForSomeGroupsIsMarkedAsRestricted() {
        staff.ok("PATCH /v1/branches/Main Library", "{'public_room_times':true}");
        staff.ok("PATCH /v1/seats/16", "{'group_room':true,'people':8,'label':'Staff room'}");
        staff.ok(
                "POST /v1/bookingRules:set",
                "{'branch':'Main Library','area':'Group Study Zone','groups_only':'faculty'}");
        alice.open(PAGE);

        browser.await("[data-seat='16'] h3", "Restricted to certain groups");
        assertThat(browser.texts(".restricted")).hasSize(1);
        assertThat(browser.text()).doesNotContain("faculty");
        alice.check("room-times-restricted");
        browser.goDark();
        alice.check("room-times-restricted-dark");
    }

    @Test
    void staffPublishTheTimesAndAVisitorOfTheirWebsiteReservesOne() {
        alice.open(PAGE);
        browser.await("main", "Free times are shown after you sign in.");
        alice.check("room-times-off");
        String code = turnOnAsLibrarian();

        browser.resize(390, 780);
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", BLOCK_STORAGE_IN_FRAMES));
        browser.open(onWebsite(code));
        findInFrame("a.free");
        browser.picture(Librarian.PICTURES.resolve("room-times-embedded.png"));
        tapInFrame(".days button:nth-child(2)");
        tapInFrame(link(4, 1, "10:00"));
        browser.await(".sign-in", "Sign in to reserve Room " + MARKUP);
        browser.await(".sign-in", "10:00 AM – 8:00 PM");
        alice.checkLightAndDark("room-times-sign-in");
        assertThat(browser.ask("return location.origin + '/'"))
                .isEqualTo(node.uri("/").toString());
        alice.signIn("S2021001", "password123");
        browser.await(".sheet h2", MARKUP);
        alice.check("room-times-after-sign-in");
        assertThat(browser.texts("[role=alert]")).isEmpty();
        browser.press(".sheet .main");

        await().until(() -> !alice.reservations().isEmpty());
        assertThat(alice.reservations()).singleElement().satisfies(made -> {
            assertThat(made.get("seat_id").getAsInt()).isEqualTo(4);
            assertThat(Instant.parse(made.get("start_time").getAsString())).isEqualTo(at(1, "10:00"));
            assertThat(Instant.parse(made.get("end_time").getAsString())).isEqualTo(at(1, "12:00"));
        });
    }

    @Test
    void phoneListsEachRoomsFreeAndClosedTimesAndAsksOnlyForTheCachedOnes() {
        publish();
        staff.ok("PATCH /v1/seats/3", "{'monitor':true}");
        staff.ok("PATCH /v1/seats/4", "{'monitor':false}");
        staff.ok("PATCH /v1/seats/5", "{'group_room':true,'people':8,'label':'A full room','monitor':false}");
        alice.othersTake(5, at(0, "09:05"), Duration.ofMinutes(655));
        close(4, at(0, "09:00"), at(0, "15:00"));
        closeLibrary(today.plusDays(2));
        staff.ok("POST /v1/publicNotices:set", "{'text':'No <i>lift</i>','end_time':'%s'}".formatted(at(1, "08:00")));
        browser.resize(390, 844);
        List<String> requests = node.recordRequests();
        alice.open(PAGE);
        browser.await("[data-seat='4'] h3", MARKUP);

        assertThat(browser.texts("[data-seat='3'] a.free")).containsExactly("Now – 10:00 AM", "11:30 AM – 8:00 PM");
        assertThat(browser.texts("[data-seat='4'] :is(.closed, .free)"))
                .containsExactly("Closed: Now – 3:00 PM", "3:00 PM – 8:00 PM");
        assertThat(browser.ask("return [...document.querySelectorAll('a.free')]"
                        + ".every(each => each.getBoundingClientRect().right <= innerWidth)"))
                .as("no free time needs scrolling sideways")
                .isEqualTo(true);
        browser.await(".rooms li:last-child", "Not free on this day. Next:");
        browser.await(".branch", "Open: 8:00 AM – 8:00 PM.");
        browser.await(".public-notice", "No <i>lift</i>");
        alice.checkLightAndDark("room-times-phone");

        browser.set(".filters select", "6");
        browser.awaitNo("[data-seat='4']");
        browser.press(".filters [value=monitor]");
        browser.awaitNo("[data-seat='5']");
        browser.find("[data-seat='3']");
        browser.resize(1_366, 768);
        alice.checkLightAndDark("room-times-desk");
        browser.press(".days button:nth-child(3)");
        browser.await(".branch .card", "Closed on this day.");
        assertThat(requests).filteredOn(path -> path.startsWith("/v1/")).containsOnly("/v1/roomTimes");
        assertThat(browser.complaints()).isEmpty();

        alice.open(PAGE + "&lang=de");
        browser.await("h1", "Freie Gruppenräume");
        assertThat(browser.find("a.free").getDomAttribute("href")).startsWith("./?lang=de#room/");
        browser.awaitNavigation(() -> browser.press(".languages [lang=en]"));
        browser.await("h1", "Free group rooms");
    }

    @Test
    void chosenDayAndFilterOutlastTheWayBackFromTheSignInPage() {
        publish();
        alice.open(PAGE);
        browser.press(".days button:nth-child(2)");
        browser.set(".filters select", "6");
        browser.awaitNo("[data-seat='4']");
        browser.press(link(3, 1, "08:00"));
        browser.await(".sign-in", "Sign in to reserve");

        browser.back();
        browser.find(".days");
        browser.awaitNavigation(() -> browser.ask("location.reload()")); // in case the browser has kept the page

        browser.find(link(3, 1, "08:00"));
        browser.awaitNo("[data-seat='4']");
    }

    @Test
    void signedInStudentSeesThatARoomIsClosedRatherThanReserved() {
        close(3, at(0, "14:00"), at(0, "16:00"));
        browser.resize(390, 844);
        alice.signIn("/");
        followLink(3, 0, "11:30", "14:00");

        browser.await(".sheet .day-shut", "Closed: 2:00 PM – 4:00 PM");
        assertThat((String) browser.ask("return document.querySelector('.sheet .day').ariaLabel"))
                .contains("11:30")
                .doesNotContain("4:00");
        alice.checkLightAndDark("room-closed-for-student");
    }

    @Test
    void deskSeesARoomsWeekAndReservesFreeTimeWithMouseAndKeyboard() {
        int monday = 8 - today.getDayOfWeek().getValue();
        String item = "'seat_id':3,'start_time':'%s','end_time':'%s'";
        staff.ok(
                "POST /v1/reservations:batchCreate",
                "{'user':'1','people':6,'weeks':2,'reservations':[{%s}]}"
                        .formatted(item.formatted(at(monday, "14:00"), at(monday, "16:00"))));
        replaceRules("{'approval_hours':24,'turnover_minutes':15}");
        JsonCalls.student(node, "dilan")
                .ok(
                        "POST /v1/reservations",
                        "{'people':4,%s}".formatted(item.formatted(at(monday + 1, "16:00"), at(monday + 1, "18:00"))));
        close(3, at(monday + 3, "17:00"), at(monday + 3, "20:00"));
        closeLibrary(today.plusDays(monday + 4));
        browser.resize(1_366, 768);
        Librarian.signIn(node, browser);
        browser.press("option[value='Main Library']");
        browser.press(".views [value=week]");
        browser.set("[name=week-room]", "3");
        browser.press(".days [aria-label='Next week']");

        browser.await(column(monday) + " .stay", "Alice Johnson +5");
        browser.await(column(monday) + " .stay", "recurring");
        browser.await(column(monday + 1) + " .stay", "needs approval");
        browser.await(column(monday + 3) + " .is-closed", "Closed: Painting");
        browser.await(column(monday + 4) + " .is-closed", "Closed: Easter");
        alice.checkLightAndDark("room-week");

        alice.tabTo(column(monday) + " .vacant:last-child");
        browser.keys(Keys.ENTER);
        assertThat(formPeriod()).containsExactly(today.plusDays(monday).toString(), "16:15", "18:15");
        browser.press("dialog .close");
        browser.press(column(monday + 3) + " .vacant"); // in the middle of 08:00 to 17:00
        assertThat(formPeriod().get(1)).isIn("12:00", "12:30");
        browser.fill("dialog input[name=who]", "S2021002");
        browser.press("dialog .people button");
        browser.press("dialog button.main");
        browser.await(column(monday + 3) + " .stay", "Bob Smith");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void signedInStudentGoesStraightToTheRoomAndIsToldIfTheRulesRefuseItsTime() {
        publish();
        replaceRules("{'ahead_days_max':1}");
        alice.signIn("/");
        alice.open(PAGE);
        browser.press("[data-seat='4'] a.free");
        browser.await(".sheet h2", MARKUP);
        assertThat(browser.texts("[role=alert]")).isEmpty();

        alice.open(PAGE);
        browser.press(".days button:nth-child(4)");
        browser.press(link(3, 3, "08:00"));
        browser.await(".day-note", "Can be reserved from");
        alice.check("room-times-too-early");

        alice.open(PAGE);
        alice.open("/#room/9999/%d/%d"
                .formatted(at(1, "10:00").getEpochSecond(), at(1, "11:00").getEpochSecond()));
        browser.await("[role=alert]", "can’t be reserved at the moment");
    }

    @Test
    void freeTimeLeadsToTheFixedSlotInWhichItStarts() {
        publish();
        replaceRules("{'slots':'08:00-12:00, 12:00-16:00, 16:00-20:00'}");
        alice.signIn("/");
        alice.open(PAGE);
        browser.press(".days button:nth-child(2)");
        browser.press(link(3, 1, "08:00"));
        browser.await(".sheet .main", "8:00 AM – 12:00 PM");
        assertThat(browser.texts("[role=alert]")).isEmpty();

        followLink(3, 1, "14:00", "15:00");
        browser.await(".sheet .main", "12:00 PM – 4:00 PM");
        assertThat(browser.texts("[role=alert]")).isEmpty();

        alice.open(PAGE);
        browser.press("[data-seat='4'] a.free");
        browser.await(".sheet .main", "until 12:00 PM");
        assertThat(browser.texts("[role=alert]")).as("in a slot that has begun").isEmpty();
    }

    @Test
    void studentIsToldOfATimeOutsideTheLinkedOneOrOfAnotherRoom() {
        alice.signIn("/");
        Map.of(
                        "{'start_step_minutes':90}", "10:30 AM – 11:30 AM",
                        "{'minutes_min':120}", "10:00 AM – 12:00 PM")
                .forEach((rules, offered) -> {
                    replaceRules(rules);
                    followLink(3, 1, "10:00", "11:00");
                    browser.await(".sheet .main", offered);
                    browser.await("[role=alert]", "can’t be reserved at the moment");
                });

        replaceRules("{}");
        followLink(3, 0, "09:30", "10:30");
        browser.await(".sheet .main", "9:30 AM – 10:00 AM");
        browser.await("[role=alert]", "can’t be reserved at the moment");

        staff.ok("PATCH /v1/seats/5", "{'retired':true}");
        followLink(5, 1, "10:00", "11:00");
        browser.find(".dock");
        browser.await("[role=alert]", "can’t be reserved at the moment");
    }

    @Test
    void studentIsOfferedAStayThatTheRulesAllowWithinTheFreePeriod() {
        alice.signIn("/");
        Map.of(
                        "{'start_step_minutes':90}", "10:30 AM – 12:30 PM",
                        "{'minutes_max':30}", "10:00 AM – 10:30 AM")
                .forEach((rules, offered) -> {
                    replaceRules(rules);
                    followLink(3, 1, "10:00", "20:00");
                    browser.await(".sheet .main", offered);
                    assertThat(browser.texts("[role=alert]")).as(rules).isEmpty();
                });
    }

    @Test
    void linkedPeriodKeepsItsEnd() {
        alice.othersTake(4, at(1, "14:55"), Duration.ofHours(1));
        alice.signIn("/");
        followLink(4, 0, "09:00", "10:00");
        browser.await(".sheet .main", "until 10:00 AM");
        assertThat(browser.texts("[role=alert]"))
                .as("in an hour that has begun")
                .isEmpty();

        followLink(4, 1, "14:00", "14:55");
        browser.await(".sheet .main", "2:00 PM – 2:55 PM");
        assertThat(browser.texts("[role=alert]")).as("before a reservation").isEmpty();
    }

    @Test
    void linkedRoomIsTheFirstPreferenceInADailyDraw() {
        replaceRules("{'daily_draw':true,'ahead_days_max':1,'ahead_from':'18:00'}");
        alice.signIn("/");
        followLink(3, 1, "10:00", "11:00");
        browser.await(".daily", "Room G1");
        assertThat(browser.texts("[role=alert]")).isEmpty();
        browser.press(".sheet .main");
        browser.await(".sheet .main", "Update my entry");

        node.testNode.clock.advance(Duration.ofHours(9));
        await().atMost(Duration.ofMinutes(1)).until(() -> !alice.reservations().isEmpty());
        assertThat(alice.reservations().getFirst().get("seat_id").getAsInt()).isEqualTo(3);
    }

    @Test
    void freeTimeAfterManyReservationsOfTheRoomCanBeReserved() {
        publish();
        for (int hour = 0; hour <= SeatTimes.TAKEN_PERIODS_MAX; hour++) {
            alice.othersTake(3, at(1, "08:00").plus(Duration.ofHours(hour)), Duration.ofHours(1));
        }
        alice.othersTake(3, at(2, "12:00"), Duration.ofHours(1));
        alice.signIn("/");
        alice.open(PAGE);
        browser.press(".days button:nth-child(3)");
        browser.press(link(3, 2, "08:00"));
        browser.await(".sheet .main", "8:00 AM – 10:00 AM");
        browser.await(".sheet small", "12:00 PM");
        alice.check("room-times-busy-room");
        browser.press(".sheet .main");

        await().until(() -> !alice.reservations().isEmpty());
        assertThat(alice.reservations().getFirst().get("seat_id").getAsInt()).isEqualTo(3);
    }

    @Test
    void browserRefusesToFrameTheStudentsPage() {
        browser.open(onWebsite("<iframe src='%s'></iframe>".formatted(node.uri("/"))));

        await().until(() -> browser.complaints().toString().contains("frame-ancestors 'none'"));
    }

    /** Returns the code for embedding the page. */
    private String turnOnAsLibrarian() {
        browser.resize(1_280, 900);
        Librarian.signIn(node, browser);
        browser.press("option[value='Main Library']");
        browser.press("a[href='#seats']");
        browser.pressText("Free times of group rooms");
        browser.press("[name=public_room_times]");
        browser.await("dialog code", "<iframe");
        browser.picture(Librarian.PICTURES.resolve("room-times-staff.png"));
        assertThat(browser.barriers()).isEmpty();
        String code = browser.texts("dialog code").getLast();
        browser.pressText("Save");
        browser.await(".said", "saved");
        browser.awaitResponses();
        alice.open("/icon.svg");
        browser.run("await fetch('/v1/sessions/current', { method: 'DELETE' }); localStorage.clear()");
        node.testNode.clock.advance(Duration.ofSeconds(5)); // the cached answer expires
        return code;
    }

    private void publish() {
        staff.ok("PATCH /v1/branches/Main Library", "{'public_room_times':true}");
    }

    private void close(int room, Instant start, Instant end) {
        staff.ok(
                "PATCH /v1/seats/" + room,
                "{'closing':{'start_time':'%s','end_time':'%s','reason':'Painting'}}".formatted(start, end));
    }

    private void closeLibrary(LocalDate day) {
        staff.ok(
                "POST /v1/openingHours:setSpecialDays",
                "{'special_days':[{'date':'%s','reason':'Easter'}]}".formatted(day));
    }

    private String column(int day) {
        return ".room-week [data-date='%s']".formatted(today.plusDays(day));
    }

    /** Returns the date, the start and the end in the desk's form. */
    private List<String> formPeriod() {
        browser.find("dialog [name=date]");
        return Stream.of("date", "from", "until")
                .map(name -> (String) browser.ask(
                        "return document.querySelector(arguments[0]).value", "dialog [name=%s]".formatted(name)))
                .toList();
    }

    /** Serves a page under another host name than the node's, which makes it another site. */
    private URI onWebsite(String content) {
        byte[] page = ("<!doctype html><meta name=viewport content='width=device-width'><title>Library</title>"
                        + "<h1>The library's website</h1>" + content)
                .getBytes(StandardCharsets.UTF_8);
        website.createContext("/", exchange -> {
            try (exchange) {
                exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
                exchange.sendResponseHeaders(200, page.length);
                exchange.getResponseBody().write(page);
            }
        });
        return URI.create("http://localhost:" + website.getAddress().getPort() + "/");
    }

    private List<?> findInFrame(String css) {
        return (List<?>) await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .until(() -> browser.run(FIND_IN_FRAME, css), found -> found != null);
    }

    private void tapInFrame(String css) {
        List<?> position = findInFrame(css);
        browser.drag((Long) position.get(0), (Long) position.get(1), 0, 0);
    }

    /** Opens a link as if the public page had shown it earlier. */
    private void followLink(int room, int day, String from, String until) {
        alice.open("/icon.svg"); // a new fragment alone loads no page
        alice.open("/#room/%d/%d/%d"
                .formatted(room, at(day, from).getEpochSecond(), at(day, until).getEpochSecond()));
    }

    private String link(int room, int day, String time) {
        return "a[href^='./#room/%d/%d/']".formatted(room, at(day, time).getEpochSecond());
    }

    private Instant at(int day, String time) {
        return today.plusDays(day).atTime(LocalTime.parse(time)).atZone(ZONE).toInstant();
    }

    private void replaceRules(String rules) {
        staff.ok("POST /v1/bookingRules:set", SampleSettings.replacing(staff.node(), "/v1/bookingRules:set", rules));
    }
}
