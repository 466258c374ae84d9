package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.core.model.value.Role;
import dlsms.http.WebNode;
import java.nio.file.Path;
import java.util.List;

/** Page object for the students' loan page, in any language. It uses the students of the sample data. */
final class StudentLoansPage {

    private static final Path PICTURES = Path.of("target/pictures/loans");

    private final WebNode node;
    private final Browser browser;

    StudentLoansPage(WebNode node, Browser browser) {
        this.node = node;
        this.browser = browser;
    }

    /** Opens the link from an email while signed out, and signs in. */
    void signsIn(int student) {
        leave();
        browser.ask("localStorage.removeItem('dlsms.signed-in')");
        browser.open(node.uri("/#loans"));
        browser.fill("input[name=student_id]", "S202100" + student);
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find(".loans h2");
    }

    /** Opens the link from an email with the student already signed in. */
    void comes(int student) {
        leave();
        node.setSessionCookie(browser, student, Role.STUDENT);
        browser.ask("localStorage.setItem('dlsms.signed-in', 'yes')");
        browser.open(node.uri("/#loans"));
        browser.find(".loans h2");
    }

    /** Leaves the page, and clears the data that it cached for the previous student. */
    private void leave() {
        browser.open(node.uri("/icon.svg"));
        browser.ask("localStorage.removeItem('dlsms.kept')");
    }

    /** Applies for the places with these labels, in order of preference. */
    void applies(String... labels) {
        browser.press(".allocation .apply");
        for (String label : labels) {
            browser.press(place(label));
            browser.find(place(label) + "[aria-pressed=true]");
        }
        browser.press(".next-step .main");
        browser.press(".wishes .send");
        awaits("APPLIED");
    }

    static String place(String label) {
        return "[data-place='" + label + "']";
    }

    /** Waits until the page shows an application with the given API status. */
    void awaits(String status) {
        browser.find(".allocation[data-status=" + status + "]");
    }

    /** Returns the value of a field on the application card, such as "ticket" or "rank". */
    String fact(String name) {
        browser.find(".allocation");
        browser.ask("document.querySelector('.allocation details').open = true");
        return browser.find("[data-fact=" + name + "]").getText().replaceFirst("\n(Copy|Kopieren|复制)$", "");
    }

    /** Presses the decline, withdraw or return button inside the given element, and confirms. */
    void confirms(String within) {
        browser.press(within + " .final");
        browser.press(".question .yes");
        browser.awaitNo(".question");
    }

    void picture(String name) {
        browser.picture(PICTURES.resolve(name + ".png"));
    }

    /** Takes a screenshot, and checks that the page has no accessibility violations or clipped content. */
    void check(String name) {
        picture(name);
        assertThat(browser.barriers()).as(name).isEmpty();
        String cutOff = "return [...document.querySelectorAll('html, .page, main, .card, button')]"
                + ".filter(each => !each.dataset.number && each.scrollWidth > each.clientWidth + 1)"
                + ".map(each => each.outerHTML.slice(0, 200))";
        assertThat((List<?>) browser.ask(cutOff)).as(name).isEmpty();
    }
}
