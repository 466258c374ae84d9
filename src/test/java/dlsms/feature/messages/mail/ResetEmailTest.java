package dlsms.feature.messages.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.server.EmbeddedCluster;
import dlsms.server.config.NodeOption;
import dlsms.tier.NeedsBrowser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resets a password in a browser, with an SMTP server and several nodes. */
@NeedsBrowser
class ResetEmailTest {

    private static final Pattern CODE = Pattern.compile("\\w{4}-\\w{4}-\\w{4}");

    private final GreenMail mails = MailServers.of("smtp");

    @AfterEach
    void stop() {
        mails.stop();
    }

    @Test
    void emailedCodeWorksOnAnotherNode(@TempDir Path folder) throws Exception {
        mails.start();
        var options = Map.of(
                NodeOption.SAMPLE_DATA, "true",
                NodeOption.MAIL_SERVER, "smtp://127.0.0.1:" + mails.getSmtp().getPort() + "?tls=off",
                NodeOption.MAIL_FROM, "seats@uni.example");
        try (var cluster = new EmbeddedCluster(folder, options);
                var browser = new Browser(390, 844)) {
            giveAliceAnAddress(cluster);
            browser.open(page(cluster, 0, "/staff"));
            browser.press(".forgot");
            browser.await(".reset", "Ask an administrator or your server operator");

            browser.open(page(cluster, 0, "/"));
            browser.fill("[name=student_id]", "S2021001");
            browser.fill("[name=password]", "guess\n");
            browser.await("[role=alert]", "Forgot password?");
            String code = requestCode(browser);
            redeem(browser, "AAAA-BBBB-CCCC");
            browser.await("[role=alert]", "The ID or code is wrong");

            browser.open(page(cluster, 2, "/"));
            browser.fill("[name=student_id]", "S2021001");
            browser.press(".forgot");
            browser.pressText("I already have a code");
            redeem(browser, code);
            browser.find("nav");
        }
    }

    private static void giveAliceAnAddress(EmbeddedCluster cluster) {
        try (var client = HttpClient.newHttpClient()) {
            HttpRequest change = WebNode.patch(
                            HttpRequest.newBuilder(page(cluster, 0, "/v1/users/student:S2021001")),
                            "{\"email\":\"alice@uni.example\"}")
                    .header("Authorization", "Bearer " + cluster.operatorToken())
                    .build();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> client.send(change, HttpResponse.BodyHandlers.discarding())
                                    .statusCode()
                            == 200);
        }
    }

    private static URI page(EmbeddedCluster cluster, int node, String path) {
        return URI.create("http://127.0.0.1:" + cluster.members().get(node).httpPort() + path);
    }

    private String requestCode(Browser browser) throws Exception {
        int before = mails.getReceivedMessages().length;
        browser.fill("[name=student_id]", "S2021001");
        browser.press(".forgot");
        browser.press(".reset .main");
        browser.find("[name=code]:focus");
        browser.picture(Path.of("target/pictures/reset.png"));
        assertThat(browser.barriers()).isEmpty();
        assertThat(mails.waitForIncomingEmail(60_000, before + 1)).isTrue();
        var mail = mails.getReceivedMessages()[before];
        assertThat(mail.getAllRecipients()[0]).hasToString("alice@uni.example");
        return CODE.matcher((String) mail.getContent())
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private static void redeem(Browser browser, String code) {
        browser.fill("[name=code]", code);
        browser.fill("[name=password]", "another password\n");
    }
}
