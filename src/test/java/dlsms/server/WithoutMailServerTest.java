package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the staff pages promise no email if the node has no mail server. */
@NeedsBrowser
class WithoutMailServerTest {

    @Test
    void staffAreToldThatNobodyGetsAnEmail(@TempDir Path folder) {
        try (var node = DataFolderNode.start(folder, Map.of("DLSMS_SAMPLE_DATA", "true"));
                var browser = new Browser(1366, 768)) {
            node.awaitNewestLevel();
            int seat = Integer.parseInt(
                    node.field("id", "POST /v1/branches/Main%20Library/seats", "{'area':'Hall','label':'Z1'}"));
            addUser(node, "ada", "{'email':'ada@uni.example'}");
            Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(2));
            node.ok(
                    "POST /v1/reservations",
                    "{'user':'student:ada','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                            .formatted(seat, start, start.plus(Duration.ofHours(1))));
            addUser(node, "ann", "{'role':'STAFF'}");
            browser.open(URI.create(node.address() + "/staff#seats"));
            browser.fill("input[name=student_id]", "ann");
            browser.fill("input[name=password]", "12345678");
            browser.press("button.main");

            browser.set(".menu select.branch", "Main Library");
            browser.await(".place", "Main Library");
            Librarian.expandAreas(browser);
            browser.press(".seat-chip[aria-label^='Seat Z1']");
            browser.pressText("Close seats");
            browser.await("dialog .effects", "1 reservation is affected");
            assertThat(browser.texts("dialog .recipients"))
                    .containsExactly("1 person gets no email or push notification, but can see the change on this"
                            + " site. Email is not set up.");
            browser.picture(Librarian.PICTURES.resolve("closing-without-mail.png"));

            browser.open(URI.create(node.address() + "/staff?waiting#waiting"));
            browser.await("main .lead", "Email is not set up.");
            browser.open(URI.create(node.address() + "/staff?accounts#accounts"));
            browser.await("main .warning", "nobody is emailed");
            browser.picture(Librarian.PICTURES.resolve("expiry-without-mail.png"));
        }
    }

    private static void addUser(DataFolderNode node, String id, String change) {
        node.ok("POST /v1/users", "{'student_id':'%s','name':'%<s','password':'12345678'}".formatted(id));
        node.ok("PATCH /v1/users/student:" + id, change);
    }
}
