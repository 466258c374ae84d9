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
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests what the desk's forms have in common: scans, the seat picker and pairs of dates. Also tests series. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
class DeskFormsTest {

    private static WebNode node;
    private static Browser browser;

    @Test
    void scanOpensTheNextPersonInsteadOfCheckingInThePreviousOne() {
        JsonCalls ivy = JsonCalls.account(node, "Ivy", "{'name':'Ivy Tarn'}");
        JsonCalls.account(node, "Jack", "{'name':'Jack Orwin','card':'7300412'}");
        Instant now = node.testNode.clock.now();
        String body = "{'seat_id':5,'start_time':'%s','end_time':'%s'}".formatted(now, now.plus(Duration.ofHours(1)));
        String reservation =
                "/v1/reservations/" + ivy.ok("POST /v1/reservations", body).get("id");
        open("today");
        browser.fill("#find", "Ivy Tarn" + Keys.ENTER);
        browser.find("dialog [data-check-in]:focus");

        browser.scan("7300412");

        browser.await("dialog h2", "Jack Orwin");
        assertThat(ivy.get(reservation).get("status").getAsString()).isEqualTo("CONFIRMED");
    }

    @Test
    void scanDuringTheLookupOfAnotherIsNotLost() {
        JsonCalls.account(node, "Boris", "{'name':'Boris Vane','card':'7300415'}");
        JsonCalls.account(node, "Nora", "{'name':'Nora Quill','card':'7300416'}");
        open("hours");
        browser.find(".day");
        browser.ask("const send = fetch, gate = new Promise((open) => (window.openGate = open));"
                + " window.fetch = (...request) => gate.then(() => send(...request))");

        browser.scan("7300415");
        browser.scan("7300416");
        browser.ask("openGate()");

        browser.await("dialog h2", "Nora Quill");
    }

    @Test
    void scanNeitherFillsNorSendsAForm() {
        JsonCalls kai = JsonCalls.account(node, "Kai", "{'name':'Kai Brandt','card':'7300413'}");
        openBookingForm();
        browser.scan("7300413");
        browser.await("dialog .chosen", "Kai Brandt");
        browser.fill("dialog [name=reason]", "Thesis");

        browser.scan("9999999");

        browser.await("dialog .alert", "No person has the card or ID “9999999”.");
        assertThat(valueOf("reason")).isEqualTo("Thesis");
        assertThat(kai.get("/v1/users/me/reservations").getAsJsonArray("reservations"))
                .isEmpty();

        open("hours");
        browser.press(".day");
        browser.find("dialog [name=first]:focus");
        browser.scan("7300413");
        browser.await("dialog h2", "Kai Brandt");
    }

    @Test
    void scanReplacesTheTextInTheSearchBox() {
        JsonCalls.account(node, "Lou", "{'name':'Lou Winter','card':'7300414'}");
        open("today");
        browser.fill("#find", "9999999");

        browser.scan("7300414");

        browser.await("dialog h2", "Lou Winter");
    }

    @Test
    void seatIsSearchedForAndAnUnknownOneIsNotReserved() {
        JsonCalls max = JsonCalls.account(node, "Max", "{'name':'Max Reiter'}");
        openBookingForm();
        choosePerson("Max Reiter");
        browser.fill("#seat-picker", "no such seat");
        browser.await("dialog .matches", "No results.");
        browser.press("dialog [name=reason]");
        assertThat(browser.ask("return document.querySelector('dialog form').checkValidity()"))
                .isEqualTo(false);

        browser.fill("#seat-picker", "silent 1");
        browser.find("dialog [role=option]");
        assertThat(browser.texts("dialog [role=option]")).allMatch(text -> text.contains("Silent Study Zone"));
        check("picker");
        browser.keys(Keys.ESCAPE);
        browser.awaitNo("dialog .matches");
        browser.fill("#seat-picker", "2");
        browser.keys(Keys.ARROW_DOWN, Keys.ENTER);
        Librarian.awaitSeat(browser, "20");
        browser.fill("#seat-picker", "12");
        browser.press("dialog [name=reason]");
        Librarian.awaitSeat(browser, "12");
        browser.pressText("Reserve");

        browser.awaitNo("dialog");
        assertThat(max.get("/v1/users/me/reservations").toString()).contains("\"seat_id\":12,");
    }

