package dlsms.pages;

import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Tests the hall screen that shows free seats, in a real browser. */
@NeedsBrowser
@PageFixture(width = 1280, height = 720)
class HallScreenTest {

    private static final Path PICTURES = Path.of("target/pictures");

    /** A script that shifts the page's clock. */
    private static final String SHIFT_CLOCK = """
            const Real = Date;
            const shift = arguments[0];
            globalThis.Date = class extends Real {
              constructor(...given) {
                if (given.length) { super(...given); } else { super(Real.now() + shift); }
              }
              static now() { return Real.now() + shift; }
            };
            const header = Headers.prototype.get; // pages set their clock by the header Date
            Headers.prototype.get = function (name) {
              return name.toLowerCase() === 'date' ? new Date().toUTCString() : header.call(this, name);
            };
            """;

    private WebNode node;
    private Browser browser;

    private void setUp(String address) {
        browser.open(node.uri(address));
        browser.press("button.main");
        browser.find("header time");
    }

    private void reserve(int seat) {
        Instant now = node.testNode.clock.now();
        String body = "{\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(seat, now, now.plus(2, ChronoUnit.HOURS));
        assertThat(node.send(post(node.by(BOB, "/v1/reservations"), body)).statusCode())
                .isEqualTo(200);
    }

    private void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        browser.picture(PICTURES.resolve(picture + ".png"));
        assertThat(browser.isWiderThanWindow()).isFalse();
    }

    @Test
    void noticeFromTheDeskReachesTheHallAndTheStudentsAsText() {
        String text = "The <b>lift</b> is out of order. Please use the stairs by the main entrance.";
        var pages = new StudentFixture(node, browser);
        JsonCalls staff = JsonCalls.staff(node);
        Instant end = node.testNode.clock.now().plus(3, ChronoUnit.DAYS);
        staff.ok(
                "POST /v1/publicNotices:set",
                "{'branch':'Science Library','text':'Elsewhere','end_time':'%s'}".formatted(end));
        browser.resize(1_366, 768);
        Librarian.signIn(node, browser);
        browser.press(".public-notices .write");
        browser.await("dialog", "Anybody can read this notice");
        browser.await("dialog [name=branch]", "All libraries");
        browser.fill("dialog [name=text]", text);
        browser.set("dialog [name=date]", "2020-01-01");
        browser.press("dialog button.main");
        browser.await("dialog [role=alert]", "in the future");
        browser.set("dialog [name=date]", end.toString().substring(0, 10));
        pages.checkLightAndDark("notice-form");
        staff.ok(
                "POST /v1/publicNotices:set",
                "{'branch':'Engineering Library','text':'Fire drill','end_time':'%s'}".formatted(end));
        browser.press("dialog button.main");
        browser.await("dialog [role=alert]", "Fire drill");
        browser.press("dialog button.main");
        browser.awaitNo("dialog");
        browser.await(".public-notices h3", text);
        pages.checkLightAndDark("notice-today");

        setUp("/hall?branch=" + StudentFixture.BRANCH);
        browser.await(".public-notice", text);
        checkLayout("notice-hall");
        browser.press(".areas a");
        browser.await(".plan .public-notice", text);
        checkLayout("notice-hall-plan");
        browser.resize(2_000, 520); // without a notice, the header would be a column beside the plan
        browser.ask("dispatchEvent(new Event('resize'))");
        assertThat(browser.texts(".beside")).isEmpty();

        browser.resize(390, 844);
        pages.open("/");
        browser.find(".seat");
        assertThat(browser.texts(".public-notice")).containsExactly(text);
        pages.checkLightAndDark("notice-student");

        browser.resize(1_366, 768);
        pages.open("/staff");
        browser.press(".public-notices .remove");
        browser.awaitNo(".public-notices h3");
        assertThat(staff.get("/v1/publicNotices").toString())
                .contains("Elsewhere")
                .doesNotContain("lift");
    }

    @Test
    void screenIsSetUpOnceAndUpdatesLive() {
        var readingRoom = node.byStaff("/v1/branches/Science%20Library/areas/Reading%20Room")
                .header("Content-Type", "application/json");
        node.send(readingRoom.method("PATCH", HttpRequest.BodyPublishers.ofString("{\"floor\":\"1\"}")));
        browser.open(node.uri("/hall"));
        browser.find("button.main");
        checkLayout("hall-set-up");
        setUp("/hall");
        browser.await("nav a[aria-current]", "Engineering Library");
        checkLayout("hall-first-branch");

        browser.press("nav a:last-child");
        browser.await(".where", "Science Library");
        browser.awaitNo("nav");
        browser.await(".area.free strong", "5");
        browser.await(".area p", "Floor 1 · 5 seats");
        int seat = Integer.parseInt(node.send(node.byStaff("/v1/branches/Science%20Library/seats?area=Quiet%20Zone"))
                .body()
                .replaceAll("(?s).*?\"id\":([0-9]+).*", "$1"));
        reserve(seat);
        browser.await(".area.few strong", "1");
        reserve(seat + 1);
        browser.await(".area.full strong", "full");
        assertThat(browser.text()).doesNotContain("Bob", "S2021002");
        checkLayout("hall");
        browser.run("document.documentElement.dir = 'rtl'");
        checkLayout("hall-rtl");
        browser.run("document.documentElement.dir = ''");

        browser.resize(768, 1024);
        checkLayout("hall-768");
        browser.resize(360, 740);
        checkLayout("hall-360");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void mistypedPlaceIsReportedWithTheExistingOnes() {
        browser.resize(1280, 800);
        browser.open(node.uri("/hall?branch=Sceince&area=Quite"));
        browser.press("button.main");
        browser.await("[role=alert]", "“Sceince”, which doesn’t exist");
        checkLayout("hall-unknown-branch");
        browser.pressText("Science Library");
        browser.await("[role=alert]", "“Quite”, which doesn’t exist");
        browser.pressText("Quiet Zone");
        browser.await(".plan h1", "Quiet Zone");
    }

    @Test
    void screenCountsLikeThePublicApi() {
        JsonCalls staff = JsonCalls.staff(node);
        var seats = new ArrayList<Integer>();
        for (int each = 0; each < 5; each++) {
            seats.add(staff.ok("POST /v1/branches/Annex/seats", "{'area':'Attic'}")
                    .get("id")
                    .getAsInt());
        }
        staff.ok("PATCH /v1/seats/" + seats.get(0), "{'closed':true}");
        reserve(seats.get(1));
        Instant soon = node.testNode.clock.now().plus(10, ChronoUnit.MINUTES);
        staff.ok(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                        .formatted(WebNode.ALICE, seats.get(2), soon, soon.plus(1, ChronoUnit.HOURS)));

        assertThat(staff.get("/v1/free").toString()).contains("\"name\":\"Attic\",\"seats\":4,\"free\":2");
        setUp("/hall?branch=Annex");
        browser.await(".area strong", "2");
        browser.await(".area p", "4 seats");
        browser.press(".areas a");
        browser.await(".floor .area", "of 4 seats free");
    }

    @Test
    void twoLongNoticesLeaveRoomForTheCards() {
        JsonCalls staff = JsonCalls.staff(node);
        browser.resize(1280, 800);
        int areas = 0;
        for (int wanted : new int[] {4, 9}) {
            while (areas < wanted) {
                String seat = "{'area':'Silent Reading Room %d','features':['power','quiet']}";
                staff.ok("POST /v1/branches/Annex/seats", seat.formatted(++areas));
            }
            for (String branch : new String[] {"", "Annex"}) {
                staff.ok(
                        "POST /v1/publicNotices:set",
                        "{'branch':'%s','text':'%s','end_time':'%s'}"
                                .formatted(
                                        branch,
                                        "The lift is out of order this week too. "
                                                .repeat(5)
                                                .strip(),
                                        node.testNode.clock.now().plus(1, ChronoUnit.DAYS)));
            }
            browser.open(node.uri("/hall?branch=Annex"));
            if (wanted == 4) {
                browser.press("button.main");
            }
            browser.find(".area:nth-child(" + wanted + ")");
            browser.find(".public-notice:nth-of-type(2)");
            checkLayout("hall-two-notices-" + wanted);
            assertThat(browser.ask("return [...document.querySelectorAll('.area > *')].filter(each => {"
                            + " const [box, card] = [each, each.parentElement].map(it => it.getBoundingClientRect());"
                            + " return box.top < card.top + 4 || box.bottom > card.bottom - 4; }).length"))
                    .as("the parts that touch the edge of their card")
                    .isEqualTo(0L);
        }
        browser.press(".areas a");
        browser.find(".plan .public-notice");
        checkLayout("hall-two-notices-plan");
    }

    @Test
    void screenForOneAreaShowsItsPlan() {
        setUp("/hall?branch=Main%20Library&area=Silent%20Study%20Zone&light");
        browser.find(".floor .seat.free");
        int first =
                Integer.parseInt(node.send(node.byStaff("/v1/branches/Main%20Library/seats?area=Silent%20Study%20Zone"))
                        .body()
                        .replaceAll("(?s).*?\"id\":([0-9]+).*", "$1"));
        reserve(first);
        browser.find(".floor .seat.taken[data-seat='" + first + "']");
        browser.await(".floor strong", "14");
        checkLayout("hall-rows-light");
        for (int seat = 0; seat < 15; seat++) {
            String place = "{\"label\":\"A%d\",\"position\":{\"x\":%d,\"y\":%d}}"
                    .formatted(seat + 1, 1_000 + 900 * (seat % 5) + 1_200 * (seat % 5 / 3), 1_000 + 1_500 * (seat / 5));
            assertThat(node.send(node.byStaff("/v1/seats/" + (first + seat))
                                    .header("Content-Type", "application/json")
                                    .method("PATCH", HttpRequest.BodyPublishers.ofString(place)))
                            .statusCode())
                    .isEqualTo(200);
        }
        browser.await(".floor .seat", "A15");
        checkLayout("hall-plan-light");
        browser.resize(360, 740);
        checkLayout("hall-plan-360");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void screenUsesTheNextDaysOpeningHoursAfterMidnight() {
        String today = node.testNode.clock.now().toString().substring(0, 10);
        String tomorrow =
                node.testNode.clock.now().plus(1, ChronoUnit.DAYS).toString().substring(0, 10);
        String closed = "{\"time_zone\":\"UTC\",\"special_days\":[{\"date\":\"%s\"}]}".formatted(tomorrow);
        assertThat(node.send(post(node.byStaff("/v1/openingHours:set"), closed)).statusCode())
                .isEqualTo(200);
        setUp("/hall?branch=Main%20Library");
        browser.await(".area.free strong", "15");
        browser.await("footer", "Open until");

        Instant midnight = Instant.parse(today + "T00:00:01Z").plus(1, ChronoUnit.DAYS);
        browser.run(SHIFT_CLOCK, midnight.toEpochMilli() - System.currentTimeMillis());
        browser.await(".area.closed strong", "closed");
        browser.await("footer", "Opens");
        browser.picture(PICTURES.resolve("hall-closed.png"));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void screenOfAClosedAreaDoesNotShowTheHoursOfItsBranch() {
        JsonObject seat = json(node.send(node.byStaff("/v1/seats/1")));
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        String closed = "{'branch':%s,'area':%s,'special_days':[{'date':'%s'},{'date':'%s'}]}"
                .formatted(seat.get("branch"), seat.get("area"), today, today.plusDays(1))
                .replace('\'', '"');
        assertThat(node.send(post(node.byStaff("/v1/openingHours:set"), closed)).statusCode())
                .isEqualTo(200);

        setUp("/hall?branch=Main%20Library&area="
                + seat.get("area").getAsString().replace(" ", "%20"));

        browser.await(".area.closed strong", "closed");
        browser.await("footer", "Opens");
        assertThat(browser.text()).doesNotContain("Pick a free desk");
    }

    @Test
    @Tier.Release
    void screenSplitsManyAreasIntoPages() {
        for (int area = 1; area <= 17; area++) {
            String seat =
                    "{\"area\":\"Reading Room <b>No. %d</b>\",\"features\":[\"power\",\"quiet\"]}".formatted(area);
            assertThat(node.send(post(node.byStaff("/v1/branches/Annex/seats"), seat))
                            .statusCode())
                    .isEqualTo(200);
        }
        setUp("/hall?branch=Annex");
        browser.await(".turn", "/ 2");
        browser.await("h2", "Reading Room <b>No.");
        checkLayout("hall-many");
        browser.resize(768, 1024);
        checkLayout("hall-many-768");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void areaCardsAreNotTruncatedAndCountRooms() {
        JsonCalls staff = JsonCalls.staff(node);
        String room = "{'area':'Group Study Rooms %d','people':4}";
        browser.resize(1920, 1080);
        int areas = 0;
        for (int wanted : new int[] {5, 9}) {
            while (areas < wanted) {
                var made = staff.ok("POST /v1/branches/Annex/seats", room.formatted(++areas));
                staff.ok("PATCH /v1/seats/" + made.get("id"), "{'group_room':true,'power':true,'monitor':true}");
            }
            browser.open(node.uri("/hall?branch=Annex"));
            if (wanted == 5) {
                browser.press("button.main");
            }
            browser.await(".area:nth-child(" + wanted + ")", "1 room");
            assertThat(browser.texts(".area")).noneMatch(text -> text.contains("seat"));
            assertThat(browser.ask("return [...document.querySelectorAll('.area, .area p')].some(each =>"
                            + " each.scrollWidth > each.clientWidth + 1 || each.scrollHeight > each.clientHeight + 3)"))
                    .isEqualTo(false);
            checkLayout("hall-rooms-" + wanted);
        }
    }
}
