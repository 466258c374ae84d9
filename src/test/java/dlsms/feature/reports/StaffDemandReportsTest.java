package dlsms.feature.reports;

import static dlsms.feature.reports.DemandScenario.ATTIC;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the reports on rounds and unmet requests in a browser, on a {@link DemandScenario}. */
@NeedsBrowser
@PageFixture(width = 1280, height = 1300)
class StaffDemandReportsTest {

    private static WebNode node;
    private static Browser browser;

    @Test
    void pageSaysWhetherItWasFullAndWhoGotNoSeat() {
        // The branch must open after the browser's day, which is an hour ahead of UTC.
        node.testNode.clock.advance(Duration.ofDays(1));
        var scenario = new DemandScenario(node);
        LocalDate monday = scenario.lane.firstDay.plusDays(scenario.monday);
        Librarian.signIn(node, browser);
        browser.open(node.uri("/staff#reports/figures"));
        browser.find(".all-figures table");
        browser.set(".menu select.branch", "Lane");
        browser.find(".all-figures:not(:has(table))"); // for the browser, the branch has yet to open
        browser.set("input[name=last]", monday.minusDays(1).toString());
        browser.set("input[name=first]", monday.minusDays(2).toString());
        browser.pressText("Empty and missing seats");
        browser.await("[data-question=rounds]", "There were no rounds in this period.");
        browser.await("[data-question=unmet]", "No waitlist or draw entry ended without a seat");

        browser.set("input[name=last]", monday.plusDays(1).toString());
        browser.set("input[name=first]", monday.toString());

        browser.await("[data-question=rounds]", "In 3 rounds, nobody sat at 25% of the seats that were checked in.");
        assertThat(texts("rounds", "tbody tr")).containsExactly("Hall 25% 2", "Annexe – 1");
        browser.find("[aria-label='Of all seats, 75% had somebody there, and 25% were checked in but empty.']");
        browser.await("[data-question=rounds] .small", "1 seat was taken without a reservation.");
        assertThat(texts("unmet", ".answer").getFirst())
                .matches("11 requests got no seat, most on Monday and Tuesday from 10:00( AM)? to 12:00( PM)?\\.");
        assertThat(texts("unmet", ".bars tbody tr")).containsExactly("Hall 10 5 5", ATTIC + " 1 1 1");
        browser.await("[data-question=unmet] .small", "People who only looked are missing");
        browser.press("[data-question=unmet] summary");
        assertThat(texts("unmet", ".heat tbody tr")).containsExactly("Mon 5 5 0", "Tue 5 4 0", "Mon 0 0 1");
        List.of("ROUNDS", "UNMET_AREAS", "UNMET_HOURS")
                .forEach(table -> browser.find("a[href*='format=XLSX&table=" + table + "&']"));
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-reports-demand.png"));
        browser.resize(390, 1700);
        assertThat(browser.isWiderThanWindow()).isFalse();
        browser.picture(Librarian.PICTURES.resolve("staff-reports-demand-phone.png"));
        assertThat(browser.ask("""
                return [...document.querySelectorAll('[data-question] .bars tr > :last-child')]
                  .every(cell => cell.getBoundingClientRect().right <= cell.closest('[data-question]')
                    .getBoundingClientRect().right - 15)""")).as("the last columns are in view").isEqualTo(true);
    }

    private static List<String> texts(String question, String css) {
        return browser.texts("[data-question=" + question + "] " + css).stream()
                .map(text -> text.replaceAll("(?U)\\s+", " ").strip())
                .toList();
    }
}
