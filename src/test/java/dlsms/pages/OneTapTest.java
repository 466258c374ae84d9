package dlsms.pages;

import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.service.Readiness;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests reserving any free seat, and counts the requests that the seat page sends. */
@NeedsBrowser
@PageFixture(height = 844, modules = true)
class OneTapTest {

    private static final String OVERVIEW = "/v1/users/me/overview";
    private static final String ANY = "/v1/reservations:any";
    private static final int LAST_IN_AREA = 43;
    private static final int LAST_IN_BRANCH = 50;

    /** Records requests, and passes them to a function body that plays the network. Stops the periodic refresh. */
    private static final String RECORD = """
            {
              const send = window.fetch;
              const released = new Promise(resolve => { window.release = resolve; });
              const refuse = (status, reason) => new Response(JSON.stringify({ reason }), { status });
              window.setInterval = () => 0;
              window.calls = [];
              window.fetch = async (path, how) => {
                calls.push({ path: path.split('?')[0], ...how.headers });
                %s
                return send(path, { ...how, signal: null });
              };
            }
            """;

    private static final String HOLD_WRITES = "if (how.body) await released;";

    private StudentFixture alice;
    private Browser browser;

    @BeforeEach
    void start() throws Exception {
        // Around noon, the date can't change and make the page reload its opening hours.
        long fromNoon = alice.node.testNode.clock.now().getEpochSecond() / 3_600 % 24 - 12;
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"Etc/GMT%+d\"}".formatted(fromNoon));
        alice.signIn("/");
        browser.find(".any .main");
    }

    private void reopen(String network) {
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", RECORD.formatted(network)));
        alice.open("/");
        browser.find(".any .main");
    }

    /** Returns the path or a header of each request, including those that the page postpones. */
    private List<String> calls(String part) {
        Object all = browser.run("""
                const session = await import('/modules/student/state/session.js');
                const feedback = await import('/modules/student/state/feedback.js');
                while (!session.isSettled || feedback.isBusy) await new Promise(requestAnimationFrame);
                (await import('/modules/student/messages/phone.js')).syncPushSubscription();
                await new Promise(requestAnimationFrame);
                return calls.map(each => each[arguments[0]] ?? '');
                """, part);
        return ((List<?>) all).stream().map(String::valueOf).toList();
    }

    /** Fills the other areas first, or the page may look one of them up to suggest it. */
    private void othersTakeUpTo(int last) {
        IntStream.iterate(last, seat -> seat >= FIRST_SEAT, seat -> seat - 1)
                .forEach(seat -> alice.othersTake(seat, Duration.ofHours(4)));
    }

    @Test
    void openingAndReservingTakeOneRequestEach() {
        alice.furnish("Reading hall");
        alice.showArea("Reading hall");
        reopen("");
        browser.await(".any .main", "Reserve any free seat until");
        alice.check("any-seat");
        browser.press(".any .main");
        browser.await(".mine", "Seat A");
        assertThat(calls("path")).containsExactly(OVERVIEW, ANY);
        browser.pressText("Check in");
        browser.await(".mine", "Checked in");
        assertThat(calls("path")).containsExactly(OVERVIEW, ANY, "/v1/reservations/1:checkIn", OVERVIEW);
        assertThat(calls("X-Dlsms-Consistency")).containsExactly("stale", "", "", "stale");
        List<String> indexes = calls("X-Dlsms-Min-Index");
        assertThat(Long.parseLong(indexes.getLast())).isGreaterThan(Long.parseLong(indexes.getFirst()));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void seatsTogetherForTomorrowTakeOneRequest() {
        reopen("");
        browser.press(".together option[value='2']");
        browser.press(".when");
        browser.press(".asks .tomorrow");
        browser.await(".any .main", "Reserve 2 seats together,");
        browser.press(".any .main");
        browser.await(".mine", "Starts tomorrow");
        assertThat(alice.reservations()).hasSize(2);
        assertThat(calls("path")).containsExactly(OVERVIEW, ANY);
        alice.check("any-tomorrow");
    }

    @Test
    @Tier.Release
    void fullAreaGivesASeatInAnotherArea() {
        othersTakeUpTo(LAST_IN_AREA);
        reopen("");
        browser.await(".any", "another area");
        browser.find(".none");
        alice.check("any-area-full");
        browser.press(".any .main");
        browser.await(".outcome", "We couldn’t reserve in Computer Lab. Your reservation is in");
        assertThat(calls("path")).containsExactly(OVERVIEW, ANY);
        alice.check("any-elsewhere");
    }

    @Test
    void losingTheLastSeatGivesAPlaceOnTheWaitlist() {
        JsonCalls.staff(alice.node).ok("PATCH /v1/users/1", "{'email':'alice@uni.example'}"); // or she is asked for one
        reopen(HOLD_WRITES);
        browser.press(".any .main");
        othersTakeUpTo(LAST_IN_BRANCH);
        browser.run("release()");
        browser.await(".outcome", "All suitable seats are taken.");
        browser.await(".waits", "You are number 1 on the waitlist");
        assertThat(calls("path")).containsExactly(OVERVIEW, ANY);
        alice.check("any-full");
    }

    @Test
    @Tier.Release
    void tapIsRepeatedWithOneKeyUntilThereIsANewLeader() {
        reopen("""
                if (calls.length === 2) { await send(path, how); throw new TypeError('Failed to fetch'); }
                if (how.body && calls.length < 5) return refuse(503, 'NO_LEADER');
                """);
        browser.press(".any .main");
        browser.find(".mine");
        List<String> keys = calls("Idempotency-Key");
        assertThat(keys.subList(1, keys.size())).hasSize(4).containsOnly(keys.getLast());
        assertThat(alice.reservations()).hasSize(1);
    }

    @Test
    @Tier.Release
    void secondTapAfterALostResponseGivesNoSecondSeat() {
        reopen("""
                if (window.isCut) { await send(path, how); throw new TypeError('Failed to fetch'); }
                """);
        browser.run("""
                (await import('/modules/student/state/place.js')).live.close();
                window.isCut = true;
                Object.defineProperty(navigator, 'onLine', { get: () => !isCut });
                """);
        browser.press(".any .main");
        browser.find("[role=alert]");
        calls("path");
        assertThat(alice.reservations()).hasSize(1);

        // A minute later, the same button asks for a different period.
        browser.run("""
                window.isCut = false;
                (await import('/modules/shared/base/times.js')).setClock(new Date(Date.now() + 61_000).toUTCString());
                (await import('/modules/student/state/render.js')).show();
                await new Promise(requestAnimationFrame);
                """);
        browser.press(".any .main");
        browser.find(".mine");

        assertThat(alice.reservations()).hasSize(1);
    }

    @Test
    @Tier.Release
    void tapDuringADrawIsRepeatedWithANewKey() {
        reopen("if (calls.length === 2) return refuse(400, 'DRAW_UNDER_WAY');");
        browser.press(".any .main");
        browser.find(".mine");
        assertThat(calls("Idempotency-Key")).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    @Tier.Release
    void outdatedOverviewIsReplacedByALinearizableOne() {
        alice.node.testNode.gateway.readiness().addCondition(Readiness.NotReadyReason.LOG, () -> true);
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", RECORD.formatted("")));
        alice.open("/");
        assertThat(calls("X-Dlsms-Consistency")).startsWith("stale", "");
    }
}
