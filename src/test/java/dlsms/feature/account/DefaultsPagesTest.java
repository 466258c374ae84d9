package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.service.Call;
import dlsms.service.TestNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Staff use the pages of a node that has no options, in a real browser. */
@NeedsBrowser
class DefaultsPagesTest {

    @TempDir
    private Path folder;

    private final Browser browser = new Browser(1_280, 800);
    private WebNode node;
    private SignInClient signIns;

    @AfterEach
    void stop() {
        browser.close();
        node.close();
    }

    private void start(TestNode testNode, Access.SignInConfig methods) throws IOException {
        node = new WebNode(testNode, 0, methods);
        signIns = new SignInClient(node);
    }

    private void checkLayout(String picture) {
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("defaults-" + picture + ".png"));
    }

    private long setting(String name) {
        return signIns.staff().get("/v1/settings").get(name).getAsLong();
    }

    @Test
    void librarianOfAnUpgradedLibrarySecuresTheAccountDecidesOnRetentionAndSetsUpADisplay() throws IOException {
        start(TestNode.atOldestLevel(folder), SignInConfigs.DEFAULT);
        var raise = new LibraryCommand.RaiseLevel(Level.NEWEST, 0);
        node.testNode.gateway.propose(Call.bySystem("", Duration.ofMinutes(1)), raise);
        signIns.staff().ok("PATCH /v1/users/1", "{'role':'STAFF'}");

        signInWithAWeakPassword();
        assertThat(browser.texts(".trial-label")).isEmpty();
        keepNamesForever();
        setUpDisplay();
    }

    private void signInWithAWeakPassword() {
        browser.open(node.uri("/staff"));
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.press("form .main");
        browser.fill("dialog [name=new_password]", "password1234");
        browser.press("dialog .main");
        browser.await("dialog .alert", "hard to guess");
        checkLayout("new-password");
        browser.fill("dialog [name=new_password]", SignInClient.PASSWORD);
        browser.press("dialog .main");
        browser.fill(
                "dialog [name=second_factor_code]",
                signIns.nextAppCode(browser.find("dialog code").getText()));
        browser.press("dialog.credentials:last-of-type .main");
        browser.find(".menu");
        assertThat(signIns.outcome("S2021001", "")).isEqualTo("SECOND_FACTOR_NEEDED");
    }

    private void keepNamesForever() {
        browser.await(".undecided", "kept indefinitely");
        checkLayout("reminder");
        browser.press(".undecided a");
        browser.await(".keep-names", "Save to decide");
        checkLayout("undecided");
        browser.fill("[name=keep_names_days]", "0");
        browser.pressText("Save");
        browser.await(".said", "Retention period saved");
        browser.press("nav [href='#screens']");
        browser.find(".devices");
        browser.awaitNo(".undecided");
        assertThat(setting("keep_names_days")).isZero();
    }

    private void setUpDisplay() {
        checkLayout("screens");
        browser.pressText("Create a key for a display");
        browser.fill("dialog [name=name]", "Entrance");
        browser.press("dialog .main");
        browser.await("dialog", "#key=");
        var link = URI.create(
                browser.find("dialog .device-key").getText().lines().findFirst().orElseThrow());

        browser.open(node.uri("/hall"));
        browser.find("input[name=key]");
        checkLayout("display-key");
        browser.open(link);
        browser.find("header time");
        assertThat(browser.ask("return location.hash")).isEqualTo("");
        browser.open(node.uri("/hall"));
        browser.find("header time");

        signIns.staff().ok("POST /v1/users/student:api:display:Entrance:signOut", "{}");
        browser.open(node.uri("/hall"));
        browser.await("[role=alert]", "invalid, expired or revoked");
        browser.find("input[name=key]");
    }

    @Test
    void shorterHistoryIsConfirmedAndDoesNotReplaceAColleaguesPeriodUnseen() throws IOException {
        start(TestNode.withSampleData(folder), SignInConfigs.TRIAL);
        Librarian.signIn(node, browser);
        browser.await(".trial-label", "Trial");
        browser.press("nav [href='#retention']");
        browser.fill("[name=retention_days]", "36");
        signIns.staff().ok("PATCH /v1/settings", "{'retention_days':3650}");

        browser.pressText("Save");
        browser.await("dialog", "deleted after 36 days");
        checkLayout("history");
        browser.pressText("Delete old reservations");
        browser.await("[role=alert]", "3650");
        assertThat(setting("retention_days")).isEqualTo(3_650);

        browser.pressText("Save");
        browser.pressText("Delete old reservations");
        browser.await(".said", "Retention period saved");
        assertThat(setting("retention_days")).isEqualTo(36);
    }

    @Test
    void formNamesTheKeysOfAColleagueWhoLeaves() throws IOException {
        start(TestNode.withSampleData(folder), SignInConfigs.TRIAL);
        signIns.add("leaver", "{'role':'STAFF'}");
        JsonCalls key =
                signIns.of(signIns.session("leaver", "").ok("POST /v1/apiKeys", "{'name':'portal','role':'STAFF'}"));
        Librarian.signIn(node, browser);
        browser.press("nav [href='#people']");
        browser.pressText("leaver");
        browser.pressText("Edit");

        browser.await("dialog .affected-keys", "portal");
        checkLayout("keys");
        browser.press("dialog .adopt");
        browser.awaitNo("dialog .affected-keys");
        browser.set("dialog [name=role]", "STUDENT");
        browser.press("dialog footer .main");
        browser.awaitNo("dialog");

        assertThat(signIns.staff().get("/v1/users/student:leaver").get("role").getAsString())
                .isEqualTo("STUDENT");
        assertThat(key.outcome("GET /v1/node", "")).isEqualTo("OK");
    }
}
