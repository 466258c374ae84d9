package dlsms.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@link Browser} fails wherever a real user would be blocked. The test page uses the real double-tap
 * guard.
 */
@NeedsBrowser
@PageFixture(width = 400, height = 400, sampleData = false)
@Tier.Release
class BrowserTest {

    private static final String PAGE = """
            window.taps = await import('/modules/shared/base/taps.js');
            window.clicks = [];
            document.body.innerHTML = '<main><button>First</button></main>';
            window.button = document.querySelector('button');
            document.body.onclick = event => clicks.push(event.isTrusted && event.target.textContent);
            """;

    private static final String COVER = """
            window.cover = document.createElement('aside');
            Object.assign(cover.style, { position: 'fixed', inset: 0 });
            """;

    private static WebNode node;
    private static Browser browser;

    @BeforeEach
    void showButton() {
        browser.waitAtMost(Duration.ofSeconds(20));
        browser.open(node.uri("/modules/shared/base/taps.js")); // any document of the node that runs no scripts
        browser.ask(PAGE);
    }

    private static void assertClicks(String... texts) {
        assertThat(browser.ask("return clicks")).isEqualTo(List.of(texts));
    }

    @Test
    void consecutivePressesAtTheSamePlaceAreAllAccepted() {
        browser.ask("""
                button.onclick = () => taps.trackWrite(async () => {
                  await fetch('/v1/sessions', { method: 'POST' });
                  button.textContent = 'Second';
                });
                window.ignored = 0;
                new MutationObserver(() => { ignored += 1; }).observe(button, { attributes: true });
                """);
        browser.pressText("First");
        browser.pressText("Second");
        browser.enter();
        browser.enter();
        assertClicks("First", "Second", "Second", "Second");
        assertThat(browser.ask("return ignored")).isEqualTo(0L);
    }

    @Test
    void pressWaitsUntilThePreviousPressHasBeenRendered() {
        browser.ask("""
                document.body.innerHTML = '<button>First</button> <button>Second</button>';
                window.unrendered = 0;
                document.body.onclick = () => {
                  clicks.push(unrendered++);
                  requestAnimationFrame(() => { unrendered -= 1; });
                };
                """);
        for (int round = 0; round < 20; round++) {
            browser.pressText("First");
            browser.pressText("Second");
        }
        assertThat(browser.ask("return Math.max(...clicks)")).isEqualTo(0L);
    }

    @Test
    void pressFailsIfThePageIgnoresTheClick() {
        // the write never ends, so the guard keeps blocking
        browser.ask("button.onclick = () => { taps.trackWrite(() => new Promise(() => {})); }");
        browser.press("button");
        assertThatThrownBy(() -> browser.press("button")).hasMessageContaining("swallowed a deliberate press");
        assertThatThrownBy(() -> browser.pressText("First")).hasMessageContaining("swallowed a deliberate press");
        assertClicks("First");
    }

    @Test
    void enterFailsIfThePageIgnoresIt() {
        browser.ask("button.focus(); button.onclick = () => { taps.trackWrite(() => new Promise(() => {})); }");
        browser.enter();
        assertThatThrownBy(browser::enter).hasMessageContaining("swallowed a deliberate press");
        assertClicks("First");
    }

    @Test
    void pressingACoveredButtonFails() {
        browser.ask(COVER + "document.body.append(cover)");
        browser.waitAtMost(Duration.ZERO);
        assertThatThrownBy(() -> browser.press("button")).hasMessageContaining("is covered by <aside");
        assertThatThrownBy(() -> browser.pressText("First")).hasMessageContaining("is covered by <aside");
        assertClicks();
    }

    @Test
    void pressingADisabledButtonFails() {
        browser.ask("button.disabled = true");
        browser.waitAtMost(Duration.ZERO);
        assertThatThrownBy(() -> browser.press("button")).hasMessageContaining("is disabled");
    }

    @Test
    void missedClickIsRetriedWithoutPressingAnotherElement() {
        browser.ask(COVER + """
                addEventListener('pointerdown', () => document.body.append(cover), { once: true });
                addEventListener('pointerup', () => setTimeout(() => cover.remove(), 100));
                """);
        browser.press("button");
        assertClicks("First");
    }

    @Test
    void hiddenTextIsNotFound() {
        browser.waitAtMost(Duration.ZERO);
        for (String style : List.of("display: none", "visibility: hidden", "opacity: 0")) {
            browser.ask("button.style.cssText = arguments[0]", style);
            assertThatThrownBy(() -> browser.find("button")).hasMessageContaining("no button is shown");
            assertThatThrownBy(() -> browser.await("button", "First")).hasMessageContaining("no button shows");
        }
    }

    @Test
    void accessibilityIsRecheckedWhenTheThemeChanges() {
        browser.ask("""
                document.title = 'Test';
                document.documentElement.lang = 'en';
                document.body.innerHTML = '<main><h1>Title</h1></main>';
                document.querySelector('h1').style.cssText = 'color: black; background: light-dark(white, #111)';
                document.documentElement.style.colorScheme = 'light dark';
                """);
        assertThat(browser.barriers()).isEmpty();
        assertThat(browser.barriers()).isEmpty();
        browser.goDark();
        assertThat(browser.barriers()).singleElement().asString().startsWith("color-contrast");
    }

    @Test
    void waitContinuesAcrossANavigation() {
        browser.ask("setTimeout(() => location.assign('/staff'), 300)");
        browser.find("input[name=student_id]");
    }
}
