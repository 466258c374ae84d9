package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.cli.EmbeddedTool;
import dlsms.feature.messages.ScriptedMailServer;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what students and staff see while the mail server is down and no email is queued. */
@NeedsBrowser
class MailOutageTest {

    private static final String SEND_CODE = """
            const { ask } = await import('/api.js');
            return ask('/v1/users/me:sendEmailCode', { verb: 'POST', body: { email: 'ann@uni.example' } })
              .catch((problem) => problem.message);
            """;

    @Test
    void studentsAndStaffSeeTheOutageOnEveryNode(@TempDir Path folder) throws IOException {
        var mails = ScriptedMailServer.plain();
        String server = "127.0.0.1:" + mails.port();
        var options = Map.of(
                NodeOption.MAIL_SERVER, "smtp://" + server + "?tls=off", NodeOption.MAIL_FROM, "seats@uni.example");
        try (var cluster = new EmbeddedCluster(folder, options);
                var browser = new Browser(folder.resolve("profile"), 390, 780)) {
            mails.close();
            EmbeddedCluster.Member first = cluster.members().getFirst();
            var changed = EmbeddedTool.run(List.of(
                    "user",
                    "change",
                    "S2021001",
                    "--role=operator",
                    "--nodes=127.0.0.1:" + first.grpcPort(),
                    "--token-file=" + Files.writeString(folder.resolve("token"), cluster.operatorToken())));
            assertThat(changed.exitCode()).as(changed.output()).isZero();

            signIn(browser, page(first, "/#me"), "S2021002");
            browser.find("nav");
            browser.fill(".messages [name=email]", "ann@uni.example");
            browser.press(".messages .main");
            browser.await("body", "The mail server is not accepting the email");
            browser.picture(Path.of("target/pictures/mail-outage.png"));
            for (int attempt = 0; attempt < 6; attempt++) { // more than emailCodesMax
                assertThat(browser.run(SEND_CODE)).asString().startsWith("The mail server");
            }

            browser.tell("Network.clearBrowserCookies", Map.of());
            browser.resize(1024, 768);
            signIn(browser, page(cluster.members().getLast(), "/staff#messages"), "S2021001");
            browser.await("body", "Nothing listens at " + server);
            browser.find(".totals");
            browser.picture(Path.of("target/pictures/staff-mail-outage.png"));
            assertThat(browser.barriers()).isEmpty();
            for (EmbeddedCluster.Member member : cluster.members()) {
                browser.open(page(member, "/icon.svg"));
                assertThat(browser.run("return (await fetch('/v1/waitingMessages?check_mail_server=true')).text()"))
                        .asString()
                        .contains("Nothing listens at " + server);
            }
        }
    }

    private static void signIn(Browser browser, URI page, String studentId) {
        browser.open(page);
        browser.fill("input[name=student_id]", studentId);
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
    }

    private static URI page(EmbeddedCluster.Member member, String path) {
        return URI.create("http://127.0.0.1:" + member.httpPort() + path);
    }
}
