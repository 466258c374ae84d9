package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dlsms.browser.Browser;
import dlsms.server.config.NodeOption;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an operator adds a webhook to a real node, sees its receiver fail, and resends the messages. */
@Tier.All
class WebhookCommandTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<String> acceptedIds = new CopyOnWriteArrayList<>();
    private volatile int status = 503;
    private volatile String authorization;
    private HttpServer receiver;
    private CliTestNode node;
    private String url;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                authorization = exchange.getRequestHeaders().getFirst("Authorization");
                int answer = status;
                if (answer == 204) {
                    acceptedIds.add(exchange.getRequestHeaders().getFirst("webhook-id"));
                }
                exchange.sendResponseHeaders(answer, -1);
            }
        });
        receiver.start();
        url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/seats";
        node = new CliTestNode(folder, Map.of(NodeOption.WEBHOOK_HOSTS, "127.0.0.1"));
        await().atMost(TIMEOUT)
                .until(() -> node.type("user", "find", "Jack").out().contains("S2021010"));
    }

    @AfterEach
    void stop() {
        node.close();
        receiver.stop(0);
    }

    /** Reserves repeatedly, because the leader creates no messages for events before its first poll. */
    private void reserveUntilAMessageFails() {
        var hours = new AtomicInteger(2);
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).until(() -> {
            Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(hours.incrementAndGet(), ChronoUnit.HOURS);
            node.reserve(2, 1, start, start.plus(1, ChronoUnit.HOURS));
            return node.type("status").text().contains("messages to people wait");
        });
    }

    @Test
    void operatorManagesAWebhookFromTheCommandLine() {
        assertThat(node.type("webhook", "add", "sms", url).text()).startsWith("whsec_");
        assertThat(node.type("webhook", "test", "sms").code()).isEqualTo(10);
        reserveUntilAMessageFails();
        assertThat(node.type("message", "list").out()).contains("RESERVED", "503");

        status = 204;
        await().atMost(TIMEOUT)
                .until(() -> node.type("message", "retry").code() == 0
                        && !acceptedIds.isEmpty()
                        && node.type("message", "list").out().contains("\n0 waiting"));
        assertThat(node.type("message", "list").out()).containsPattern(" waiting, [1-9][0-9]* sent, 0 not sent");
        assertThat(node.type("webhook", "replay", "sms", "--from", "2025-01-01T00:00")
                        .code())
                .isZero();
        await().atMost(TIMEOUT).until(() -> Collections.frequency(acceptedIds, acceptedIds.getFirst()) > 1);
        assertThat(node.type("webhook", "test", "sms").code()).isZero();
        assertThat(node.type("webhook", "list").out()).contains(url);
        node.type("webhook", "remove", "sms");
        assertThat(node.type("webhook", "list").out()).doesNotContain(url);
    }

    @Test
    void tokenIsSentOnlyToItsUrlAndNeverShown(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("token");
        String[] add = {"webhook", "add", "sms", url, "--own-actions", "false", "--receiver-token-file=" + file};
        assertThat(node.type(add).text()).contains("can't read " + file);
        Files.writeString(file, "two\nlines");
        assertThat(node.type(add).text()).contains("without spaces");
        Files.writeString(file, "of-this-test\n");
        assertThat(node.type(add).code()).isZero();

        node.type("webhook", "add", "sms", url);
        node.type("webhook", "test", "sms");
        assertThat(authorization).isEqualTo("Bearer of-this-test");
        assertThat(node.type("webhook", "list", "--json").out())
                .containsPattern("has_token\": ?true")
                .doesNotContainPattern("own_actions\": ?true")
                .doesNotContain("of-this-test");

        node.type("webhook", "add", "sms", url + "/other");
        node.type("webhook", "test", "sms");
        assertThat(authorization).isNull();
    }

    @Test
    void statusReportsADisabledWebhook() {
        node.type("webhook", "add", "sms", url);
        reserveUntilAMessageFails();
        status = 410;
        await().until(() -> node.type("message", "retry").code() == 0
                && node.type("status").text().contains("webhook sms is switched off"));
    }

    @Test
    @NeedsBrowser
    void operatorManagesAWebhookOnTheStaffPage() {
        CliTestNode.Said changed = node.type("user", "change", "S2021001", "--role", "operator");
        assertThat(changed.code()).as(changed.text()).isZero();
        try (var browser = new Browser(1280, 820)) {
            browser.open(node.page("/staff"));
            browser.fill("input[name=student_id]", "S2021001");
            browser.fill("input[name=password]", "password123\n");
            browser.press("nav a[href='#messages']");
            browser.pressText("Add a system");
            browser.fill("dialog input[name=name]", "sms");
            browser.fill("dialog input[name=url]", url);
            browser.fill("dialog input[name=token]", "of-this-test");
            browser.press("dialog input[name=own]");
            browser.picture(Path.of("target/pictures/staff-webhook.png"));
            browser.pressText("Add a system");
            browser.await("dialog", "whsec_");
            reserveUntilAMessageFails();
            browser.open(node.page("/staff?anew#messages"));
            browser.await(".table", "503");
            browser.await(".webhooks", "users’ own actions");
            assertThat(authorization).isEqualTo("Bearer of-this-test");
            browser.await(".totals", "Sent so far: 0.");
            browser.picture(Path.of("target/pictures/staff-messages.png"));

            status = 204;
            browser.pressText("Retry now");
            await().atMost(TIMEOUT).until(() -> !acceptedIds.isEmpty());
        }
    }
}
