package dlsms.feature.loans;

import static dlsms.feature.loans.StaffLoansPage.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.value.Role;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how staff add lockers, allocate them by a draw, and manage loans and keys. Most steps run with the rights of
 * one branch.
 */
@NeedsBrowser
@PageFixture(width = 1280, height = 900)
class StaffLoansTest {

    private static final String ALICE = "S2021001";
    private static final String BOB = "S2021002";
    private static final String THIRD = "S2021003";
    private static final String FOURTH = "S2021004";

    private WebNode node;
    private Browser browser;
    private AllocationFixture library;
    private StaffLoansPage staff;
    private int clerk;

    @BeforeEach
    void createClerk() {
        library = new AllocationFixture(node);
        clerk = library.account("clerk", "Kim Clerk", Role.STUDENT);
        String rights = "{\"staff_of\":{\"branches\":[\"Main Library\"]}}";
        node.send(WebNode.patch(node.byStaff("/v1/users/" + clerk), rights));
        staff = new StaffLoansPage(node, browser, clerk);
    }

    @Test
    void staffAddLockersAndLendASeat() {
        addPlaces();
        lendASeatThatIsReserved();
    }

    @Test
    void lockerWhoseKeyIsOverdueIsOfferedLast() {
        int first = library.lockers("L1-L2").getFirst();
        LocalDate today = LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC);
        String loan = "{'place_id':%d,'user':'1','first_day':'%s','last_day':'%s'}";
        library.staff("/v1/loans", loan.formatted(first, today, today.plusDays(1)));
        library.staff("/v1/loans/1:handOver", "{'key':'K-1'}");
        library.later(Duration.ofDays(4));

        staff.visit(clerk, "loans");
        browser.press("#lend");
        browser.press("#place-picker");

