package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.json;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import dlsms.browser.Browser;
import dlsms.browser.DoubleTaps;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Double-taps every button on the pages. The test discovers the buttons, so it also covers new ones. */
@NeedsBrowser
@PageFixture(height = 900)
class DoubleTapTest {

    /** A script that records the page's writes and the time of the last tap. A preview uses POST, but only reads. */
    private static final String RECORD_WRITES = """
            window.writes = [];
            const ask = window.fetch;
            window.fetch = (path, how) => {
              if (!['GET', 'HEAD'].includes(how?.method ?? 'GET') && !String(path).includes(':preview')) {
                writes.push({ what: `${how.method} ${path}`, at: performance.now() });
              }
              return ask(path, how);
            };
            addEventListener('click', event => {
              if (event.isTrusted) {
                window.tapAt = performance.now();
                window.gap = event.timeStamp - (window.lastTap ?? -1e6);
                window.lastTap = event.timeStamp;
              }
            }, true);
            """;

    /** A script that collects the visible buttons, keeping only one of those that differ just in a number or a day. */
    private static final String BUTTONS = """
            const open = document.querySelector('dialog[open]') ?? document;
            const kind = each => `${each.className}:${each.ariaLabel ?? ''}:${each.innerText}`
              .replace(/\\d+/g, '0').replace(/\\w+day, \\w+/g, 'a day');
            const all = new Map([...open.querySelectorAll('button, summary, nav a')]
              .filter(each => !each.disabled && each.checkVisibility()).map(each => [kind(each), each]));
            """;

    /** A script that signs in with a session cookie, as the pages do. */
    private static final String SIGN_IN = """
            localStorage.setItem('dlsms.signed-in', 'yes');
            localStorage.removeItem('dlsms.language');
            await fetch('/v1/sessions', { method: 'POST', headers: { 'Content-Type': 'application/json' },
              body: JSON.stringify({ student_id: arguments[0], password: 'password123', cookie: true }) });
            """;

    /** The buttons that have been tested. Menus and footers repeat on several pages and are tested only once. */
    private static final Set<String> TRIED = new HashSet<>();

