package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.value.Role;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture
class TwoWeekRepetitionPageTest {

    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;

    /** Ten days before the clocks change. */
    private LocalDate tomorrow;

    @BeforeEach
    void travel() {
        tomorrow = ZONE.getRules()
                .nextTransition(node.testNode.clock.now().plus(Duration.ofDays(13)))
                .getDateTimeBefore()
                .toLocalDate()
                .minusDays(10);
        alice.travelTo(at(-1, 9));
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"Europe/Berlin\"}");
    }

    @Test
    void staffReserveEveryTwoWeeksAndTheStudentSeesTheDates() {
        browser.resize(1_280, 820);
        Librarian.signIn(node, browser);
        browser.pressText("Reserve for someone");
        browser.fill("dialog input[type=search]", "S2021001");
        browser.press("dialog .people button");
        browser.set("dialog [name=date]", tomorrow.toString());
        browser.set("dialog [name=from]", "10:00");
        browser.set("dialog [name=until]", "12:00");
        browser.fill("dialog [name=weeks]", "3");
        browser.press("dialog [name=interval_weeks] option[value='2']");
        browser.picture(Librarian.PICTURES.resolve("two-weeks-staff.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("dialog footer .main");
        browser.awaitNo("dialog[open]");
        assertThat(starts()).isEqualTo(everyTwoWeeks(3));

        browser.resize(390, 780);
        node.setSessionCookie(browser, WebNode.ALICE, Role.STUDENT);
        alice.open("/#mine");
        browser.await("main", "2 more dates");
        alice.check("two-weeks-from-staff");
    }

    @Test
    void studentRepeatsEveryTwoWeeksAsFarAheadAsTheRulesAllow() {
        alice.staff("/v1/bookingRules:set", "{\"ahead_days_max\":43}");
        alice.signIn("/");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        browser.press("[name=start] option[value='" + at(0, 10).toEpochMilli() + "']");
        browser.press(".finish");
        browser.press("li[data-seat='41'] button");
        browser.press(".repeat");
        browser.press("[name=interval] option[value='2']");
        browser.press("[name=last] option:nth-child(5)");
        browser.await(".series .main", "Reserve 4 of 5 dates");
        browser.await(".series .refused", "From ");
        alice.check("two-weeks-sheet");
        browser.press(".series .main");
        browser.await("main", "3 more dates");
        alice.check("two-weeks-reserved");

        assertThat(starts()).isEqualTo(everyTwoWeeks(4));
    }

    private Instant at(int daysAfterTomorrow, int hour) {
        return tomorrow.plusDays(daysAfterTomorrow).atTime(hour, 0).atZone(ZONE).toInstant();
    }

    private List<Instant> everyTwoWeeks(int dates) {
        return IntStream.range(0, dates).mapToObj(date -> at(14 * date, 10)).toList();
    }

    private List<Instant> starts() {
        return alice.reservations().stream()
                .map(each -> Instant.parse(each.get("start_time").getAsString()))
                .toList();
    }
}
