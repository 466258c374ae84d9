package dlsms.pages;

import static dlsms.http.WebNode.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.feature.loans.AllocationFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** On a phone of 390 × 844 pixels, the plan or list keeps at least half of the screen, whatever else is going on. */
@NeedsBrowser
@PageFixture(height = 844)
@Tier.Release
class PhoneLayoutTest {

    private static final String HALL = "Great Reading Room";
    private static final String ROOMS = "Group Rooms";
    private static final int SEATS = 66;

    /** The percentage of pixel rows in which the plan or list is on top. */
    private static final String SHARE = """
            const rows = Array.from({ length: innerHeight }, (_, y) => document.elementFromPoint(innerWidth / 2, y));
            return Math.floor(100 * rows.filter(each => each?.closest('.map, .list')).length / rows.length);""";

    /** The number of seats that are fully visible and at least 28 pixels wide. */
    private static final String TAPPABLE = """
            return [...document.querySelectorAll('.seat')].filter(seat => {
              const { left, right, top, bottom, width } = seat.getBoundingClientRect();
              return width >= 28 && document.elementFromPoint(left + 4, top + 4) === seat
                && document.elementFromPoint(right - 4, bottom - 4) === seat;
            }).length;""";

    private StudentFixture alice;
    private Browser browser;
    private Instant noon;
    private final List<Integer> rooms = new ArrayList<>();

