package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests that the next person at a computer or kiosk finds nothing of the previous one. */
@NeedsBrowser
@PageFixture(width = 1280, height = 800)
class SharedDeviceTest {

    private static final String KIOSK = "/hall?kiosk&branch=" + StudentFixture.BRANCH;

    private StudentFixture alice;
    private WebNode node;
    private Browser browser;

    @Test
    void signOutElsewhereEmptiesEveryTabAndTheStorage() {
        reserveForAlice();
        alice.signIn("/#mine");
        browser.await("main", "38");
        int firstTab = browser.anotherTab();
        alice.open("/#me");
        browser.press(".my-data > summary");
        browser.find(".save");
        browser.run("URL.createObjectURL = () => localStorage.setItem('downloaded', 'Alice')");

        node.send(post(node.by(ALICE, "/v1/users/me:signOut"), "{}"));
        browser.awaitNavigation(() -> browser.press(".save"));

        browser.await(".sign-in [role=alert]", "Please sign in again");
        alice.check("session-ended");
        assertThat(browser.ask("return JSON.stringify([localStorage, sessionStorage])"))
                .asString()
                .doesNotContain("Alice", "S2021001", "seat");
        browser.showTab(firstTab);
        browser.find("input[name=student_id]");
    }

    @Test
    void kioskStartsAnewAfterDoneTheTimerAndAScan() {
        requirePresenceCode();
        reserveForAlice();
        alice.open(KIOSK);

        openCodePrompt();
        alice.check("kiosk-code-prompt");
        browser.press("button.done");
        awaitFormWith("");

        openCodePrompt();
        browser.run("const now = Date.now; Date.now = () => now() + 16_000");
        awaitFormWith("");

        openCodePrompt();
        scan("S2021003");
        awaitFormWith("S2021003");
        scan("S2021002"); // into the password field
        awaitFormWith("S2021002");
        enterPassword();
        browser.await(".who", "Bob Smith");
        alice.check("kiosk-name");

        browser.keys("S"); // typed by hand, while the page has no field
        awaitFormWith("S");
    }

    private void reserveForAlice() {
        Instant now = node.testNode.clock.now();
        String body =
                "{\"seat_id\":38,\"start_time\":\"%s\",\"end_time\":\"%s\"}".formatted(now, now.plusSeconds(7_200));
        assertThat(node.send(post(node.by(ALICE, "/v1/reservations"), body)).statusCode())
                .isEqualTo(200);
    }

    private void requirePresenceCode() {
        alice.staff("/v1/bookingRules:set", "{\"presence\":\"code\"}");
        String created = alice.staff("/v1/deviceKeys", """
                {"name": "Hall", "kind": "SCREEN", "branch": "Engineering Library", "area": "Computer Lab"}""");
        var key = JsonParser.parseString(created).getAsJsonObject().get("key");
        node.send(post(node.request("/v1/presence:code"), "{\"key\":" + key + "}"));
    }

    private void openCodePrompt() {
        scan("S2021001");
        enterPassword();
        browser.press("[data-action=CHECK_IN]");
        browser.find("[name=digits]:focus");
        browser.await(".who", "Alice Johnson");
    }

    private void enterPassword() {
        browser.fill("[name=password]", "password123");
        browser.press("form button");
    }

    private void awaitFormWith(String id) {
        browser.awaitThat("return document.querySelector('[name=student_id]')?.value === '" + id + "'");
        assertThat(browser.find("[name=password]").getDomProperty("value")).isEmpty();
        browser.awaitNo(".who");
    }

    /** Types as a scanner does. The keys carry their own times, so that a busy machine doesn't slow them down. */
    private void scan(String id) {
        browser.find("input");
        browser.scan(id);
    }
}
