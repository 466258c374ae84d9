package dlsms.feature.presence;

import static dlsms.http.WebNode.ALICE;
import static dlsms.pages.StudentFixture.BRANCH;
import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the kiosk tells its users, and that they can see it without scrolling. */
@NeedsBrowser
@PageFixture(width = 1280, height = 800)
class KioskPageTest {

    private static final String PAGE = "/hall?kiosk&branch=" + BRANCH;
    private static final int[][] WINDOWS = {{360, 600}, {390, 720}, {1280, 800}};

    /** A script that returns the selectors whose element is partly outside the window, or covered. */
    private static final String HIDDEN = """
            scrollTo(0, 0);
            return arguments[0].filter(css => {
              const element = document.querySelector(css);
              const { left, right, top, bottom } = element.getBoundingClientRect();
              const isShownAt = y => element.contains(document.elementFromPoint((left + right) / 2, y));
              return !isShownAt(top + 1) || !isShownAt(bottom - 1);
            });
            """;

    private static final String BOX = "const box = document.querySelector(arguments[0]).getBoundingClientRect();";

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;
    private JsonCalls staff;

    @BeforeEach
    void start() {
        staff = JsonCalls.staff(node);
    }

    @Test
    void scannedLibraryCardSignsItsHolderIn() {
        staff.ok("PATCH /v1/users/" + ALICE, "{'card':'04A1B2C3'}");
        publishTwoLongNotices();
        alice.open(PAGE);
        browser.find(".public-notice");

        browser.scan("04a1b2c3");
        browser.keys("w", "r", "o");
        browser.press("form button");
        browser.await("[role=alert]", "Incorrect ID or password");
        assertThat(browser.find("[name=password]:focus").getDomProperty("value"))
                .isEmpty();
        assertInWindow("kiosk-refused-password", "[role=alert]", "form button", "[name=password]");

        browser.fill("[name=password]", "password123");
        browser.press("form button");
        browser.await(".who", "Alice Johnson");
    }

    @Test
    void refusalAndDoneStayInTheWindowBesideManySeatsAndNotices() {
        for (int table = 0; table < 90; table++) {
            alice.newSeat("Computer Lab", "T" + table, 400 + table % 10 * 800, 400 + table / 10 * 800, "power");
        }
        publishTwoLongNotices();
        signIn(PAGE);
        browser.find(".public-notice");
        browser.find(seatButton());
        alice.othersTake(FIRST_SEAT, Duration.ofHours(4));
        browser.press(seatButton());
        browser.find("[role=alert]");
        assertInWindow("kiosk-refused-seat", "[role=alert]", "button.done");
    }

    @Test
    void checkOutDoesNotAppearWhereCheckInWas() {
        publishTwoLongNotices();
        Instant now = node.testNode.clock.now();
        staff.ok(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':1,'start_time':'%s','end_time':'%s'}"
                        .formatted(ALICE, now, now.plusSeconds(7_200)));
        signIn(PAGE);
        browser.find(".public-notice");
        browser.await(".card .place", "Silent Study Zone · Main Library");
        assertInWindow("kiosk-reservation", "[data-action=CHECK_IN]", "button.done");
        long checkInTop = (Long) browser.ask(BOX + "return Math.floor(box.top)", "[data-action=CHECK_IN]");
        long checkInBottom = (Long) browser.ask(BOX + "return Math.ceil(box.bottom)", "[data-action=CHECK_IN]");

        browser.press("[data-action=CHECK_IN]");
        browser.find("[data-action=END]");

        assertThat((Long) browser.ask(BOX + "return Math.ceil(box.bottom)", "[data-action=END]"))
                .isLessThan(checkInTop);
        assertThat((Long) browser.ask(BOX + "return Math.floor(box.top)", "button.done"))
                .isGreaterThan(checkInBottom);
        assertInWindow("kiosk-stay", "[data-action=END]", ".done-now", "button.done");
    }

    @Test
    void reservationInAnotherLibraryHasThatLibrarysTimes() {
        staff.ok("POST /v1/openingHours:set", "{'branch':'Main Library','time_zone':'Etc/GMT+6'}");
        Instant start = node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(2 * 24 + 16));
        staff.ok(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':1,'start_time':'%s','end_time':'%s'}"
                        .formatted(ALICE, start, start.plusSeconds(5_400)));

        signIn("/hall?kiosk&branch=Science%20Library");

