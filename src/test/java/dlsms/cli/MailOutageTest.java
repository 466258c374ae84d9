package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.feature.messages.mail.ScriptedMailServer;
import dlsms.server.config.NodeOption;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what students and staff see while the mail server is down and no email is queued. */
@NeedsBrowser
class MailOutageTest {

    private static final String SEND_CODE = """
            const { ask } = await import('/modules/shared/api/api.js');
            return ask('/v1/users/me:sendEmailCode', { verb: 'POST', body: { email: 'ann@uni.example' } })
              .catch((problem) => problem.message);
            """;

    @Test
    void studentsAndStaffSeeTheOutage(@TempDir Path folder) throws IOException {
        var mails = ScriptedMailServer.plain();
        String server = "127.0.0.1:" + mails.port();
        var options = Map.of(
                NodeOption.MAIL_SERVER, "smtp://" + server + "?tls=off", NodeOption.MAIL_FROM, "seats@uni.example");
        try (var node = new CliTestNode(folder, options);
                var browser = new Browser(1024, 768)) {
            mails.close();
            String[] promote = {"user", "change", "S2021001", "--role=operator"};
            await().atMost(Duration.ofMinutes(1)).until(() -> node.type(promote).code() == 0);

            // Like a follower, the node has not tried to send any email.
            signIn(browser, node.page("/staff#messages"), "S2021001");
            browser.await(".alert", "Nothing listens at " + server);
            browser.find(".totals");
            browser.picture(Path.of("target/pictures/staff-mail-outage.png"));
            assertThat(browser.barriers()).isEmpty();

            browser.tell("Network.clearBrowserCookies", Map.of());
            browser.run("localStorage.clear()");
            browser.resize(390, 780);
            signIn(browser, node.page("/#me"), "S2021002");
            browser.press(".channels summary");
            browser.fill(".messages [name=email]", "ann@uni.example");
            browser.press(".messages .main");
            browser.await("body", "The email can’t be sent right now");
            browser.picture(Path.of("target/pictures/mail-outage.png"));
            for (int attempt = 0; attempt < 6; attempt++) { // more than emailCodesMax
                assertThat(browser.run(SEND_CODE)).asString().startsWith("The email can’t be sent");
            }
        }
    }

    private static void signIn(Browser browser, URI page, String studentId) {
        browser.open(page);
        browser.fill("input[name=student_id]", studentId);
        browser.fill("input[name=password]", "password123\n");
        browser.await("body", "Sign out");
    }
}
