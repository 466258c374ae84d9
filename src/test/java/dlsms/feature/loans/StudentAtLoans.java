package dlsms.feature.loans;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.core.seat.value.Role;
import dlsms.http.WebNode;
import java.nio.file.Path;
import java.util.List;

/** Uses the students' page of long loans in any language. The students are those of the sample data. */
final class StudentAtLoans {

    private static final Path PICTURES = Path.of("target/pictures/loans");

    private final WebNode node;
    private final Browser browser;

    StudentAtLoans(WebNode node, Browser browser) {
        this.node = node;
        this.browser = browser;
    }

    /** Follows the link in a mail, in a browser in which nobody is signed in, and signs in. */
    void signsIn(int student) {
        leave();
        browser.ask("localStorage.removeItem('dlsms.signed-in')");
        browser.open(node.uri("/#loans"));
        browser.fill("input[name=student_id]", "S202100" + student);
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find(".loans h2");
    }

    /** Follows the link in a mail, in a browser in which the student is signed in. */
    void comes(int student) {
        leave();
        node.giveSession(browser, student, Role.STUDENT);
        browser.ask("localStorage.setItem('dlsms.signed-in', 'yes')");
        browser.open(node.uri("/#loans"));
        browser.find(".loans h2");
    }

    /** Closes the page, and forgets what it has kept of the last student. */
    private void leave() {
        browser.open(node.uri("/icon.svg"));
        browser.ask("localStorage.removeItem('dlsms.kept')");
    }

    /** Applies for the places with these labels, the best one first. */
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

    /** Waits until a ticket has this status of the API. */
    void awaits(String status) {
        browser.find(".allocation[data-status=" + status + "]");
    }

    /** Returns what the card says under a name such as "ticket" or "rank". */
    String fact(String name) {
        return browser.find("[data-fact=" + name + "]").getText();
    }

    /** Presses the button that declines, withdraws or gives back within this element, and answers yes. */
    void confirms(String within) {
        browser.press(within + " .final");
        browser.press(".question .yes");
        browser.awaitNo(".question");
    }

    void picture(String name) {
        browser.picture(PICTURES.resolve(name + ".png"));
    }

    /** Checks that the page has no barrier and cuts nothing off, and keeps a picture of it. */
    void check(String name) {
        picture(name);
        assertThat(browser.barriers()).as(name).isEmpty();
        String cutOff = "return [...document.querySelectorAll('html, .page, main, .card, button')]"
                + ".filter(each => !each.dataset.number && each.scrollWidth > each.clientWidth + 1)"
                + ".map(each => each.outerHTML.slice(0, 200))";
        assertThat((List<?>) browser.ask(cutOff)).as(name).isEmpty();
    }
}
