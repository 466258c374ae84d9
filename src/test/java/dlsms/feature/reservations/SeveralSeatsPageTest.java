package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.service.TestNode;
import dlsms.tier.NeedsBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a student's actions on several reservations when one command can't make all changes. */
@NeedsBrowser
@PageFixture
class SeveralSeatsPageTest {

    /** Checks out of one seat just before the page's next write, as another device could. */
    private static final String CHECK_OUT_ELSEWHERE = """
            const [send, id] = [window.fetch, arguments[0]];
            window.fetch = async (path, request) => {
              if (request?.method === 'POST') {
                window.fetch = send;
                await send(`/v1/reservations/${id}:end`,
                  { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{}' });
              }
              return send(path, request);
            };
            """;

    private StudentFixture alice;
    private Browser browser;

    @Test
    void partlyRefusedCheckOutOffersUndoForTheReleasedSeat() {
        reserveTwoSeats(alice, alice.node.testNode.clock.now());
        alice.reservations().forEach(each -> alice.staff("/v1/reservations/" + each.get("id") + ":checkIn", "{}"));
        alice.signIn("/#mine");
        browser.await(".mine", "Check out");
        browser.ask(
                CHECK_OUT_ELSEWHERE, alice.reservations().getLast().get("id").getAsInt());

        browser.pressText("Check out");

        browser.await("[role=alert]", "This worked for 1 of the 2.");
        browser.press(".undo .again");
        browser.find(".mine");
        assertThat(alice.reservations()).hasSize(1);
    }

    @Test
    void duringAnUpgradeSeatsAreExtendedAndCancelledOneByOne(@TempDir Path folder) throws IOException {
        try (var node = new WebNode(TestNode.atOldestLevel(folder))) {
            var student = new StudentFixture(node, browser);
            Instant start =
                    node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(3 * 24 + 10));
            reserveTwoSeats(student, start);
            student.signIn("/#mine");
            browser.pressText("Stay longer");

            browser.press(".ends button:first-child");

            String laterEnd = start.plus(Duration.ofMinutes(135)).toString();
            await().untilAsserted(() -> assertThat(student.reservations())
                    .extracting((JsonObject each) -> each.get("end_time").getAsString())
                    .containsExactly(laterEnd, laterEnd));
            browser.awaitNo(".menu");
            browser.press(".mine .options");

            browser.pressText("Cancel reservation");

            browser.awaitNo(".mine");
            assertThat(student.reservations()).isEmpty();
        }
    }

    private static void reserveTwoSeats(StudentFixture student, Instant start) {
        String seat = "{\"seat_id\":%%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}"
                .formatted(start, start.plus(Duration.ofHours(2)));
        student.staff(
                "/v1/reservations:batchCreate",
                "{\"user\":\"%d\",\"reservations\":[%s,%s]}"
                        .formatted(
                                WebNode.ALICE,
                                seat.formatted(StudentFixture.FIRST_SEAT),
                                seat.formatted(StudentFixture.FIRST_SEAT + 1)));
    }
}
