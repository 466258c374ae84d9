package dlsms.feature.loans;

import static dlsms.feature.loans.AllocationFixture.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the API, the pages and the reports show a seat on long loan as lent, not as free or broken. */
class LentSeatsTest {

    private static final String BRANCH = "/v1/branches/" + StudentFixture.BRANCH;
    private static final int SEAT = StudentFixture.FIRST_SEAT;
    private static final int HER_SEAT = SEAT + 3;

    private AllocationFixture term;
    private LocalDate today;

    /** Lends one seat from today for ten days, and the next one from the day after tomorrow. */
    private void lendSeats(WebNode node) {
        term = new AllocationFixture(node);
        today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        term.staff(BRANCH + "/loanPlaces", "{'kind':'SEAT','seat_ids':[%d,%d]}".formatted(SEAT, SEAT + 1));
        term.staff(BRANCH + "/loanPlaces", "{'kind':'LOCKER','area':'Hall','labels':'L1-L3'}");
        lend(1, "S2021002", 0, 10);
        lend(2, "S2021003", 2, 10);
    }

    private String lend(int place, String student, int firstDay, int lastDay) {
        String loan = "{'place_id':%d,'user':'student:%s','first_day':'%s','last_day':'%s'}"
                .formatted(place, student, today.plusDays(firstDay), today.plusDays(lastDay));
        return "/v1/loans/" + term.staff("/v1/loans", loan).get("id");
    }

