package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the staff pages show what is about to happen, before it does. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
class StaffWarningsTest {

    private static WebNode node;
    private static Browser browser;

    @Test
    void closingADayShowsItsEffectAndAsksAgainIfTheEffectChanges() {
        Instant noon = node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(3 * 24 + 12));
        String first = reserve(1, 3, noon);
        open("hours");
        browser.press(".day[data-date='" + LocalDate.ofInstant(noon, ZoneOffset.UTC) + "']");
        browser.press("dialog [value=closed]");
        browser.await("dialog .effects", "1 reservation is affected");
        reserve(2, 4, noon);

        Librarian.confirmEffect(browser, "Close and cancel 1 reservation");
        browser.await("dialog .effects", "2 reservations are affected");
        assertThat(statusOf(first)).isEqualTo("CONFIRMED");
        assertThat(browser.texts("dialog .alert")).isEmpty();
        check("close-day");
        browser.find("dialog [name=reason]").sendKeys(Keys.ENTER);
        browser.find("dialog footer .main:focus");

        Librarian.confirmEffect(browser, "Close and cancel 2 reservations");
        browser.awaitNo("dialog");
        assertThat(statusOf(first)).isEqualTo("CANCELLED");
    }

    @Test
    void closingAreasMovesPeopleAndListsThem() {
        Instant noon = node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(5 * 24 + 12));
        JsonCalls staff = JsonCalls.staff(node);
        staff.ok("PATCH /v1/users/6", "{'name':'=Frank','email':'frank@uni.example'}");
        int[] seats = Stream.of("Attic", "Cellar", "Garden")
                .mapToInt(area -> staff.ok(
                                "POST /v1/branches/Main%20Library/seats",
                                "{'area':'%s','label':'%1$.1s1','features':['standing']}".formatted(area))
                        .get("id")
                        .getAsInt())
                .toArray();
        reserve(6, seats[0], noon);
        String lost = reserve(7, seats[1], noon);
        open("hours");
        browser.pressText("Close areas");
        browser.pressText("Attic");
        browser.pressText("Cellar");
        String day = LocalDate.ofInstant(noon, ZoneOffset.UTC).toString();
        Stream.of("first", "last").forEach(field -> browser.set("dialog [name=" + field + "]", day));
        browser.fill("dialog [name=reason]", "Water damage");
        browser.await("dialog .closing-effects", "Move 1 to a similar seat in another area, and cancel 1");
        browser.await("dialog .sample-message", "You now have seat G1 (Garden)");
        browser.await("dialog .sample-message", "Water damage. If that doesn’t suit you");
        check("close-areas");

        browser.ask("window.saved = []; const make = URL.createObjectURL;"
                + "URL.createObjectURL = blob => { blob.text().then(text => saved.push(text)); return make(blob); }");
        browser.press("dialog .effects summary");
        browser.pressText("Download list");
        browser.awaitThat("return saved.length === 1");
        assertThat(browser.ask("return saved[0]").toString())
                .hasLineCount(3)
                .contains("\"'=Frank\",\"frank@uni.example\",\"Attic\"", "moved to seat G1 (Garden)");

        browser.press("dialog [value=cancel]");
        browser.await("dialog footer .main", "Close and cancel 2 reservations");
        browser.press("dialog [value=move]");
        Librarian.confirmEffect(browser, "Close, move 1 and cancel 1");
        browser.awaitNo("dialog");
        assertThat(staff.get("/v1/seats/" + seats[2]).getAsJsonArray("taken")).hasSize(1);
        assertThat(statusOf(lost)).isEqualTo("CANCELLED");
    }

    @Test
    void todaysPlanMarksASeatThatIsReservedSoonAndOffersToCloseIt() {
        String reservation = reserve(3, 1, node.testNode.clock.now().plus(Duration.ofMinutes(10)));
        open("today");
        browser.pressText("Plan");
        browser.set("[name=plan-area]", "Silent Study Zone");
        browser.find("[data-seat='1'] .short");
        check("today");

        browser.press("[data-seat='1'] .short");
        browser.pressText("Close seat 1");
        browser.await("dialog footer .main", "and move 1 reservation");
        browser.press("dialog [value=cancel]");
        Librarian.confirmEffect(browser, "Close seats and cancel 1 reservation");

        browser.find("[data-seat='1'] .closed");
        assertThat(statusOf(reservation)).isEqualTo("CANCELLED");

        browser.press("[data-seat='1'] .closed");
        browser.pressText("Reopen");
        browser.awaitNo("[data-seat='1'] .closed");
    }

    @Test
    void failedPreviewShowsItsReasonInsteadOfTheEarlierEffect() {
        reserve(5, 20, node.testNode.clock.now().plus(Duration.ofHours(2)));
        closeSeats("20");
        browser.await("dialog .effects", "1 reservation is affected");

        browser.set("dialog [name=lastDay]", "2020-01-01");

        browser.find("dialog .failure");
        assertThat(browser.texts("dialog .effects")).isEmpty();
        assertThat(browser.texts("dialog footer .main")).containsExactly("Close seats");
        check("failed");
    }

    @Test
    void closingSeveralSeatsNamesTheSeatsThatPeopleGet() {
        Instant start = node.testNode.clock.now().plus(Duration.ofHours(2));
        JsonCalls staff = JsonCalls.staff(node);
        int[] seats = Stream.of("P1", "P2", "P3")
                .mapToInt(label -> staff.ok(
                                "POST /v1/branches/Main%20Library/seats", "{'area':'Porch','label':'" + label + "'}")
                        .get("id")
                        .getAsInt())
                .toArray();
        reserve(1, seats[0], start);
        reserve(2, seats[1], start.plus(Duration.ofHours(2)));
        closeSeats("P1", "P2");
        browser.press("dialog .effects summary");
        assertThat(browser.texts("dialog .hit li")).hasSize(2).allMatch(line -> line.contains("P3"));
        check("several");

        Librarian.confirmEffect(browser, "Close seats and move 2 reservations");

        browser.awaitNo("dialog");
        assertThat(staff.get("/v1/seats/" + seats[2]).getAsJsonArray("taken")).hasSize(2);
    }

    private static void closeSeats(String... labels) {
        open("seats");
        Librarian.expandAreas(browser);
        Stream.of(labels).forEach(label -> browser.press(".seat-chip[aria-label^='Seat " + label + "']"));
        browser.pressText("Close seats");
    }

    @Test
    void idleWarningAppearsOverAFormAndAKeyPressDismissesIt() {
        open("seats");
        browser.pressText("Add an area");
        browser.fill("dialog [name=area]", "Lof");
        browser.ask("localStorage.setItem('dlsms.active', Date.now() - 29 * 60000); document.cookie = 'dlsms_idle=30'");
        browser.await("dialog .idle-warning", "You will be signed out in a minute");
        check("idle");

        browser.keys("t");

        browser.awaitNo(".idle-warning");
        assertThat(browser.find("dialog [name=area]").getDomProperty("value")).isEqualTo("Loft");
    }

    @Test
    void peopleSaysThatASlowSearchIsLoading() {
        open("people");
        browser.find(".table");
        browser.ask("window.fetch = () => new Promise(() => {})");

        browser.fill("[name=query]", "Bob");

        browser.await(".searching", "Loading");
    }

    private static void open(String page) {
        browser.ask("localStorage.setItem('dlsms.branch', 'Main Library')");
        browser.open(node.uri("/staff?" + UUID.randomUUID() + "#" + page));
    }

    private static String reserve(int user, int seat, Instant start) {
        String body = "{'user':'%d','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                .formatted(user, seat, start, start.plus(Duration.ofHours(1)));
        return JsonCalls.staff(node).ok("POST /v1/reservations", body).get("id").getAsString();
    }

    private static String statusOf(String reservation) {
        return JsonCalls.staff(node)
                .get("/v1/reservations/" + reservation)
                .get("status")
                .getAsString();
    }

    private static void check(String picture) {
        browser.picture(Librarian.PICTURES.resolve("warning-" + picture + ".png"));
        assertThat(browser.barriers()).isEmpty();
    }
}
