package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.OnOneNode;
import dlsms.tier.NeedsBrowser;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsBrowser
class RegionalFormatsTest extends OnOneNode {

    @Test
    void englishUsesTheFormatsOfTheBrowsersRegion(@TempDir Path profile) {
        try (var browser = new Browser(profile, 390, 844)) {
            browser.open(node.uri("/draw"));
            browser.ask("localStorage.setItem('dlsms.language', 'en')");
            assertThat(moment(browser, "en-GB")).matches("Tuesday,? 8 December 15:30");
            assertThat(moment(browser, "en-US")).matches("Tuesday, December 8 3:30.PM");
            assertThat(moment(browser, "de-DE")).matches("Tuesday,? 8 December 15:30");
        }
    }

    private String moment(Browser browser, String locale) {
        browser.tell("Emulation.setUserAgentOverride", Map.of("userAgent", "test", "acceptLanguage", locale));
        browser.open(node.uri("/draw?" + locale));
        return browser.run("""
        const { day, clock, useZone } = await import('/times.js');
        const moment = new Date('2026-12-08T15:30:00Z');
        useZone('UTC');
        return `${day(moment)} ${clock(moment)}`;""").toString();
    }

    @Test
    void rulesUseTheSingularForEveryNumber(@TempDir Path profile) {
        try (var browser = new Browser(profile, 390, 844)) {
            browser.open(node.uri("/draw"));
            Object text = browser.run("""
            const { render } = await import('/lib/lit-html.js');
            const { ruleLists } = await import('/student/account/rules.js');
            const list = document.createElement('div');
            render(ruleLists({ check_in_early_minutes: 1, check_in_late_minutes: 1, no_shows_max: 2, no_show_days: 1,
              pause_days: 1, further_pause_days: '1' }, ''), list);
            return list.textContent;""");
            assertThat(text.toString()).contains("1 minute", "1 day").doesNotContain("minutes", "days", "{");
        }
    }
}
