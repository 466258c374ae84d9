package dlsms.pages;

import dlsms.browser.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.SoftAssertions;

/** Opens links in a browser that has last shown another library, and keeps the pages' texts for a person to read. */
final class LinkReader {

    private static final Path FILE = Path.of("target/link-pages.md");
    private static final Path PICTURES = Path.of("target/pictures/links");

    /** The page of a draw has hundreds of lines, and begins with what the link is about. */
    private static final int LINES_MAX = 22;

    /** Marks what can be pressed, and leaves out the plan of seats and the footer. */
    private static final String READ_PAGE = """
            const part = document.querySelector('dialog') ?? document.querySelector('.page, main');
            const hidden = [...part.querySelectorAll('.plan, .legal, .unseen')];
            const selects = [...part.querySelectorAll('select')];
            const names = selects.map(each => {
              const name = document.createElement('p');
              name.textContent = `(${each.selectedOptions[0]?.text.trim()})`;
              each.after(name);
              return name;
            });
            [...hidden, ...selects].forEach(each => each.style.display = 'none');
            const marks = [...part.querySelectorAll('button, a')].flatMap(each => {
              const pair = [document.createTextNode('['), document.createTextNode(']')];
              each.prepend(pair[0]);
              each.append(pair[1]);
              return pair;
            });
            const text = part.innerText;
            [...marks, ...names].forEach(each => each.remove());
            [...hidden, ...selects].forEach(each => each.style.display = '');
            return text.replace(/[\\u2066-\\u2069]/g, '').replace(/[^\\S\\n]+/g, ' ').replace(/\\[\\s+/g, '[')
                .replace(/\\s+\\]/g, ']').replace(/\\s*\\n\\s*/g, '\\n').trim();""";

    private final StudentFixture fixture;
    private final Browser browser;
    private final StringBuilder pages = new StringBuilder("# The pages behind the links in messages\n");
    private SoftAssertions checks = new SoftAssertions();

    LinkReader(StudentFixture fixture) {
        this.fixture = fixture;
        this.browser = fixture.browser;
    }

    void beginChapter(String title) {
        pages.append("\n## ").append(title).append('\n');
        checks = new SoftAssertions();
    }

    /** Fails if any page of the chapter was wrong. The file still gets all of them. */
    void endChapter() {
        checks.assertAll();
    }

    /** Opens a link that needs no sign-in. */
    AbstractStringAssert<?> open(String situation, URI link) {
        browser.open(link);
        browser.find(".state, .alert, h2");
        return read(situation);
    }

    /** Presses the button of an action link's page. */
    AbstractStringAssert<?> press(String situation) {
        browser.press("button.main");
        browser.find("a.main");
        return read(situation);
    }

    /** Opens a link as somebody who is signed in, and has last looked at another library. */
    AbstractStringAssert<?> openAs(LinkedLibrary.Person person, String situation, URI link) {
        signOut();
        fixture.node.setSessionCookie(browser, person.id, person.role);
        browser.run("localStorage['dlsms.signed-in'] = 'yes'");
        browser.open(link);
        browser.find(link.getPath().equals("/staff") ? "dialog" : "nav");
        return read(situation);
    }

    void signOut() {
        fixture.open("/icon.svg");
        browser.tell("Network.clearBrowserCookies", Map.of());
        browser.run("localStorage.clear(); sessionStorage.clear(); localStorage['dlsms.branch'] = 'Main Library'");
    }

    /** Returns the address to which an action link's page leads. */
    URI onward() {
        return URI.create(browser.find("a.main").getDomProperty("href"));
    }

    AbstractStringAssert<?> read(String situation) {
        browser.awaitResponses();
        browser.awaitNo("[aria-busy], .loading");
        String text = (String) browser.ask(READ_PAGE);
        pages.append("\n### ").append(situation).append("\n\n");
        text.lines()
                .limit(LINES_MAX)
                .forEach(line -> pages.append("    ").append(line).append('\n'));
        return checks.assertThat(text).as(situation).doesNotContain(List.of("{{", "undefined", "Invalid Date"));
    }

    /** Takes a screenshot, and checks the page's accessibility. */
    void picture(String name) {
        browser.picture(PICTURES.resolve(name + ".png"));
        checks.assertThat(browser.barriers()).as(name).isEmpty();
        checks.assertThat(browser.isWiderThanWindow()).as(name).isFalse();
    }

    void writeFile() throws IOException {
        Files.writeString(FILE, pages);
    }
}