    private static WebNode node;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        String rules = "{\"away_minutes\":30,\"check_in_early_minutes\":30}";
        Librarian.ask(node, post(node.byStaff("/v1/bookingRules:set"), rules));
        Librarian.signIn(node, browser);
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", RECORD_WRITES));
    }

    /** Gives Alice a current reservation and later ones, so that there is always more content below a button. */
    private static void reserve(boolean sits) {
        String mine = "/v1/users/" + ALICE + "/reservations?upcoming_only=true&statuses=CONFIRMED&statuses=CHECKED_IN";
        for (JsonElement each : json(node.send(node.byStaff(mine))).getAsJsonArray("reservations")) {
            int id = each.getAsJsonObject().get("id").getAsInt();
            node.send(post(node.byStaff("/v1/reservations/" + id + ":cancel"), "{}"));
        }
        Instant now = node.testNode.clock.now();
        for (int hours : new int[] {0, 3, 6}) {
            Instant start = now.plus(hours, ChronoUnit.HOURS);
            String body = "{\"user\":\"%d\",\"seat_id\":38,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                    .formatted(ALICE, start, start.plus(Duration.ofHours(2)));
            var made = node.send(post(node.byStaff("/v1/reservations"), body));
            assertThat(made.statusCode()).as(made.body()).isEqualTo(200);
            if (sits && hours == 0) {
                int id = json(made).get("id").getAsInt();
                node.send(post(node.byStaff("/v1/reservations/" + id + ":checkIn"), "{}"));
            }
        }
    }

    /** @param opens the selector of an element to press first to reveal more buttons, or "nothing" */
    private static void open(String who, String path, boolean sits, String opens) {
        reserve(sits);
        show(who, path, opens);
    }

    /** Loads the page in its initial state. */
    private static void show(String who, String path, String opens) {
        browser.open(node.uri("/icon.svg")); // forces a reload, even if only the fragment differs
        browser.run(SIGN_IN, who);
        Librarian.unfoldToday(browser);
        browser.open(node.uri(path));
        if (path.contains("kiosk")) {
            browser.fill("input[name=student_id]", who);
            browser.fill("input[name=password]", "password123");
        }
        if (opens.equals("nothing")) {
            browser.find("#content button");
        } else {
            browser.press(opens);
        }
        browser.run("await new Promise(resolve => setTimeout(resolve, 500)); writes.length = 0;");
    }

    @ParameterizedTest
    @CsvSource({
        "S2021001, /, false, .options",
        "S2021001, /#mine, true, .options",
        "S2021001, /s/38, true, .options",
        "S2021001, /#me, true, .me summary",
        "S2021001, /hall?kiosk&branch=Science%20Library, true, form button",
        "L1, /staff#today, false, nothing",
        "L1, /staff#hours, false, nothing",
        "L1, /staff#today, false, .todo li:not(:has(.problem)) .name"
    })
    @Tier.Release
    void secondTapOfADoubleTapCausesNoWrite(String who, String path, boolean sits, String opens) {
        List<String> wrong = new ArrayList<>();
        open(who, path, sits, opens);
        var atFirst = (List<?>) browser.ask(BUTTONS + "return [...all.keys()]");
        for (int at = 0; at < atFirst.size(); at++) {
            if (!TRIED.add(path.replaceFirst("[?#].*", " ") + atFirst.get(at))) {
                continue;
            }
            if (!atFirst.equals(browser.ask(BUTTONS + "return [...all.keys()]"))) {
                show(who, path, opens);
            }
            String button = pressTwice(at, () -> show(who, path, opens));
            if (!button.isEmpty()) {
                wrong.addAll(extraWrites().stream()
                        .map(each -> button + " -> " + each)
                        .toList());
                if (Boolean.TRUE.equals(browser.ask("return writes.length > 0"))) {
                    open(who, path, sits, opens);
                }
            }
        }
        assertThat(atFirst).hasSizeGreaterThanOrEqualTo(path.contains("kiosk") ? 2 : 3);
        assertThat(wrong).isEmpty();
    }

    /**
     * Double-taps a button, and returns its name, or "" if there is no such button.
     *
     * @param again restores the page's initial state
     */
    private static String pressTwice(int at, Runnable again) {
        try {
            return pressTwice(at);
        } catch (ConditionTimeoutException e) {
            again.run(); // the kiosk resets itself when idle, which removes the button
            return pressTwice(at);
        }
    }

    private static String pressTwice(int at) {
        String button = (String) browser.ask(
                BUTTONS + "document.getElementById('it')?.removeAttribute('id');"
                        + "const [name, one] = [...all][arguments[0]] ?? ['', null]; one?.setAttribute('id', 'it');"
                        + "return name;",
                at);
        if (!button.isEmpty()) {
            DoubleTaps.tap(browser, "#it", at % 2 == 0 ? 80 : 200);
        }
        return button;
    }

    /** Waits briefly, and returns the writes that the second tap caused. That tap may have landed on another page. */
    private static List<?> extraWrites() {
        return (List<?>) browser.run("await new Promise(resolve => setTimeout(resolve, 400));"
                + "if (!(window.gap <= 320)) return [];"
                // Signing out waits for other work first, so the first tap's write may follow the second tap.
                + "const isLate = each => each.at >= tapAt && !each.what.includes('/v1/sessions/current');"
                + "return writes.filter((each, at) => isLate(each) || at > 0).map(each => each.what);");
    }

    @Test
    void doubleEnterCountsAsOnePress() {
        open("S2021001", "/", false, ".options");
        browser.ask("document.querySelector('.mine .next').focus()");
        DoubleTaps.enter(browser, 200);
        assertThat(extraWrites()).isEmpty();
        browser.await(".mine", "Checked in");
        browser.awaitNo("#app[aria-busy]");
        browser.rest();
        browser.keys(Keys.ENTER); // a deliberate press on the next button must work
        browser.await(".mine", "Be back by");
    }

    @Test
    void doubleTapBesideASheetOnlyClosesIt() {
        open("S2021001", "/#mine", true, ".options");
        browser.ask("window.presses = 0; const one = document.createElement('button'); one.id = 'below';"
                + "one.textContent = '+'; one.onclick = () => { presses += 1; };"
                + "Object.assign(one.style, { position: 'fixed', top: '200px', left: '100px', zIndex: 0 });"
                + "document.querySelector('.lifted').parentElement.append(one)");
        DoubleTaps.tap(browser, "#below", 120);
        browser.awaitNo(".lifted");
        assertThat(browser.ask("return presses")).isEqualTo(0L);
        browser.rest();
        browser.press("#below");
        assertThat(browser.ask("return presses")).isEqualTo(1L);
    }

    /** A button that is meant to be pressed repeatedly must accept both taps. */
    @Test
    void repeatableButtonAcceptsBothTaps() {
        open("S2021001", "/#mine", true, ".to-mine");
        browser.ask("window.presses = 0; const one = document.createElement('button'); one.id = 'plus';"
                + "one.textContent = '+'; one.onclick = () => { presses += 1; };"
                + "document.querySelector('main').prepend(one)");
        DoubleTaps.tap(browser, "#plus", 120);
        assertThat(browser.ask("return presses")).isEqualTo(2L);
        assertThat(browser.ask("return gap <= 320"))
                .as("the page sees a double tap")
                .isEqualTo(true);
    }
}
