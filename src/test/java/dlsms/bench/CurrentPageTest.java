package dlsms.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.bench.StudentPage.Request;
import dlsms.bench.StudentPage.Response;
import dlsms.bench.StudentPage.SeatChoice;
import dlsms.browser.Browser;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the morning workload realistic. If this test fails after a change to the page, update {@link CurrentPage}. */
@NeedsBrowser
@Tier.Release
class CurrentPageTest {
    private static final String AREA = "Room 0";

    /** Records the API requests of a new tab. Turns off the periodic refresh, which a slow run would reach. */
    private static final String RECORD_REQUESTS = """
            (() => {
              const { fetch, EventSource, setInterval } = window;
              sessionStorage.clear();
              window.sent = [];
              window.setInterval = (work, millis) => (millis < 60000 ? setInterval(work, millis) : 0);
              window.fetch = (path, how = {}) => {
                const headers = [...new Headers(how.headers)]
                  .filter(([name]) => !['content-type', 'idempotency-key'].includes(name))
                  .map((each) => each.join('=')).join(', ');
                sent.push(`${how.method ?? 'GET'} ${path} {${headers}} ${how.body?.replaceAll('.000Z', 'Z') ?? ''}`);
                return fetch(path, how);
              };
              window.EventSource = class extends EventSource {
                constructor(path) {
                  super(path);
                  sent.push(`watch ${path}`);
                }
              };
            })();""";

    /** Waits for the work that the page postpones until after its first view. */
    private static final String SETTLE = """
            const session = await import('/modules/student/state/session.js');
            const feedback = await import('/modules/student/state/feedback.js');
            while (!session.isSettled || feedback.isBusy) {
              await new Promise((resolve) => setTimeout(resolve, 20));
            }
            await (await import('/modules/student/messages/phone.js')).syncPushSubscription();
            await new Promise(requestAnimationFrame);
            return 'settled';""";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workloadSendsTheSameRequestsAsThePage(boolean isReturning, @TempDir Path folder) throws Exception {
        try (var alice = new StudentFixture(folder, 390)) {
            alice.node.serveModules();
            // A day is released now, as in the workload. At other times the calendar also asks which days are full.
            LocalTime release = LocalTime.ofInstant(alice.node.testNode.clock.now(), ZoneOffset.UTC);
            alice.staff("/v1/bookingRules:set", "{\"ahead_days_max\":2,\"ahead_from\":\"%tR\"}".formatted(release));
            String seat = alice.staff(StudentPage.BRANCH_PATH + "/seats", "{\"area\":\"" + AREA + "\"}");
            int lastSeat = isReturning
                    ? JsonParser.parseString(seat).getAsJsonObject().get("id").getAsInt()
                    : 0;
            visitEarlier(alice, lastSeat);
            Browser browser = alice.browser;
            browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", RECORD_REQUESTS));

            alice.open("/");
            chooseLaterDay(browser);
            List<String> opening = takeRequests(browser);
            browser.press(".sheet.any button.main");
            browser.awaitThat("return sent.length > 0");
            List<String> tap = takeRequests(browser);

            JsonObject made = alice.reservations().getFirst();
            var wish = new SeatChoice(AREA, lastSeat, time(made, "start_time"), time(made, "end_time"));
            var page = new CurrentPage();
            assertThat(requestsOf(network -> page.open(wish, network))).containsExactlyInAnyOrderElementsOf(opening);
            assertThat(requestsOf(network -> page.tap(wish, network))).isEqualTo(tap);
        }
    }

    private static void visitEarlier(StudentFixture alice, int lastSeat) {
        alice.signIn("/");
        alice.browser.find(".sheet.any");
        // This call waits until the node has loaded the notices. Until then, the page needs one more request.
        alice.browser.run("await fetch('/v1/users/me/notices');");
        Map.of("branch", StudentPage.BRANCH, "area", AREA, "last-seat", Integer.toString(lastSeat))
                .forEach(
                        (key, value) -> alice.browser.ask("localStorage.setItem(...arguments)", "dlsms." + key, value));
    }

    private static void chooseLaterDay(Browser browser) {
        browser.find(".sheet.any");
        browser.press(".when");
        StudentFixture.chooseDay(browser, 2);
        browser.press(".asks .finish");
    }

    private static List<String> takeRequests(Browser browser) {
        assertThat(browser.run(SETTLE)).isEqualTo("settled");
        browser.awaitResponses();
        return browser.ask("return sent.splice(0).join('\\n')")
                .toString()
                .lines()
                .toList();
    }

    private static Instant time(JsonObject reservation, String field) {
        return Instant.parse(reservation.get(field).getAsString());
    }

    private static List<String> requestsOf(Consumer<StudentPage.Network> action) {
        var sent = new ArrayList<String>();
        action.accept(new StudentPage.Network() {
            @Override
            public CompletableFuture<Response> send(Request request) {
                String headers = new TreeMap<>(request.headers()).toString();
                sent.add(String.join(" ", request.method(), request.path(), headers, request.body()));
                return CompletableFuture.completedFuture(new Response(200, "0", false, new byte[0]));
            }

            @Override
            public CompletableFuture<?> watch(String path, Runnable resumed) {
                sent.add("watch " + path);
                return CompletableFuture.completedFuture(null);
            }
        });
        return sent;
    }
}