        browser.await("#place-picker-matches li:last-child", "Key overdue");
        assertThat(browser.ask("return document.querySelector('#place-picker').value")
                        .toString())
                .contains("L2");
    }

    @Test
    @Tier.Release
    void staffManageLockersFromCreationToAnOverdueKey() throws Exception {
        addPlaces();
        lendASeatThatIsReserved();
        int allocation = announce();
        enterNumbersThatDiffer(allocation);
        enterTheSubstitute(allocation);
        changeTheAllocation(allocation);
        workAtTheDesk();
        getAnOverdueKeyBack();
        cancelInOtherLanguagesOnAPhone(allocation);
        pageThroughManyLoans();
        assertThat(browser.complaints()).isEmpty();
    }

    private void addPlaces() {
        staff.addLockers("Basement", "L001-L900");
        browser.await(".area-card h2", "Free: 900");
        browser.fill(".search input", "L89");
        browser.press("[data-does=remove-free]");
        browser.await("dialog", "10 free places, from Locker L890 to Locker L899");
        staff.confirm();
        browser.await("[role=status]", "No places found.");
        browser.find(".search input").sendKeys(Keys.CONTROL + "a", Keys.DELETE);
        browser.press("[data-place=L010]");
        browser.press("dialog [data-does=break]");
        giveAPublicReason("The lock jams");
        browser.await("[data-place=L010]", "Out of order");
        browser.press("#add-places");
        browser.set("dialog [name=kind]", "SEAT");
        browser.set("dialog [name=seats-area]", "Silent Study Zone");
        browser.press("dialog [name=seat-1]");
        staff.confirm();
        browser.await(".area-card h2", "Seats");
        checkLayout("places");
    }

    private void lendASeatThatIsReserved() {
        Instant now = node.testNode.clock.now();
        library.staff("/v1/seats/1:sitDown", "{'user':'5','end_time':'%s'}".formatted(now.plusSeconds(3_600)));
        browser.press("[data-place='1']");
        browser.press("dialog [data-does=lend]");
        browser.fill("dialog [name=who]", FOURTH);
        browser.press("dialog .people button");
        browser.set("dialog [name=extension_days]", "2");
        browser.set(
                "dialog [name=last_day]",
                LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(40).toString());
        browser.await("dialog button.main", "and move 1 reservation");
        assertThat(browser.texts("dialog [name=reason]")).isEmpty();
        browser.rest();
        checkLayout("lend");
        staff.confirm();
        staff.handOverKey(FOURTH, "K-4");
        browser.press(row(FOURTH) + " button.name");
        browser.press("dialog [data-does=extend]");
        staff.confirm();
        assertThat(library.loan(4).get("extended").getAsBoolean()).isTrue();
    }

    private int announce() {
        staff.fillAnnouncement("Lockers <b>for</b> the summer");
        browser.await(".group-choice", "889 of 889 selected · unavailable in this period: 1");
        browser.set("[name=accounts]", "confirmed");
        browser.await(".no-applicants", "No one would be able to apply");
        browser.press("#add-weight");
        browser.keys("doctoral");
        Object proposed = browser.ask("return document.querySelector('[name=number-time]').value");
        browser.set("[name=number-from]", "lottery");
        browser.awaitThat("return document.querySelector('[name=number-time]').value === ''");
        browser.set("[name=number-time]", proposed.toString());
        browser.fill("[name=number-name]", "Lotto on Saturday");
        browser.fill("[name=number-url]", "https://lotto.example.org/");
        browser.press("[data-group^=Basement]");
        browser.press("#review");
        browser.await("[role=alert]", "Select at least one place.");
        checkLayout("announce");
        browser.set("[name=accounts]", "all");
        browser.press("[data-group^=Basement]");
        browser.press(".group-choice button:enabled");
        browser.press("[name=place-3]");
        browser.press(".group-choice button:enabled");
        browser.press("#review");
        browser.await("dialog", "Basement · Lockers: 888");
        checkLayout("summary");
        int allocation = staff.confirmAnnouncement();
        browser.await("h1", "Lockers <b>for</b> the summer");
        JsonObject terms = library.anybodyReads("/v1/allocations/" + allocation).getAsJsonObject("terms");
        assertThat(terms.get("weights").toString()).isEqualTo("[{\"group\":\"doctoral\",\"weight\":2}]");
        assertThat(terms.getAsJsonObject("number").get("count").getAsInt()).isEqualTo(6);
        assertRoundMatchesTime(terms.getAsJsonObject("substitute"));
        return allocation;
    }

    /**
     * Checks that the drand round in the URL matches the source's time. Round 6,000,000 of the "default" chain was
     * published at the time below, and a new round follows every 30 seconds.
     */
    private static void assertRoundMatchesTime(JsonObject source) {
        long round = Long.parseLong(source.get("url").getAsString().replaceFirst(".*/public/", ""));
        assertThat(Instant.parse(source.get("time").getAsString()))
                .isEqualTo(Instant.parse("2026-04-05T23:17:00Z").plusSeconds(30 * (round - 6_000_000)));
    }

    private void enterNumbersThatDiffer(int allocation) {
        for (int student = 1; student <= 3; student++) {
            library.apply(student, "/v1/allocations/" + allocation, List.of(1, 2));
        }
        staff.leave();
        library.later(Duration.ofDays(1));
        library.later(Duration.ofDays(1));
        library.byDesk(1, "/v1/allocations/" + allocation + ":enterNumber", "{'number':'1 2 3 4 5 6'}");
        staff.visit(clerk, "today");
        browser.find(".needs-staff a[href='#loans/allocations/" + allocation + "']");
        checkLayout("today");
        staff.enterNumber(clerk, allocation, "7 5 4 3 2 1");
        browser.await(".differ", "The entries don’t match");
        assertThat(browser.find(".entries").getText())
                .contains("Dana Desk", "1-2-3-4-5-7")
                .doesNotContain("1-2-3-4-5-6");
        checkLayout("number");
    }

    private void enterTheSubstitute(int allocation) {
        String number = library.numberFor(1, 2, 3);
        staff.leave();
        library.later(Duration.ofDays(4));
        staff.enterNumber(library.desk(1), allocation, number);
        browser.await(".substituted", "The fallback number now applies");
        browser.fill("[name=number]", "{\"round\":7,\"randomness\":\"" + number + "\"}");
        browser.press(".number-entry button.main");
        browser.await("[role=alert]", "isn’t the announced round");
        String round = browser.find(".number-entry a").getText().replace("drand #", "");
        staff.enterNumber(clerk, allocation, "{\"round\":%s,\"randomness\":\"%s\"}".formatted(round, number));
        browser.await(row(THIRD), "On the waitlist");
    }

    private void changeTheAllocation(int allocation) {
        staff.visit(clerk, "loans/allocations/" + allocation);
        browser.press(row(ALICE) + " [data-does=accept]");
        staff.confirm();
        browser.await(row(ALICE), "Accepted");
        browser.press("#take-out");
        Librarian.chooseSeat(browser, "L002");
        giveAPublicReason("It is needed for a repair");
        browser.await(row(BOB), "On the waitlist");
        checkLayout("drawn");
        browser.press("[data-does=put-back]");
        giveAPublicReason("The repair is done");
        browser.await(row(BOB), "Offered until");
        browser.press(row(BOB) + " [data-does=remove-ticket]");
        giveAPublicReason("Applied twice");
        browser.press("[data-filter=OFFERED]");
        browser.awaitNo(row(BOB));
        browser.await(row(THIRD), "Locker L002");
    }

    private void workAtTheDesk() {
        openPerson(THIRD);
        browser.press("dialog [data-does=accept]");
        staff.confirm();
        openPerson(THIRD);
        browser.find("dialog [data-does=hand-over]");
        checkLayout("person");
        browser.press("dialog [data-does=hand-over]");
        browser.press("dialog [name=is_code]");
        browser.awaitNo("dialog [name=key]");
        staff.confirm();
        staff.handOverKey(ALICE, "K-1");
        browser.fill(".search input", "K-1" + Keys.ENTER);
        browser.find("dialog [data-does=lost]");
        checkLayout("loan");
        browser.press("dialog [data-does=lost]");
        staff.confirm();
        browser.await(row(ALICE), "Key lost");
        staff.takePlaceBack(ALICE);
        staff.endLoan(THIRD, "Food was kept in it");
        browser.await(row(THIRD), "Code needs changing");
    }

    private void openPerson(String studentId) {
        if (!Boolean.TRUE.equals(browser.ask("return location.hash === '#people'"))) {
            staff.visit(clerk, "people");
            browser.fill("input.search", studentId);
            browser.awaitThat("return document.querySelectorAll('tbody tr').length === 1");
        }
        browser.press("tbody button.name");
    }

    private void getAnOverdueKeyBack() {
        staff.leave();
        library.later(Duration.ofDays(42));
        library.later(Duration.ofDays(2));
        staff.visit(clerk, "today");
        browser.await(".needs-staff", "2 keys or codes are overdue.");
        browser.press(".needs-staff a");
        browser.await(row(FOURTH), "Key overdue (K-4)");
        checkLayout("overdue");
        browser.press(row(FOURTH) + " button.name");
        browser.press("dialog [data-does=remind]");
        browser.await(".said", "gets no email or push notification");
        browser.press(row(FOURTH) + " [data-does=take-back]");
        browser.awaitNo(row(FOURTH));
        browser.press("[data-filter=ALL]");
        browser.await(row(FOURTH), "Key returned");
    }

    private void cancelInOtherLanguagesOnAPhone(int allocation) {
        browser.set(".menu footer select", "de");
        browser.await(row(THIRD), "Code muss geändert werden");
        browser.resize(320, 1_200);
        checkLayout("de-loans");
        browser.press(".tabs a[href='#loans/places']");
        browser.press("[data-place=L010]");
        browser.press("dialog [data-does=repair]");
        browser.await("[data-place=L010]", "Frei");
        checkLayout("de-places");
        browser.press(".tabs a[href='#loans/allocations']");
        browser.press("a[href='#loans/announce']");
        browser.await(".group-choice", "Schließfächer");
        assertThat(browser.ask("return innerWidth")).isEqualTo(320L);
        checkLayout("de-announce");
        browser.press("#menu-button");
        browser.set(".menu footer select", "zh");
        browser.await("h1", "发布分配公告");
        browser.resize(320, 1_200);
        browser.press(".tabs a[href='#loans/allocations']");
        browser.press("tbody a[href='#loans/allocations/" + allocation + "']");
        browser.find(row(BOB));
        browser.press("#cancel");
        browser.fill("dialog [name=reason]", "馆舍维修");
        staff.confirm();
        browser.await("[data-stage=CANCELLED]", "原因：馆舍维修");
        checkLayout("zh-cancelled");
    }

    private void pageThroughManyLoans() {
        LocalDate day =
                LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC).plusDays(1);
        for (int place = 101; place <= 151; place++) {
            library.staff(
                    "/v1/loans", "{'place_id':%d,'user':'5','first_day':'%s','last_day':'%<s'}".formatted(place, day));
        }
        browser.press(".tabs a[href='#loans']");
        browser.press("[data-filter=WITHOUT_KEY]");
        browser.find(".list-end[aria-busy=false] #more");
        browser.ask("URL.createObjectURL = (file) => { file.text().then((text) => { window.saved = text; }); };"
                + "HTMLAnchorElement.prototype.click = () => {};");
        browser.press("#save");
        browser.awaitThat("return window.saved?.includes('L151')");
        assertThat(browser.text()).contains("L150").doesNotContain("L151");
        browser.press("#more");
        browser.awaitThat("return document.querySelectorAll('tbody tr').length === 51");
    }

    private void giveAPublicReason(String reason) {
        browser.await("dialog .warning", "Don’t include names.");
        browser.fill("dialog [name=reason]", reason);
        staff.confirm();
    }

    private void checkLayout(String picture) {
        browser.picture(Librarian.PICTURES.resolve("staff-loans-" + picture + ".png"));
        assertThat(browser.barriers()).as(picture).isEmpty();
        assertThat(browser.isWiderThanWindow()).as(picture).isFalse();
        assertThat(browser.text()).as(picture).doesNotContain("lending.");
        if (Boolean.TRUE.equals(browser.ask("return innerWidth > 320"))) {
            setFontSize(32);
            assertThat(browser.isWiderThanWindow()).as("%s at 200 %%", picture).isFalse();
            setFontSize(16);
        }
    }

    private void setFontSize(int pixels) {
        browser.tell("Page.setFontSizes", Map.of("fontSizes", Map.of("standard", pixels)));
        browser.awaitThat("return getComputedStyle(document.documentElement).fontSize === '" + pixels + "px'");
    }
}
