package dlsms.feature.account;

import static dlsms.feature.account.SignInClient.state;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.StrictMode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Students and staff of a strict installation use the pages in a real browser. */
@NeedsBrowser
class StrictPagesTest {

    private static final String CODE = "dialog [name=second_factor_code]";

    private WebNode node;
    private SignInClient signIns;
    private Browser browser;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        node = WebNode.of(folder, 0, SignInConfigs.STRICT);
        signIns = new SignInClient(node);
        signIns.add("S9", "{'name':'Sam Student'}");
        browser = new Browser(390, 780);
    }

    @AfterEach
    void stop() {
        browser.close();
        node.close();
    }

    private void signIn(String page, String id) {
        browser.open(node.uri(page));
        browser.fill("input[name=student_id]", id);
        browser.fill("input[name=password]", SignInClient.PASSWORD);
        browser.press("form .main");
    }

    /** Completes the dialog that sets up an app, and returns the app's secret. */
    private String setUpApp() {
        String secret = String.join("", browser.find("dialog code").getText().split(" "));
        enterCode(secret);
        return secret;
    }

    private void enterCode(String secret) {
        browser.fill(CODE, signIns.nextAppCode(secret));
        browser.press("dialog.credentials:last-of-type .main");
        browser.awaitNo(CODE);
    }

    private void enterPassword() {
        browser.fill("dialog [name=password]", SignInClient.PASSWORD);
        browser.press("dialog.credentials .main");
    }

    private void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.isWiderThanWindow()).isFalse();
        browser.picture(Librarian.PICTURES.resolve("strict-" + picture + ".png"));
    }

    private JsonCalls copyOfCookie() {
        var cookies = (List<?>) browser.tell("Network.getCookies", Map.of()).get("cookies");
        return cookies.stream()
                .map(cookie -> (Map<?, ?>) cookie)
                .filter(cookie -> cookie.get("name").equals("dlsms_session"))
                .map(cookie -> new JsonCalls(node, (String) cookie.get("value")))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void studentAddsAnAppSignsOutAndNeedsItsCodeAtTheKiosk() {
        signIn("/#me", "S9");
        browser.press(".second-factor summary");
        browser.press(".second-factor button");
        enterPassword();
        browser.find(CODE);
        checkLayout("set-up");
        String secret = setUpApp();
        browser.await(".second-factor button", "Remove the app");
        JsonCalls copy = copyOfCookie();
        assertThat(state(copy)).isEqualTo("OK");

        browser.pressText("Sign out");
        browser.press(".forgot");
        browser.find("form.reset");
        checkLayout("reset");
        assertThat(state(copy)).isEqualTo("TOKEN_EXPIRED");

        signIn("/hall?kiosk&branch=Science%20Library", "S9");
        browser.find(CODE);
        checkLayout("kiosk");
        browser.run("const now = Date.now; Date.now = () => now() + 30_000");
        enterCode(secret);
        browser.find(".free-seats button");
    }

    @Test
    void idleTimeoutInOneTabClearsTheOthers() {
        signIns.add("L1", "{'role':'STAFF','name':'Lena Librarian'}");
        signIn("/staff#people", "L1");
        setUpApp();
        browser.await("main", "Sam Student");
        int staffTab = browser.anotherTab();
        browser.open(node.uri("/#me"));
        browser.await("main", "Lena Librarian");
        browser.showTab(staffTab);

        node.testNode.clock.advance(Duration.ofMinutes(31));
        browser.run("localStorage.setItem('dlsms.active', Date.now() - 31 * 60_000)");

        browser.find("input[name=student_id]");
        browser.showTab(staffTab + 1);
        browser.awaitThat("return document.querySelector('main') && !document.body.innerText.includes('Lena')");
    }

    @Test
    void librarianLearnsWhatAPromotionRemovedAndSignsInAgainForAnImportsCodes() {
        signIns.add("L1", "{'role':'STAFF','name':'Lena Librarian'}");
        JsonCalls administrator = signIns.of(
                signIns.staff().ok("POST /v1/apiKeys", "{'name':'office','staff_of':{'role':'ADMINISTRATOR'}}"));
        administrator.ok("POST /v1/users/student:S9:setPassword", "{'password':'" + SignInClient.PASSWORD + "'}");
        browser.resize(1_280, 820);
        signIn("/staff#people", "L1");
        String secret = setUpApp();

        browser.pressText("Sam Student");
        browser.pressText("Edit");
        browser.set("dialog [name=role]", "STAFF");
        browser.pressText("Save");
        browser.await(".removed-credentials", "Password");
        checkLayout("promoted");
        browser.pressText("Create sign-in code");
        browser.find("dialog .code");
        browser.press("dialog .close");

        int id = copyOfCookie().id();
        String table = SignInClient.imported("student_id,name\nS10,Nina New\n").replace('\'', '"');
        node.send(WebNode.post(copyOfCookie().request("/v1/users:import").header("Idempotency-Key", "first"), table));
        browser.run("localStorage.setItem('dlsms.imports." + id
                + ".users', JSON.stringify([{id: 'first', name: 'people.csv', time: 0, counts: {added: 1}}]))");
        node.testNode.clock.advance(StrictMode.SIGN_IN_AGE_MAX.plusSeconds(1));
        browser.pressText("Import");
        browser.pressText("Show codes");
        enterPassword();
        enterCode(secret);
        browser.await(".codes", "Nina New");
    }

    @Test
    void myDataShowsThePromotedRole() {
        signIns.add("L1", "{'role':'STAFF','staff_of':{'role':'DESK','branches':['Main Library']}}");
        signIn("/#me", "L1");
        setUpApp();
        browser.press(".my-data summary");

        browser.await(".stored dl", "Staff");
        assertThat(browser.find(".stored dl").getText()).doesNotContain("Desk assistant", "Main Library");
    }

    @Test
    void librarianConfirmsThePasswordAndRevokesAKey() {
        signIns.add("L1", "{'role':'STAFF','name':'Lena Librarian'}");
        browser.resize(1_280, 820);
        signIn("/staff#people", "L1");
        String secret = setUpApp();
        browser.find("nav");
        JsonCalls key = signIns.of(copyOfCookie().ok("POST /v1/apiKeys", "{'name':'Campus app'}"));
        node.testNode.clock.advance(StrictMode.SIGN_IN_AGE_MAX);

        browser.fill("input[type=search]", "Lena");
        browser.pressText("Lena Librarian");
        browser.await(".issued-keys", "Campus app");
        assertThat(browser.find(".issued-keys small").getText()).containsPattern("\\d{4}");
        checkLayout("keys");
        browser.press(".issued-keys button");
        browser.press("dialog .main");
        browser.await(".said", "were revoked");
        assertThat(state(key)).isEqualTo("TOKEN_EXPIRED");

        browser.press("nav a[href='#cluster']");
        browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "deny"));
        browser.pressText("Download backup");
        browser.find("dialog [name=password]");
        checkLayout("again");
        enterPassword();
        enterCode(secret);
        browser.awaitNo("dialog");
        checkLayout("cluster");
        Awaitility.await()
                .until(() -> signIns.staff()
                        .get("/v1/auditEntries?page_size=1")
                        .toString()
                        .contains("backup"));
        browser.press("nav a[href='#log']");
        browser.await("main ol", "backup");
        checkLayout("log");
    }
}
