package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.MessagingCommand;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.service.Call;
import dlsms.tier.NeedsBrowser;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks the staff pages about running the cluster, which are the only ones that operators see. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820)
class OperatorPagesTest {

    private WebNode node;
    private Browser browser;

    @Test
    void operatorsSeeOnlyTheClusterMessageAndLogPages() throws Exception {
        var operator = node.byStaff("/v1/users/student:S2021001")
                .header("Content-Type", "application/json")
                .method("PATCH", BodyPublishers.ofString("{\"role\":\"OPERATOR\"}"));
        assertThat(Librarian.ask(node, operator).statusCode()).isEqualTo(200);
        browser.open(node.uri("/staff"));
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123" + Keys.ENTER);
        browser.await(".states", "The server is online");
        assertThat(browser.ask("return [...document.querySelectorAll('nav a')].map(each => each.hash).join()"))
                .isEqualTo("#log,#messages,#retention,#cluster");
        browser.await(".doctor .warning[open]", "No node reports a backup");
        browser.await(".doctor .warning a[href='/help/running/backups']", "docs/running/backups.md");
        for (var finding : WebNode.json(Librarian.ask(node, node.byStaff("/v1/cluster/diagnosis")))
                .getAsJsonArray("findings")) {
            String text =
                    finding.getAsJsonObject().get("text").getAsString().replaceFirst("^\\d+", ""); // free space varies
            assertThat(browser.ask("return document.querySelector('.doctor').textContent"))
                    .asString()
                    .contains(text);
        }
        browser.picture(Librarian.PICTURES.resolve("staff-operator.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("nav a[href='#messages']");
        browser.await("main", "No messages are waiting to be sent.");
        browser.press("nav a[href='#log']");
        browser.await(".log", "S2021001");
        browser.open(node.uri("/staff#people"));
        browser.await(".states", "The server is online");
        browser.pressText("Sign out");
        browser.find("input[name=password]");
        browser.open(node.uri("/staff?anew#log"));
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123" + Keys.ENTER);
        browser.await(".log", "S2021001");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void fullStaffSeeTheProblemsOfTheLatestChecksOnEveryPageUntilTheyAreFixed() throws Exception {
        var webhook = new Webhook("doors", "https://doors.example", "secret", node.testNode.gateway.now(), "410 Gone");
        propose(new MessagingCommand.SetWebhook(webhook));
        Librarian.ask(node, node.byStaff("/v1/cluster/diagnosis"));
        Librarian.signIn(node, browser);
        browser.await(".health", "Message delivery");
        browser.picture(Librarian.PICTURES.resolve("staff-health.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.press("nav a[href='#people']");
        browser.await("h1", "People");
        browser.await(".health", "Message delivery");

        propose(new MessagingCommand.RemoveWebhook("doors"));
        browser.press(".health a");
        browser.await(".doctor", "Checked at");
        browser.press("nav a[href='#people']");
        browser.await("h1", "People");
        assertThat(browser.ask("return document.querySelector('main').textContent"))
                .asString()
                .doesNotContain("Message delivery");
    }

    private void propose(MessagingCommand command) {
        node.testNode.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), command);
    }
}
