package dlsms.feature.messages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.pages.StudentFixture;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests push notifications in a browser, from opting in to tapping a notification. */
@EnabledIf("dlsms.browser.Browser#isWholeThere")
@Tier.All
class StudentNotificationsTest {

    private StudentFixture alice;
    private Browser browser;

    @AfterEach
    void stop() {
        alice.close();
    }

    @Test
    void waitingUserGetsAPushNotificationThatOpensTheSeat(@TempDir Path folder) throws Exception {
        browser = Browser.withNotifications(390, 780);
        alice = new StudentFixture(folder, browser);
        alice.node.servePagesUnchanged();
        alice.othersTake(40, Duration.ofHours(1));
        alice.signIn("/");
        String site = alice.node.uri("").toString(); // a trailing slash would make the permission grant fail
        browser.tell("Browser.grantPermissions", Map.of("origin", site, "permissions", List.of("notifications")));
        stubPushService();
        browser.press(".seat.taken");
        browser.press(".sheet .wait");
        browser.press(".waits .tell-me");
        browser.awaitNo(".tell-me");
        assertThat(browser.ask("return options.applicationServerKey.length")).isEqualTo(65L);
        browser.press(".to-me");
        browser.await(".channels summary", "Notifications");
        browser.press(".channels summary");
        alice.check("notifications");
        browser.pressText("Send a test");
        browser.await(".done", "on its way");
        assertThat(alice.node.testNode.notifications.endpoints)
                .containsExactly(RecordingNotificationSender.PUSH_SERVICE + "alice");

        browser.tell("ServiceWorker.enable", Map.of());
        awaitAlone(41);
        awaitAlone(40);
        assertThat(shownWhenTheFirstIsSlow()).isEqualTo("older,newer");
        browser.press(".sign-out");
        browser.find("input[name=student_id]");
        alice.node.send(post(alice.node.by(ALICE, "/v1/users/me:sendTestNotification"), "{}"));
        assertThat(alice.node.testNode.notifications.endpoints)
                .as("none after signing out")
                .hasSize(1);
        tap("/s/40");
        alice.signIn("S2021001", "password123");
        browser.await(".desk h1", "40");
    }

    /** Replaces the browser's push subscription with a stub, because tests cannot reach a real push service. */
    private void stubPushService() {
        browser.ask(
                "const endpoint = arguments[0]; const keys = { p256dh: 'key', auth: 'secret' };"
                        + "const unsubscribe = async () => true;"
                        + "const made = { endpoint, unsubscribe, toJSON: () => ({ endpoint, keys }) };"
                        + "PushManager.prototype.getSubscription = async () => made;"
                        + "PushManager.prototype.subscribe = async (options) =>"
                        + " { window.options = options; return made; };",
                RecordingNotificationSender.PUSH_SERVICE + "alice");
    }

    /**
     * Pushes a message until its notification is the only one shown. Chromium reports neither whether a push has
     * arrived nor the service worker's registration id.
     */
    private void awaitAlone(int seat) {
        String title = "Seat " + seat + " is free";
        String message = "{'id':'%d','title':'%s','body':'','lang':'en','tag':'seat','page':'/s/%1$d'}"
                .formatted(seat, title)
                .replace('\'', '"');
        String origin = alice.node.uri("/").toString();
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            Object shown = browser.run("const worker = await navigator.serviceWorker.ready;"
                    + "return (await worker.getNotifications()).map((each) => each.title).join();");
            if (!title.equals(shown)) {
                for (String number : List.of("0", "1", "2", "3")) {
                    browser.tell(
                            "ServiceWorker.deliverPushMessage",
                            Map.of("origin", origin, "registrationId", number, "data", message));
                }
            }
            assertThat(shown).isEqualTo(title);
        });
    }

    private Object shownWhenTheFirstIsSlow() throws IOException {
        return withWorker("const shown = []; const work = []; let asked = 0;"
                + "self.registration = { showNotification: async (title) => shown.push(title),"
                + " getNotifications: async () => asked++ ? [] : new Promise((answer) => setTimeout(answer, 0, [])) };"
                + "for (const title of ['older', 'newer']) {"
                + " handlers.push({ data: { json: () => ({ title }) }, waitUntil: (each) => work.push(each) }); }"
                + "await Promise.all(work); return shown.join();");
    }

    /** Simulates a tap, because a headless browser displays no notifications. */
    private void tap(String page) throws IOException {
        withWorker("const notification = { data: { page: '" + page + "' }, close() {} }; let work;"
                + "handlers.notificationclick({ notification, waitUntil: (promise) => { work = promise; } });"
                + "await work; setTimeout(() => location.assign(opened[0]));");
        browser.awaitThat("return location.pathname === '" + page + "'");
    }

    /** Runs the service worker's code in the page, followed by a script that calls its handlers. */
    private Object withWorker(String script) throws IOException {
        return browser.run("const handlers = {}; const opened = [];"
                + "const clients = { matchAll: async () => [], openWindow: async (page) => opened.push(page) };"
                + "const self = { clients, addEventListener: (name, handler) => { handlers[name] = handler; } };"
                + Files.readString(Path.of("src/main/resources/dlsms/pages/worker.js"))
                + script);
    }
}
