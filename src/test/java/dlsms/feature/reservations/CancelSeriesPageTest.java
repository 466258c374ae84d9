package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.pages.StudentFixture;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a student's "Cancel all" cancels every date of a series or none, and says which. */
@NeedsBrowser
@PageFixture
class CancelSeriesPageTest {

    /** Drops the connection from the write with the given number on. */
    private static final String CUT_CONNECTION = """
            const [send, firstLost] = [window.fetch, arguments[0]];
            let writes = 0;
            window.connectedFetch = send;
            window.fetch = (path, request) => {
              if (request?.method === 'POST' && ++writes === firstLost) window.isCut = true;
              return window.isCut ? Promise.reject(new TypeError('Failed to fetch')) : send(path, request);
            };
            """;

    private StudentFixture alice;
    private Browser browser;
    private Instant start;

    @BeforeEach
    void openTheOptionsOfASeries() {
        start = alice.node.testNode.clock.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(3 * 24 + 10));
        alice.staff("/v1/reservations:batchCreate", """
                {"user":"%d","weeks":7,"reservations":[{"seat_id":%d,"start_time":"%s","end_time":"%s"}]}""".formatted(
                        WebNode.ALICE, StudentFixture.FIRST_SEAT, start, start.plusSeconds(7_200)));
        alice.signIn("/#mine");
        browser.press(".mine .options");
        browser.await(".menu", "Cancel all 7");
        browser.awaitResponses();
    }

    @Test
    void allDatesAreCancelledByOneRequestAfterItsPreviewAndCanBeRestored() {
        browser.ask(CUT_CONNECTION, 3);

        browser.pressText("Cancel all 7");

        browser.awaitNo(".mine");
        assertThat(alice.reservations()).isEmpty();
        browser.await(".undo", "7 reservations cancelled");
        browser.ask("window.fetch = window.connectedFetch; window.isCut = false");
        browser.ask(CUT_CONNECTION, 3);
        browser.press(".undo .again");
        browser.find(".mine");
        browser.awaitNo(".undo");
        assertThat(alice.reservations()).hasSize(7);
    }

    @Test
    void undoRestoresTheDatesThatAreStillFree() {
        browser.pressText("Cancel all 7");
        browser.await(".undo", "7 reservations cancelled");
        alice.othersTake(StudentFixture.FIRST_SEAT, start.plus(Duration.ofDays(7)), Duration.ofHours(1));

        browser.press(".undo .again");

        browser.await("[role=alert]", "This worked for 6 of the 7.");
        browser.find(".mine");
        assertThat(alice.reservations()).hasSize(6);
    }

    @Test
    void undoWhoseResponseIsLostIsNotOfferedAgain() {
        browser.pressText("Cancel all 7");
        browser.await(".undo", "7 reservations cancelled");
        browser.ask("""
                const send = window.fetch;
                window.fetch = async (path, request) => {
                  const response = await send(path, request);
                  if (request?.body?.includes('preview_token')) throw new TypeError('Failed to fetch');
                  return response;
                };
                """);

        browser.press(".undo .again");

        browser.find(".mine");
        browser.awaitNo("#app[aria-busy]");
        browser.awaitNo(".undo");
    }

    @Test
    void datesThatStaffMoveToAnotherSeatHaveANoticeOfTheirOwn() {
        List<JsonObject> dates = alice.reservations();
        String change = "{\"reservation_id\":%s,\"seat_id\":%d}";
        String changes = IntStream.range(0, 3)
                .mapToObj(at -> change.formatted(dates.get(at).get("id"), StudentFixture.FIRST_SEAT + 1 + at % 2))
                .collect(Collectors.joining(","));
        alice.staff("/v1/reservations:change", "{\"reason\":\"Works\",\"changes\":[%s]}".formatted(changes));

        alice.open("/");
        browser.press(".to-mine");

        browser.await(".news", "Works");
        assertThat(browser.texts(".news li"))
                .filteredOn(text -> text.contains("Works"))
                .extracting(text -> text.startsWith("2 reservations:"))
                .containsExactlyInAnyOrder(true, false);
    }

    @Test
    void cancellationOfAllDatesByStaffIsOneNotice() {
        String changes = alice.reservations().stream()
                .map(each -> "{\"reservation_id\":%s,\"cancel\":true}".formatted(each.get("id")))
                .collect(Collectors.joining(","));
        alice.staff("/v1/reservations:change", "{\"reason\":\"Course ended\",\"changes\":[%s]}".formatted(changes));

        alice.open("/");
        browser.press(".to-mine");

        browser.await(".news", "Course ended");
        assertThat(browser.texts(".news li")).singleElement().asString().startsWith("7 reservations:");
        browser.press(".news summary");
        alice.check("series-cancelled-by-staff");
    }

    @Test
    void lostConnectionCancelsNothingAndThePageGoesOnSayingSo() {
        browser.ask(CUT_CONNECTION, 2);

        browser.pressText("Cancel all 7");

        browser.await("[role=alert]", "Can’t reach the library");
        browser.ask("window.isCut = false");
        browser.await("[role=alert]", "your reservations were not cancelled");
        assertThat(alice.reservations()).hasSize(7);
        assertThat(browser.texts(".undo")).isEmpty();
        alice.check("series-not-cancelled");
    }
}
