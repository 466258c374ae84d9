package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.WebElement;

/**
 * Looks for a text in the elements of a page. The driver needs a request for the visible text of each element, and
 * those of a long list take longer than a test waits. So a script first picks the elements that may have the text.
 */
final class ElementTexts {

    private static final String CANDIDATES = """
            const bare = text => (text ?? '').replace(/[\\s\\p{Cf}]/gu, '').toLowerCase();
            const wanted = bare(arguments[1]);
            return [...document.querySelectorAll(arguments[0])]
              .filter(each => bare(each.innerText).includes(wanted) || bare(each.textContent).includes(wanted));
            """;

    private static final String ALL =
            "return [...document.querySelectorAll(arguments[0])].map(each => each.innerText ?? each.textContent)";

    private ElementTexts() {}

    static void assertOneContains(JavascriptExecutor page, String css, String text) {
        var candidates = (List<?>) page.executeScript(CANDIDATES, css, text);
        assertThat(candidates.stream()
                        .anyMatch(each -> ((WebElement) each).getText().contains(text)))
                .withFailMessage(
                        () -> "No %s shows \"%s\". They have: %s".formatted(css, text, page.executeScript(ALL, css)))
                .isTrue();
    }
}
