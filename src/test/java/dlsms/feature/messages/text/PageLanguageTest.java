package dlsms.feature.messages.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.User;
import dlsms.core.model.value.UserId;
import dlsms.http.JsonCalls;
import dlsms.pages.StudentFixture;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests which language the messages to a user have after visits to the pages. */
@NeedsBrowser
@PageFixture
class PageLanguageTest {

    private static final String SETTINGS = "PATCH /v1/users/1/messageSettings";

    private StudentFixture alice;
    private Browser browser;

    @Test
    void messagesFollowThePagesUnlessALanguageIsChosen() {
        JsonCalls staff = JsonCalls.staff(alice.node);
        staff.ok("PATCH /v1/library", "{'default_language':'es'}");
        assertThat(messageLanguage()).isEqualTo("es");

        alice.signIn("/#me");
        writesOfVisit("de");
        await().atMost(Duration.ofSeconds(30)).until(() -> messageLanguage().equals("de"));
        assertThat(writesOfVisit("de")).isZero();
        staff.ok("PATCH /v1/users/1", "{'email':'alice@uni.example','language':''}");
        assertThat(messageLanguage()).isEqualTo("de");

        staff.ok(SETTINGS, "{'language':'zh'}");
        assertThat(writesOfVisit("fr")).isZero();
        assertThat(messageLanguage()).isEqualTo("zh");
        assertThat(staff.outcome(SETTINGS, "{'page_language':'German'}")).isEqualTo("BAD_VALUE");
    }

    @Test
    void pageLanguageOutlastsAChangeOfTheDefault() {
        JsonCalls staff = JsonCalls.staff(alice.node);
        alice.signIn("/");
        await().atMost(Duration.ofSeconds(30))
                .until(() -> staff.get("/v1/users/1").has("page_language"));
        staff.ok("PATCH /v1/library", "{'default_language':'es'}");

        assertThat(messageLanguage()).isEqualTo("en");
        assertThat(writesOfVisit("en")).isZero();
    }

    @Test
    void newDeviceUsesTheAccountsLanguageUntilTheSessionEnds() {
        JsonCalls.staff(alice.node).ok(SETTINGS, "{'language':'de-AT'}");

        alice.signIn("/#me");
        browser.find("html[lang=de] .sign-out");
        alice.signOut();
        browser.find("html[lang=en] .sign-in");

        browser.awaitNavigation(() -> browser.press(".languages [lang=fr]"));
        alice.signIn("S2021001", "password123");
        browser.find("html[lang=fr] nav");
    }

    @Test
    void accountsLanguageIsIgnoredIfThePagesLackIt() {
        JsonCalls.staff(alice.node).ok(SETTINGS, "{'language':'cy'}");

        alice.signIn("/");

        browser.find("html[lang=en] .seat");
    }

    @Test
    void staffChooseTheDefaultLanguage() {
        JsonCalls staff = JsonCalls.staff(alice.node);
        staff.ok("PATCH /v1/users/1", "{'role':'STAFF'}");
        alice.signIn("/staff#library");
        browser.press("[name=default_language] [value=fr]");
        alice.check("default-language");
        browser.press(".page-head .main");
        browser.await(".said", "saved");

        assertThat(staff.get("/v1/library").get("default_language").getAsString())
                .isEqualTo("fr");
    }

    /** Opens the seat page, which doesn't read the message settings, and counts the requests for them. */
    private long writesOfVisit(String language) {
        browser.awaitResponses();
        alice.open("/icon.svg");
        browser.run(
                "localStorage.setItem('dlsms.language', arguments[0]); localStorage.removeItem('dlsms.kept')",
                language);
        alice.open("/");
        browser.find("html[lang=" + language + "] nav");
        browser.awaitResponses();
        return (Long) browser.ask("return performance.getEntriesByType('resource')"
                + ".filter((each) => each.name.endsWith('/messageSettings')).length");
    }

    private String messageLanguage() {
        Gateway gateway = alice.node.testNode.gateway;
        Call call = Call.bySystem("", Duration.ofSeconds(20));
        User user = gateway.read(call, state -> state.user(new UserId(1))).orElseThrow();
        return MessageFormatter.of(gateway.translations(), user).language().tag();
    }
}
