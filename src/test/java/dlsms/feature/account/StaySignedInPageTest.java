package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.PageFixture;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture
class StaySignedInPageTest {

    private StudentFixture alice;

    @Test
    void sessionOutlastsANewPasswordAndHolidaysUntilTheStudentSignsOut() throws Exception {
        alice.open("/#me");
        alice.browser.press(".stay input");
        alice.check("stay-signed-in");
        alice.signIn("S2021001", "password123");
        alice.browser.find(".sign-out");
        alice.browser.awaitResponses();
        alice.browser.press("details:has([name=old_password]) summary");
        alice.browser.fill("input[name=old_password]", "password123");
        alice.browser.fill("input[name=password]", "another password");
        alice.browser.press("details:has([name=old_password]) .main");
        alice.browser.find(".done");

        for (int holidays = 0; holidays < 2; holidays++) {
            alice.open("/icon.svg");
            alice.browser.run("localStorage.clear()"); // as Safari does
            alice.node.testNode.clock.advance(Duration.ofDays(20));
            alice.open("/#me");
            alice.browser.find(".sign-out");
        }

        alice.signOut(); // it returns from the university's sign-out
        alice.browser.find(".stay input:not(:checked)");
        assertThat(alice.browser.ask("return document.cookie")).isEqualTo("");
    }
}
