package dlsms.pages;

import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.http.WebNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;

/** What the tests of the staff pages have in common. */
public final class Librarian {

    public static final Path PICTURES = Path.of("target/pictures");
    static final List<String> PAGES = List.of(
            "today",
            "seats",
            "hours",
            "rules",
            "people",
            "waiting",
            "screens",
            "loans",
            "reports",
            "library",
            "import",
            "messages",
            "log",
            "cluster");

    private Librarian() {}

    /** Sends a request, and retries it while the node responds with 503, as it may on a busy machine. */
    public static HttpResponse<String> ask(WebNode node, HttpRequest.Builder request) {
        request.header("Idempotency-Key", UUID.randomUUID().toString());
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> node.send(request), answer -> answer.statusCode() != 503);
    }

    /** Creates a librarian's account, and signs in with it. "Today" shows its timeline and all lists. */
    public static void signIn(WebNode node, Browser browser) {
        String librarian = "{\"student_id\":\"L1\",\"password\":\"password123\",\"name\":\"Lena Librarian\"}";
        assertThat(ask(node, post(node.byStaff("/v1/users"), librarian)).statusCode())
                .isEqualTo(200);
        browser.open(node.uri("/staff"));
        unfoldToday(browser);
        browser.fill("input[name=student_id]", "L1");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.find("nav");
    }

    /** Shows the seats of all areas on "Seats and plans". */
    public static void expandAreas(Browser browser) {
        browser.find(".area-card");
        browser.ask("document.querySelectorAll('.area-card [aria-expanded=false]').forEach(each => each.click())");
    }

    /** Waits until a dialog's button names the effect of a change, and presses it. */
    public static void confirmEffect(Browser browser, String label) {
        browser.await("dialog footer .main", label);
        browser.rest();
        browser.press("dialog footer .main");
    }

    /** Makes "Today" show the timeline and all lists from its next render on, as if staff had chosen them. */
    public static void unfoldToday(Browser browser) {
        browser.ask("localStorage.setItem('dlsms.today', arguments[0])", "timeline\ndue\naway\nwaiting");
    }

    /** Searches the dialog's seat picker, and chooses the first match. */
    public static void chooseSeat(Browser browser, String text) {
        browser.fill("dialog .seat-picker [role=combobox]", text);
        browser.press("dialog .seat-picker [role=option]");
    }

    /** Waits until the dialog's seat picker shows the seat with this name. */
    public static void awaitSeat(Browser browser, String name) {
        browser.awaitThat("return document.querySelector('#seat-picker')?.value.startsWith('" + name + " · ')");
    }
}