    @Test
    void apiAndItsReportsShowLoans(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            lendSeats(node);
            assertThat(seat(SEAT).toString())
                    .contains("\"state\":\"CLOSED\"", "\"available\":false", "\"lent\":true,\"lent_periods\":[{")
                    .contains("\"closed\":true,\"lent\":true");
            assertThat(seat(SEAT + 1).toString())
                    .contains("\"state\":\"FREE\"", "\"available_until\":\"" + today.plusDays(2) + "T00:00:00Z");
            Instant then = node.testNode.clock.now().plus(3, ChronoUnit.DAYS);
            String window = "/availability?start_time=" + then + "&end_time=" + then.plusSeconds(3_600);
            assertThat(term.staffReads("/v1/seats/" + SEAT + window).toString())
                    .contains("\"available\":false", "\"lent\":true", today.plusDays(11) + "T00:00:00Z");
            assertThat(term.anybodyReads("/v1/free").toString()).contains("\"seats\":12,\"free\":12");

            term.staff(lend(3, "S2021004", 0, 1) + ":handOver", "{'key':'K1'}");
            lend(4, "S2021005", 0, 30);
            term.later(Duration.ofDays(4));
            reportsCountLoans(node);
            term.later(Duration.ofDays(8));
            assertThat(seat(SEAT).toString()).contains("FREE", "\"taken\":[]", "\"lent\":false,\"lent_periods\":[{");
        }
    }

    @Test
    void previewsListTheDisplacedReservationsAndChangeNothing(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            term = new AllocationFixture(node);
            LocalDate day = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC)
                    .plusDays(40);
            term.staff(AllocationFixture.AT_BRANCH + "/loanPlaces", "{'kind':'SEAT','seat_ids':[1]}");
            JsonObject reservation = term.staff(
                    "/v1/reservations",
                    "{'user':'4','seat_id':1,'start_time':'%sT10:00:00Z','end_time':'%1$sT12:00:00Z'}".formatted(day));
            String loan = "{'place_id':1,'user':'5','first_day':'%s','last_day':'%1$s'}".formatted(day);

            var previews = List.of(
                    term.staff("/v1/loans:preview", loan),
                    term.staff("/v1/allocations:preview", term.announcement(List.of(1), "")));

            assertThat(previews).allSatisfy(each -> assertThat(each.toString()).contains("\"moved_count\":1", "Diana"));
            assertThat(term.staffReads(
                                    "/v1/reservations/" + reservation.get("id").getAsString())
                            .toString())
                    .contains("CONFIRMED");
            assertThat(objects(term.anybodyReads("/v1/allocations"), "allocations"))
                    .isEmpty();
        }
    }

    private void reportsCountLoans(WebNode node) {
        String days = "?first_day=" + today.plusDays(1) + "&last_day=" + today.plusDays(2);
        JsonObject report = term.staffReads(BRANCH + "/report" + days);
        JsonObject area = objects(report, "areas").stream()
                .filter(each -> each.get("lent_seats").getAsInt() == 2)
                .findFirst()
                .orElseThrow();
        long dayMinutes = Duration.ofDays(1).toMinutes();
        assertThat(area.get("past_lent_minutes").getAsLong()).isEqualTo(3 * dayMinutes);
        assertThat(area.get("open_minutes").getAsLong())
                .isEqualTo((2L * area.get("seats").getAsInt() - 1) * dayMinutes);
        assertThat(report.getAsJsonObject("summary").get("past_lent_minutes")).isEqualTo(area.get("lent_minutes"));
        String export = BRANCH + "/report:export" + days + "&format=CSV&table=";
        assertThat(node.send(term.asDesk(1, export + "LOANS")).body().lines())
                .endsWith("LOCKER,3,1,0,1", "SEAT,2,2,0,0");
        assertThat(node.send(term.asDesk(1, export + "AREAS")).body()).contains("lent_seats,lent_minutes", ",2,4320");
    }

    private JsonObject seat(int number) {
        return term.staffReads("/v1/seats/" + number);
    }

    @Test
    @NeedsBrowser
    void studentStaffAndHallPagesShowLentSeats(@TempDir Path folder) throws Exception {
        try (var alice = new StudentFixture(folder, 390)) {
            Browser browser = alice.browser;
            alice.signIn("/");
            browser.find(".seat.free");
            lendSeats(alice.node);
            browser.press("li[data-seat='" + SEAT + "'] .seat.lent");
            browser.await(".sheet", "on loan until");
            browser.await(".sheet .main", "Reserve 39 next to it");
            assertThat(browser.texts(".sheet .wait, .seat.closed")).isEmpty();
            browser.await(".legend", "on loan");
            alice.check("lent-seat");
            alice.open("/s/" + SEAT);
            browser.await(".desk .state", "On loan until");
            holderScansHerDesk(alice);

            browser.tell("Network.clearBrowserCookies", Map.of());
            Librarian.signIn(alice.node, browser);
            staffSeeLoans(alice);
            staffSeeTheHoldersScanAndReport(alice);

            alice.open("/hall?branch=" + StudentFixture.BRANCH);
            browser.pressText("Show free seats");
            browser.await(".area", "2 on loan");
        }
    }

    private void holderScansHerDesk(StudentFixture alice) {
        Browser browser = alice.browser;
        term.staff(BRANCH + "/loanPlaces", "{'kind':'SEAT','seat_ids':[%d]}".formatted(HER_SEAT));
        lend(6, "S2021001", 0, 10);

        alice.open("/s/" + HER_SEAT);
        browser.await(".desk .state", "This is your desk");
        await().until(() -> term.loan(1).has("last_use_time"));
        assertThat(browser.text()).doesNotContain("nearest free seat");
        alice.check("own-lent-desk");
        browser.pressText("Someone is in my seat");
        browser.await(".desk .alert", "Staff can see that someone is in your seat");
        alice.check("own-lent-desk-reported");

        alice.changeSeat(
                HER_SEAT,
                "{\"closing\":{\"start_time\":\"%s\",\"end_time\":\"%s\",\"reason\":\"New lamp\"}}"
                        .formatted(alice.node.testNode.clock.now().minusSeconds(60), today.plusDays(2) + "T00:00:00Z"));
        browser.await(".desk .state.closed", "losed until");
        browser.await(".desk", "New lamp");
        alice.changeSeat(HER_SEAT, "{\"closing\":{}}");

        alice.open("/#me");
        browser.press(".my-data summary");
        browser.press("[data-list=loans] summary");
        browser.await("[data-list=loans]", "last used");
    }

    private void staffSeeTheHoldersScanAndReport(StudentFixture at) {
        Browser browser = at.browser;
        browser.resize(1366, 768);
        at.open("/staff#today");
        browser.await("li.report", "Occupied");
        browser.await("li.report", "The desk is on loan");
        at.check("lent-desk-needs-you");
        at.open("/staff#loans");
        browser.await("[data-holder=S2021001] .last-use", ", 20");
        browser.await("[data-holder=S2021002] .last-use", "No scan yet");
        at.check("lent-desk-last-use");
        browser.press("[data-filter=UNUSED]");
        browser.await(".list-end", "No loans found");
    }

    @Test
    void staffFindTheSeatsThatTheirHoldersDoNotUse(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder)) {
            lendSeats(node);
            String used = lend(1, "S2021001", 11, 60);
            String unused = lend(2, "S2021004", 11, 60);
            lend(3, "S2021005", 0, 60);
            assertThat(term.by(1, used + ":recordUse", "{}").toString()).contains("NO_LENT_SEAT");
            term.later(Duration.ofDays(30));
            assertThat(term.by(1, unused + ":recordUse", "{}").toString()).contains("NOT_ALLOWED");

            term.by(1, used + ":recordUse", "{}");

            assertThat(objects(term.staffReads(BRANCH + "/loans?filter=UNUSED"), "loans"))
                    .map(loan -> "/v1/loans/" + loan.get("id"))
                    .containsExactly(unused);
        }
    }

    private void staffSeeLoans(StudentFixture at) {
        Browser browser = at.browser;
        browser.set(".menu select.branch", "Engineering Library");
        browser.await(".line[data-seat='" + SEAT + "'] .block.lent", "On loan until");
        browser.await("main", "2 on loan");
        assertThat(browser.texts(".block.blocked")).hasSize(2);
        browser.ask("document.querySelector('.block.lent').scrollIntoView({ block: 'center' })");
        at.check("lent-today");
        at.open("/staff#seats");
        Librarian.expandAreas(browser);
        browser.find(".seat-chip[title*='On loan from']");
        browser.press(".seat-chip.lent");
        assertThat(browser.texts(".seat-chip.shut")).isEmpty();
        browser.pressText("Who sat here?");
        browser.set(".sat-when [name=day]", today.plusDays(1).toString());
        browser.await(".sat .then", "on loan or set aside");
        browser.keys(Keys.ESCAPE);
        at.open("/staff#reports/figures");
        browser.await("[data-question=lent]", "Places on loan today: 2 of 6. Overdue keys: 0.");
        browser.await("[data-question=lent]", "Seats on loan in this period");
        browser.ask("document.querySelector('[data-question=lent]').scrollIntoView()");
        at.check("lent-report");
    }
}
