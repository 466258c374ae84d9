package dlsms.feature.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.browser.Browser;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsBrowser
class StaffTextsTest extends SingleNodeTestBase {

    @TempDir
    private Path folder;

    @Test
    void staffChangeTextsAndAddALanguage() throws Exception {
        try (var browser = new Browser(1280, 900)) {
            Librarian.signIn(node, browser);
            browser.open(node.uri("/staff#texts"));
            browser.pressText("Edit paragraph");
            save(browser, "Questions?\nAsk at the <b>desk</b>.");
            browser.await(".paragraph", "<b>desk</b>");
            browser.fill("[name=query]", "email:seat");
            browser.press("[data-key='email:seat']");
            save(browser, "Desk {{desk}}");
            browser.await("dialog .alert", "email:seat has the unknown placeholder {{desk}}");
            checkLayout(browser, "refused");
            save(browser, "Desk {{seat}}");
            browser.await("[data-key='email:seat']", "Changed");
            browser.press("[data-key='email:seat']");
            browser.pressText("Reset to default");
            browser.await("[data-key='email:seat']", "Seat {{seat}}");

            browser.pressText("Add a language");
            browser.fill("dialog [name=tag]", "cy");
            browser.find("dialog [type=file]")
                    .upload(Files.writeString(folder.resolve("cy.json"), TextsOverHttpTest.WELSH));
            browser.press("dialog .main");
            browser.await(".coverage", "still in English");
            browser.await(".own-texts li:first-child", "Not in use");
            browser.tell("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder + "/saved"));
            browser.press(".own-texts .row button");
            Path saved = folder.resolve("saved/cy.json");
            await().untilAsserted(() -> assertThat(saved).content(UTF_8).contains("Cymraeg"));
            browser.resize(390, 844);
            browser.ask("document.documentElement.style.fontSize = '200%'; document.dir = 'rtl';"
                    + "document.querySelector('.own-texts').scrollIntoView()");
            browser.goDark();
            checkLayout(browser, "large");
            browser.press(".own-texts .danger");
            browser.press("dialog .main");
            browser.awaitNo("dialog, .own-texts option[value=cy]");

            JsonCalls.staff(node).ok("PATCH /v1/branches/Main Library", "{'names':{'qaa':'Prif'}}");
            browser.open(node.uri("/staff#log"));
            browser.await(".happened li", "changed the library’s texts (English)");
            browser.await(".happened li", "Name (qaa): Prif");
        }
    }

    private static void save(Browser browser, String text) {
        browser.set("dialog textarea", text);
        browser.press("dialog .main");
    }

    private static void checkLayout(Browser browser, String name) {
        browser.picture(Path.of("target/pictures/staff-texts-" + name + ".png"));
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.isWiderThanWindow()).isFalse();
    }
}