        browser.await(".card", "11:30");
    }

    @Test
    void shorterStayThanTheChosenOneNeedsConsent() {
        Instant next = node.testNode.clock.now().plus(Duration.ofMinutes(50));
        alice.othersTake(FIRST_SEAT, next, Duration.ofHours(1));
        signIn(PAGE);
        browser.pressText("3 h");
        browser.press(seatButton());
        browser.await(".shorter", "You chose 3 h, but you can only stay here until");
        assertInWindow("kiosk-shorter", ".shorter .main", "button.done");
        browser.pressText("Go back");
        browser.press(seatButton());
        browser.find(".shorter");
        assertThat(alice.reservations()).isEmpty();

        browser.press(".shorter .main");
        browser.await(".done-now", "is yours until");
        assertThat(Instant.parse(alice.reservations().getFirst().get("end_time").getAsString()))
                .isBetween(next.minusSeconds(60), next);
    }

    @Test
    void quotaThatIsPartlyUsedShortensTheStayOnlyWithConsent() {
        alice.travelTo(Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(24 + 9)));
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/bookingRules:set", "{'day_minutes_max':148}");
        Instant evening = node.testNode.clock.now().plus(Duration.ofHours(9));
        staff.ok(
                "POST /v1/reservations",
                "{'user':'%d','seat_id':1,'start_time':'%s','end_time':'%s'}"
                        .formatted(ALICE, evening, evening.plusSeconds(7_200)));
        signIn(PAGE);
        browser.pressText("3 h");
        browser.press(seatButton());
        browser.await(".shorter", "You chose 3 h, but you can only stay here until 9:");
        browser.press(".shorter .main");
        browser.await(".done-now", "is yours until 9:");

        browser.press("[data-action=END]");
        browser.await(".done-now", "checked out");
        staff.ok("POST /v1/bookingRules:set", "{'day_minutes_max':120}");
        browser.press(seatButton());
        browser.await("[role=alert]", "a day");
        browser.await(".barred", "You have used up your time");
        assertThat(browser.texts(".free-seats")).isEmpty();
        alice.check("kiosk-quota-used");
    }

    @Test
    void seatThatIsFreeForLessThanTheMinimumIsNotOfferedAndHidesNoRefusal() {
        alice.travelTo(Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(24 + 9)));
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/bookingRules:set", "{'minutes_min':60}");
        signIn(PAGE);
        browser.find(".free-seats button");
        List<String> offered = browser.texts(".free-seats button");
        Instant soon = node.testNode.clock.now().plus(Duration.ofMinutes(30));
        alice.othersTake(Integer.parseInt(offered.getFirst()), soon, Duration.ofHours(2));

        browser.press(".done");
        signIn(PAGE);

        browser.find(".free-seats button");
        assertThat(browser.texts(".free-seats button")).isEqualTo(offered.subList(1, offered.size()));
        staff.ok("POST /v1/bookingRules:set", "{'groups_only':'doctoral'}");
        browser.press(".chip[aria-pressed=true]");
        browser.await(".barred", "doctoral");
        assertThat(browser.texts(".free-seats")).isEmpty();
    }

    @Test
    void closedLibraryIsNotCalledFull() {
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        alice.staff(
                "/v1/openingHours:set",
                "{\"time_zone\":\"UTC\",\"special_days\":[{\"date\":\"%s\"},{\"date\":\"%s\"}]}"
                        .formatted(today, today.plusDays(1)));
        signIn(PAGE);
        browser.await("main", "The library is closed right now.");
    }

    @Test
    void mistypedLibraryIsReportedAndOffersNoSeatsOfAnother() {
        alice.open("/hall?kiosk&branch=Sceince");
        browser.await("[role=alert]", "“Sceince”, which doesn’t exist");
        assertInWindow("kiosk-unknown-branch", "[role=alert]", ".places");
        enterCredentials();
        browser.find("form [role=alert]");
        browser.pressText("Science Library");
        browser.awaitNo(".places");
        enterCredentials();
        browser.await(".chips", "Quiet Zone");
    }

    private static String seatButton() {
        return "[data-seat='" + FIRST_SEAT + "']";
    }

    private void signIn(String page) {
        alice.open(page);
        enterCredentials();
        browser.find(".who");
    }

    private void enterCredentials() {
        browser.fill("[name=student_id]", "S2021001");
        browser.fill("[name=password]", "password123");
        browser.press("form button");
    }

    private void publishTwoLongNotices() {
        String text = "The lift is out of order this week too. ".repeat(5).strip();
        Instant end = node.testNode.clock.now().plus(Duration.ofDays(1));
        for (String branch : List.of("", "Engineering Library")) {
            staff.ok(
                    "POST /v1/publicNotices:set",
                    "{'branch':'%s','text':'%s','end_time':'%s'}".formatted(branch, text, end));
        }
    }

    private void assertInWindow(String picture, String... selectors) {
        for (int[] size : WINDOWS) {
            browser.ask("dispatchEvent(new Event('wheel'))"); // keeps the kiosk from resetting itself
            browser.resize(size[0], size[1]);
            Object hidden = browser.ask(HIDDEN, List.of(selectors));
            alice.check(picture + "-" + size[0]);
            assertThat(hidden).as("hidden at %d × %d", size[0], size[1]).isEqualTo(List.of());
        }
        browser.ask("dispatchEvent(new Event('wheel'))");
    }
}
