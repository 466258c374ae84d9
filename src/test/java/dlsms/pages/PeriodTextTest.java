package dlsms.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how the pages write periods that run past midnight. */
@NeedsBrowser
class PeriodTextTest {

    @Test
    void longOvernightPeriodNamesItsLastDay(@TempDir Path folder) throws Exception {
        try (var node = WebNode.withSampleData(folder.resolve("node"));
                var browser = new Browser(folder.resolve("profile"), 390, 780)) {
            browser.open(node.uri("/icon.svg"));
            assertThat(browser.run("""
                    localStorage.setItem('dlsms.language', 'en-GB');
                    const { moment, period, useZone } = await import('/times.js');
                    useZone('Europe/Berlin');
                    return [['10:00', '10:00'], ['10:00', '00:00'], ['22:00', '02:00']]
                      .map(([from, until]) => period(moment('2026-03-04', from), moment('2026-03-05', until)))
                      .map((text) => text.split(' – ')[1].replace(/^0(?=\\d)|,/g, ''));
                    """)).isEqualTo(List.of("Thu 5 Mar 10:00", "0:00", "2:00"));
        }
    }
}
