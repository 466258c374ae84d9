package dlsms.feature.account;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.integration.auth.ActionLink;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@NeedsBrowser
@PageFixture
class TermsPageTest {

    private StudentFixture alice;
    private Browser browser;
    private JsonCalls staff;

    @BeforeEach
    void start() throws Exception {
        staff = JsonCalls.staff(alice.node);
    }

    private void publish(String text) {
        staff.ok("POST /v1/terms:set", "{'text':'" + text + "','url':'https://library.example/terms'}");
    }

    private int reservations() {
        return staff.get("/v1/users/1/reservations")
                .getAsJsonArray("reservations")
                .size();
    }

    @Test
    void refusedTapContinuesOnceTheCurrentTermsAreAccepted() {
        publish("Keep quiet.\\nTake your belongings with you when you leave.");
        alice.signIn("/s/" + StudentFixture.FIRST_SEAT);
        browser.press(".desk button.main");
        browser.await("dialog.terms", "Keep quiet.");
        alice.check("terms");
        browser.pressText("Not now");
        browser.await("[role=alert]", "terms of use first");
        browser.awaitResponses();
        assertThat(reservations()).isZero();

        browser.press(".desk button.main");
        browser.find("dialog.terms");
        publish("No food. ".repeat(200));
        browser.press("dialog.terms .main");
        browser.await("dialog.terms", "have changed");
        browser.goDark();
        browser.run("document.documentElement.style.fontSize = '200%'; document.dir = 'rtl'");
        browser.picture(Path.of("target/pictures/student/terms-large.png"));
        assertThat(browser.ask("const box = document.querySelector('dialog.terms');"
                        + "return box.scrollTop + box.scrollWidth - box.clientWidth"))
                .isEqualTo(0L);
        browser.run("document.documentElement.style.fontSize = ''; document.dir = 'ltr'");
        browser.press("dialog.terms .main");
        browser.awaitNo("#app[aria-busy]");
        assertThat(reservations()).isOne();

        alice.open("/#me");
        browser.press("details:has(.terms-text) summary");
        browser.press(".my-data summary");
        browser.await(".stored", "Version 2, accepted on");
    }

    @Test
    @Tier.Release
    void kioskAsksAndClosesTheDialogWhenItIsLeftAlone() {
        publish("Keep quiet.");
        alice.open("/hall?kiosk");
        chooseSeatAtKiosk();
        assertThat(browser.texts("dialog a")).isEmpty();
        browser.run("const now = Date.now; Date.now = () => now() + 61_000");
        browser.awaitNo("dialog");

        chooseSeatAtKiosk();
        browser.press("dialog .main");
        browser.find(".done-now");
        assertThat(reservations()).isOne();
    }

    private void chooseSeatAtKiosk() {
        browser.fill("[name=student_id]", "S2021001");
        browser.fill("[name=password]", "password123");
        browser.press("form button");
        browser.press(".free-seats button");
        browser.await("dialog", "https://library.example/terms");
    }

    @Test
    @Tier.Release
    void emailLinkLeadsToThePageThatCanAsk() {
        String created = staff.ok("POST /v1/waitlist", "{'user':'1','seat_id':1}")
                .get("create_time")
                .getAsString();
        publish("Keep quiet.");
        alice.open(alice.node.actionLink(WebNode.ALICE, ActionLink.Action.TAKE_SEAT, 1, Instant.parse(created)));
        browser.await(".state", "terms of use first");
        browser.find("a.main[href^='/#mine']");
    }

    @Test
    void readersAcceptTheTranslationThatStaffHaveEntered() {
        staff.ok("PATCH /v1/users/1", "{'role':'STAFF'}");
        alice.signIn("/staff#terms");
        browser.fill("[name=text]", "Keep quiet.");
        browser.press(".terms-editor summary");
        browser.fill("[name=de]", "Bitte Ruhe.");
        alice.check("terms-translations");
        browser.press(".page-head .main");
        browser.await(".terms-editor", "Version 1");

        staff.ok("PATCH /v1/users/1", "{'role':'STUDENT'}");
        browser.run("localStorage.setItem('dlsms.language', 'de')");
        alice.open("/s/" + StudentFixture.FIRST_SEAT);
        browser.press(".desk button.main");
        browser.await("dialog.terms", "Bitte Ruhe.");
        browser.press("dialog.terms .main");
        browser.awaitNo("#app[aria-busy]");
        assertThat(staff.get("/v1/users/1").get("terms_language").getAsString()).isEqualTo("de");
    }

    @Test
    void staffAreAskedBeforeAnUnchangedTranslationBecomesANewVersion() {
        staff.ok("POST /v1/terms:set", "{'text':'Keep quiet.','translations':{'de':'Bitte Ruhe.'}}");
        staff.ok("PATCH /v1/users/1", "{'role':'STAFF'}");
        alice.signIn("/staff#terms");
        browser.fill("[name=text]", "No food.");
        browser.press(".page-head .main");
        browser.await("dialog", "Deutsch");
        browser.find(".terms-editor details[open]");
        browser.picture(Path.of("target/pictures/student/terms-unchanged.png"));
        assertThat(staff.get("/v1/terms").get("version").getAsInt()).isOne();

        browser.press("dialog .main");
        browser.await(".terms-editor", "Version 2");

        browser.fill("[name=de]", " ");
        browser.press(".page-head .main");
        browser.await(".terms-editor", "Version 3");
        assertThat(staff.get("/v1/terms").toString()).doesNotContain("Ruhe");
    }

    @Test
    void staffPublishCorrectAndRemoveTerms() {
        staff.ok("PATCH /v1/users/1", "{'role':'STAFF'}");
        alice.signIn("/staff#terms");
        browser.fill("[name=text]", "Keep qiuet.");
        browser.fill("[name=url]", "library.example");
        browser.press(".page-head .main");
        browser.await("[role=alert]", "https://");
        browser.fill("[name=url]", "https://library.example/terms");
        browser.press(".page-head .main");
        browser.await(".terms-editor", "Version 1");
        browser.fill("[name=text]", "Keep quiet.");
        alice.check("terms-staff");
        browser.pressText("Save as correction");
        browser.await(".said", "Correction saved");
        assertThat(staff.get("/v1/terms").toString()).contains("\"version\":1", "Keep quiet.");
        browser.pressText("Remove terms");
        staff.ok("POST /v1/terms:set", "{'text':'Keep very quiet.','correction':true}");
        browser.press("dialog .main");
        browser.await("dialog [role=alert]", "Keep very quiet.");
        browser.press("dialog .main");
        browser.await(".terms-editor", "No terms published");

        JsonCalls ann = JsonCalls.student(alice.node, "ann");
        publish("No food.");
        ann.ok("POST /v1/terms:accept", "{'version':2}");
        alice.open("/staff#log");
        browser.await("main", "changed the terms of use");
        browser.await("main", "ann accepted the terms of use");
    }
}