    @Test
    void planOrListKeepsHalfOfTheScreen() throws Exception {
        noon = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(36));
        alice.travelTo(noon.plusSeconds(10));
        furnishHall();
        furnishRooms();
        alice.signIn("/");
        wholeRoomFitsOnFirstView();
        newsGoesToTheBadge();
        timeIsChosenInOneSheet();
        groupRoomsAreAList();
        guestAnswersInTheInvitation();
        assertThat(browser.complaints()).isEmpty();
    }

    private void wholeRoomFitsOnFirstView() {
        alice.showArea(HALL);
        browser.find(".shapes");
        checkShare("first-view");
        assertThat(browser.ask(TAPPABLE)).isEqualTo((long) SEATS);
    }

    private void newsGoesToTheBadge() {
        browser.press(".any .main");
        browser.find(".dock .mine.urgent");
        inviteAndAnnounce();
        alice.open("/");
        browser.await(".badge", "1");
        checkShare("busy");
        assertThat(browser.ask(TAPPABLE)).isEqualTo((long) SEATS);
        assertThat(browser.texts(".main")).containsExactly("Check in");
        checkOtherScreens("busy");
        for (String language : List.of("de", "zh", "fr", "es", "en")) {
            browser.ask("localStorage['dlsms.language'] = arguments[0]", language);
            alice.open("/");
            browser.find(":lang(" + language + ") .dock .mine");
            checkShare("busy-" + language);
        }
    }

    private void timeIsChosenInOneSheet() {
        browser.press(".when");
        browser.find(".asks:focus");
        StudentFixture.chooseDay(browser, 7);
        alice.check("phone-picker");
        checkOtherScreens("picker");
        browser.keys(Keys.ESCAPE);
        browser.find(".when[aria-expanded=false]:focus");
        checkShare("next-week");
        browser.press(".seat.free");
        browser.find(".sheet .day");
        assertThat(browser.texts(".asks")).isEmpty();
        alice.check("phone-seat");
        checkOtherScreens("seat");
        browser.press(".retime");
        browser.press(".asks .tomorrow");
        browser.press(".finish");
        browser.await(".sheet h2", "Seat A1");
    }

    private void groupRoomsAreAList() {
        alice.open("/");
        alice.showArea(ROOMS);
        browser.await(".group-room", "Up to 8 people");
        assertThat(browser.texts(".group-room .day .taken")).hasSameSizeAs(rooms);
        checkShare("rooms");
        browser.press(".when");
        browser.press("[name=start] option[value='" + hours(3).toEpochMilli() + "']");
        browser.press(".finish");
        browser.await(".suggested .main", "Reserve room G1");
        checkShare("rooms-later");
        checkOtherScreens("rooms");
        browser.press(".suggested .main");
        browser.await(".mine h2", "Room G1");
    }

    private void guestAnswersInTheInvitation() {
        browser.press(".to-mine");
        browser.await(".loan-entry a", "apply by");
        browser.await(".badge", "1");
        alice.check("phone-mine");
        browser.press(".invitation .main");
        browser.awaitNo(".badge, .news");
        browser.press(".loan-entry a");
        browser.await(".allocation .main", "Apply");
        browser.find("details:not([open])");
        alice.check("phone-lockers");
    }

    /** Checks the same state at a desk, and from right to left with 200 % text. */
    private void checkOtherScreens(String state) {
        browser.resize(1_200, 844);
        alice.check("wide-" + state);
        browser.tell(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", 390, "height", 844, "deviceScaleFactor", 1, "mobile", true));
        setText(32, "rtl");
        browser.ask("document.querySelector('.dock').scrollIntoView()");
        alice.check("large-rtl-" + state);
        String clipped = "return [...document.querySelectorAll('.page, main, .dock, .dock > *, button')]"
                + ".filter(each => each.scrollWidth > each.clientWidth + 1).map(each => each.className)";
        assertThat((List<?>) browser.ask(clipped)).as(state).isEmpty();
        setText(16, "ltr");
    }

    private void setText(int pixels, String direction) {
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", pixels)));
        browser.ask("document.documentElement.dir = arguments[0]", direction);
        browser.awaitThat("return getComputedStyle(document.body).fontSize === '" + pixels + "px'");
    }

    private void checkShare(String state) {
        alice.check("phone-" + state);
        long share = (Long) browser.ask(SHARE);
        System.out.printf("%s: the plan or list has %d %% of the screen%n", state, share);
        assertThat(share).as(state).isGreaterThanOrEqualTo(50);
    }

    private void inviteAndAnnounce() {
        var library = new AllocationFixture(alice.node);
        library.announce(library.lockers("1-20"));
        String meeting = "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s','guests':['S2021001']}";
        library.staff("/v1/reservations", meeting.formatted(BOB, rooms.get(3), hours(26), hours(28)));
    }

    private Instant hours(int afterNoon) {
        return noon.plus(Duration.ofHours(afterNoon));
    }

    /** Adds eleven tables with six seats each, three tables in a row. */
    private void furnishHall() {
        var shapes = new ArrayList<>(List.of(
                "{'kind':'WALL','x':100,'y':100,'width':5400,'height':6800}",
                "{'kind':'LABEL','x':4000,'y':6400,'width':1200,'height':300,'text':'Entrance'}"));
        for (int seat = 0; seat < SEATS; seat++) {
            int x = 550 + seat / 6 % 3 * 1_750 + seat % 3 * 500;
            int y = 550 + seat / 18 * 1_700 + seat % 6 / 3 * 840;
            int id = alice.newSeat(HALL, "A" + (seat + 1), x, y, seat < 18 ? "window" : "power");
            if (seat % 6 == 0) {
                shapes.add("{'kind':'TABLE','x':%d,'y':%d,'width':1460,'height':220}".formatted(x - 250, y + 310));
            }
            if (seat * 7 % 13 < 6) {
                alice.othersTake(id, hours(seat % 13 == 10 ? 1 : 0), Duration.ofHours(3));
            }
        }
        alice.changeArea(HALL, "{'plan':{'shapes':%s}}".formatted(shapes).replace('\'', '"'));
    }

    private void furnishRooms() {
        for (int room = 0; room < 6; room++) {
            int id = alice.newSeat(ROOMS, "G" + (room + 1), 500 + room % 3 * 900, 500 + room / 3 * 900, "monitor");
            alice.changeSeat(id, "{\"group_room\":true,\"people\":%d}".formatted(4 + room / 2 * 2));
            alice.othersTake(id, hours(room % 3 * 3), Duration.ofHours(2 + room % 2));
            rooms.add(id);
        }
    }
}