    @Test
    void seriesRunsUntilADateAndKeepsAnUntickedDateOut() {
        JsonCalls mira = JsonCalls.account(node, "Mira", "{'name':'Mira Novak'}");
        openBookingForm();
        choosePerson("Mira Novak");
        browser.set("dialog [name=date]", day(3));
        browser.set("dialog [name=from]", "10:00");
        browser.set("dialog [name=until]", "12:00");
        browser.set("dialog [name=last]", day(3 + 11 * 7 + 2));
        browser.await("dialog [role=status]", "12 of 12 dates");
        assertThat(valueOf("weeks")).isEqualTo("12");
        browser.press("dialog .series-dates li:nth-child(3) input");

        browser.set("dialog [name=from]", "10:15");

        browser.await("dialog [role=status]", "11 of 12 dates");
        browser.awaitResponses();
        browser.ask("document.querySelector('dialog').scrollTop = 0");
        assertThat(browser.ask("""
                const box = document.querySelector('dialog footer .main').getBoundingClientRect();
                return document.elementFromPoint(box.x + 5, box.bottom - 5)?.textContent;
                """)).isEqualTo("Reserve");
        check("series");
        browser.rest();
        browser.pressText("Reserve");
        browser.await(".said", "11 dates are reserved");
        assertThat(mira.get("/v1/users/me/reservations").toString())
                .contains(day(3) + "T10:15", day(3 + 11 * 7) + "T10:15")
                .doesNotContain(day(3 + 2 * 7));
    }

    @Test
    void seriesWithTooManyDatesIsNotCutShortSilently() {
        openBookingForm();
        browser.set("dialog [name=date]", day(3));
        browser.set("dialog [name=last]", day(360));

        browser.press("dialog .series-weekdays [aria-pressed=false]");

        browser.await("dialog .warning", "The number of dates is limited to 100.");
    }

    @Test
    void laterFirstDayTakesTheLastDayAlong() {
        open("hours");
        browser.pressText("Close areas");
        browser.set("dialog [name=last]", day(5));
        browser.set("dialog [name=first]", day(40));
        assertThat(valueOf("last")).isEqualTo(day(40));
        browser.set("dialog [name=first]", day(2));
        assertThat(valueOf("last")).isEqualTo(day(5));

        open("today");
        browser.fill("#find", "18" + Keys.ENTER);
        browser.pressText("Close seat 18");
        browser.set("dialog [name=day]", day(10));
        assertThat(valueOf("lastDay")).isEqualTo(day(11));
    }

    private static void open(String page) {
        browser.ask("localStorage.setItem('dlsms.branch', 'Main Library')");
        browser.open(node.uri("/staff?" + UUID.randomUUID() + "#" + page));
        browser.find(page.equals("today") ? "[data-seat='1']" : "#content h1");
    }

    private static void openBookingForm() {
        open("today");
        browser.press(".top button.main");
        browser.find("dialog [name=who]:focus");
    }

    private static void choosePerson(String name) {
        browser.fill("dialog [name=who]", name + Keys.ENTER);
        browser.await("dialog .chosen", name);
    }

    private static String day(int daysAhead) {
        return LocalDate.ofInstant(node.testNode.clock.now(), ZoneOffset.UTC)
                .plusDays(daysAhead)
                .toString();
    }

    private static Object valueOf(String field) {
        return browser.find("dialog [name=" + field + "]").getDomProperty("value");
    }

    private static void check(String picture) {
        browser.picture(Librarian.PICTURES.resolve("desk-" + picture + ".png"));
        assertThat(browser.barriers()).isEmpty();
    }
}
