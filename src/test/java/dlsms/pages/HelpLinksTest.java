package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pages link to their part of the manual, which can be read on a phone. */
@NeedsBrowser
@PageFixture
class HelpLinksTest {

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;

    @Test
    void helpFollowsTheStaffPage() {
        browser.resize(1_280, 820);
        Librarian.signIn(node, browser);

        Map.of("today", "guide/reservations", "hours", "guide/hours", "cluster", "runbook#health-checks")
                .forEach((page, help) -> {
                    browser.press(".menu a[href='#" + page + "']");
                    browser.await(".menu a[href='/help/" + help + "'][target=_blank]", "Help");
                });
    }

    @Test
    void accountLinksToThePageForStudents() {
        alice.signIn("/#me");

        browser.await(".me a[href='/help/students']", "Help");
    }

    @Test
    void helpFitsOnAPhoneAndIsAccessible() {
        for (String page : List.of("", "students", "guide/seats", "reference/rules", "api/api")) {
            browser.open(node.uri("/help/" + page));
            browser.find("main h1");

            assertThat(browser.isWiderThanWindow()).as(page).isFalse();
            assertThat(browser.barriers()).as(page).isEmpty();
        }
    }
}
