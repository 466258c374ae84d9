package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.PageFixture;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.net.URI;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture
class CalendarAddressPageTest {

    private StudentFixture alice;

    @Test
    void accountPageOffersAWorkingAddressToCopy() throws Exception {
        alice.signIn("/#me");
        alice.browser.find(".sign-out");
        alice.browser.awaitResponses();
        alice.browser.press(".subscription summary");
        alice.browser.press(".copyable button");
        alice.browser.await(".copyable [aria-live]", "Copied");
        alice.check("calendar-address");
        URI address = URI.create(alice.browser.find(".copyable code").getText());
        assertThat(alice.node.send(HttpRequest.newBuilder(address)).body()).startsWith("BEGIN:VCALENDAR");
    }
}
