package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Signs in as staff and opens every staff page, in a real browser. */
@NeedsBrowser
@PageFixture(width = 1280, height = 820, librarian = true)
class StaffPagesTest {

    private static WebNode node;
    private static Browser browser;

    @ParameterizedTest
    @FieldSource("dlsms.pages.Librarian#PAGES")
    void everyStaffPageIsAccessible(String page) {
        browser.open(node.uri("/staff#" + page));
        browser.find("nav a[aria-current][href='#" + page + "']");
        browser.find("#content h1");
        assertThat(browser.barriers()).isEmpty();
        browser.picture(Librarian.PICTURES.resolve("staff-" + page + ".png"));
        assertThat(browser.complaints()).isEqualTo(List.of());
    }

    @Test
    void setupAndMessagesSayThatEmailIsNotSetUp() {
        browser.open(node.uri("/staff#messages"));
        browser.await(".mail-off", "Email is not set up");
        browser.press(".to-steps");
        browser.pressText("View options");
        browser.await("dialog", "Ask your server operator");
        browser.await("dialog a[href='/help/running/sign-in']", "Steps for your server operator");
        browser.picture(Librarian.PICTURES.resolve("staff-sign-in-options.png"));
        assertThat(browser.text()).contains("Email is not set up").doesNotContain(".md");
        browser.press("dialog .close");
    }

    /** Axe doesn't run this rule by default. */
    @Test
    void dayButtonLabelsContainTheirVisibleText() {
        browser.open(node.uri("/staff#hours"));
        browser.find(".calendar .day");
        assertThat(browser.barriers("label-content-name-mismatch", ".calendar")).isEmpty();
    }

    @Test
    void brandingTermsAndTextsShareAMenuEntryAndKeepTheirAddresses() {
        browser.open(node.uri("/staff#terms"));
        browser.find(".terms-editor");
        browser.await(".menu [aria-current]", "Branding and texts");
        assertThat(browser.texts(".menu a")).doesNotContain("Terms of use", "Texts");
        browser.pressText("Texts");
        browser.find(".own-texts");
        assertThat(browser.barriers()).isEmpty();
    }

    @Test
    void peopleCanBeFilteredByRoleGroupAndSuspension() {
        JsonCalls.account(node, "F1", "{'staff_of':{'role':'DESK','branches':['Main Library']}}");
        JsonCalls.account(node, "F2", "{'group':'law'}");
        browser.open(node.uri("/staff#people"));

        browser.set("[name=with_role]", "DESK");
        browser.await("tbody tr:only-child", "F1");
        browser.set("[name=with_role]", "STUDENT");
        browser.fill("[name=in_group]", "LAW");
        browser.await("tbody tr:only-child", "F2");
        browser.press("[name=suspended]");
        browser.await("#content", "No one matches these filters.");

        assertThat(JsonCalls.staff(node).send("GET /v1/users?role=JANITOR", "").body())
                .contains("role must be one of");
    }
}
