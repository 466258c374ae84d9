package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.http.WebNode.BOB;
import static dlsms.http.WebNode.post;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the student's seat page in a real browser. */
@NeedsBrowser
@PageFixture
class FirstPageTest {

    private static final Path PICTURES = Path.of("target/pictures");

    private WebNode node;
    private Browser browser;

    @BeforeEach
    void start() throws Exception {
        browser.open(node.uri("/"));
    }

    private void signIn() {
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.picture(PICTURES.resolve("sign-in.png"));
        browser.press("button.main");
        browser.find(".seat.free");
    }

    @Test
    void studentReservesChecksInTakesABreakAndChecksOut() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"away_minutes\":30}"));
        signIn();
        browser.picture(PICTURES.resolve("seats.png"));
        seeAnotherUsersReservationWithoutAReload();
        browser.press(".sheet button.main");
        browser.await(".mine", "Check in by");
        browser.picture(PICTURES.resolve("reserved.png"));
        browser.press(".mine button.main");
        browser.await(".mine", "Checked in");
        browser.press(".mine .next");
        browser.await(".mine", "Be back by");
        browser.picture(PICTURES.resolve("away.png"));
        browser.press(".mine button.main");
        browser.await(".mine", "Checked in");
        browser.pressText("Check out");
        browser.awaitNo(".mine");

        assertThat(browser.complaints()).isEmpty();
    }

    private void seeAnotherUsersReservationWithoutAReload() {
        Instant now = node.testNode.clock.now();
        String body =
                "{\"seat_id\":39,\"start_time\":\"%s\",\"end_time\":\"%s\"}".formatted(now, now.plusSeconds(3_600));
        assertThat(node.send(post(node.by(BOB, "/v1/reservations"), body)).statusCode())
                .isEqualTo(200);
        browser.find(".seat.taken[aria-label^='Seat 39, taken until']");
    }

    @Test
    void sessionNeedsTheRightPasswordAndSurvivesAReloadUntilSignOut() {
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password124");
        browser.press("button.main");
        browser.find("[role=alert]");
        signIn();
        browser.open(node.uri("/"));
        browser.find(".seat.free");
        browser.press(".to-me");
        browser.find(".sign-out");
        browser.awaitResponses();
        browser.press(".sign-out");
        browser.find("input[name=student_id]");
        browser.open(node.uri("/"));
        browser.find("input[name=student_id]");
    }

    @Test
    void seatsAreShownAtTheirPlanPositions() {
        // The first area: three seats on each side of a table, one of them set apart.
        for (int seat = 38; seat <= 43; seat++) {
            int x = seat == 43 ? 6_000 : 1_000 * ((seat - 38) % 3 + 1);
            String place = "{\"position\":{\"x\":" + x + ",\"y\":" + (seat > 40 ? 3_000 : 1_000) + "}}";
            assertThat(node.send(node.byStaff("/v1/seats/" + seat)
                                    .header("Content-Type", "application/json")
                                    .method("PATCH", HttpRequest.BodyPublishers.ofString(place)))
                            .statusCode())
                    .isEqualTo(200);
        }
        signIn();
        browser.find(".room.plan");
        browser.picture(PICTURES.resolve("plan.png"));
        browser.press("li[data-seat='42'] button");
        browser.await(".sheet", "Seat 42");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void studentSeesANoticeWhenTheirSeatIsClosed() {
        signIn();
        browser.press(".sheet button.main");
        browser.await(".mine", "Check in by");
        String closed = "{\"closed\":true,\"cancel_reservations\":true}";
        String reservations =
                node.send(node.byStaff("/v1/users/1/reservations")).body();
        int seat = Integer.parseInt(reservations.replaceAll("(?s).*?\"seat_id\":([0-9]+).*", "$1"));
        node.send(node.byStaff("/v1/seats/" + seat)
                .header("Content-Type", "application/json")
                .method("PATCH", java.net.http.HttpRequest.BodyPublishers.ofString(closed)));
        browser.open(node.uri("/"));
        browser.find(".badge");
        browser.press(".to-mine");
        browser.await(".told", "The library has cancelled your reservation for seat " + seat);
        browser.picture(PICTURES.resolve("news.png"));
        browser.awaitNo(".badge");
        browser.open(node.uri("/"));
        browser.find(".seat.free");
        browser.awaitNo(".badge");
    }

    @Test
    @Tier.Release
    void closedLibraryHasNoFreeSeats() {
        String closed =
                "{\"time_zone\":\"UTC\"," + "\"week\":[{\"days\":[\"%s\"],\"opens\":\"08:00\",\"closes\":\"09:00\"}]}";
        var inThreeDays =
                node.testNode.clock.now().atZone(ZoneOffset.UTC).plusDays(3).getDayOfWeek();
        assertThat(node.send(post(node.byStaff("/v1/openingHours:set"), closed.formatted(inThreeDays)))
                        .statusCode())
                .isEqualTo(200);
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.await(".legend", "Closed");
        browser.awaitNo(".seat.free");
    }

    @Test
    void waitingStudentIsOfferedAReleasedSeat() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"hold_minutes\":10}"));
        Instant now = node.testNode.clock.now();
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"" + now + "\",\"end_time\":\""
                + now.plusSeconds(3_600) + "\"}";
        for (int seat = 1; seat <= 50; seat++) {
            assertThat(node.send(post(node.byStaff("/v1/reservations"), body.formatted(BOB, seat)))
                            .statusCode())
                    .isEqualTo(200);
        }
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.press("button.main");
        browser.press(".wait");
        browser.await(".waits", "You are number 1 on the waitlist");
        browser.picture(PICTURES.resolve("waiting.png"));

        node.send(post(node.byStaff("/v1/reservations/39:cancel"), "{}"));
        browser.await(".offer", "You can have seat 39");
        browser.picture(PICTURES.resolve("offered.png"));
        browser.press(".offer button.main");
        browser.await(".mine", "Check in by");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void nextReservationOfTheSameDeskAsksForNoCheckIn() {
        Instant end = node.testNode.clock.now().plusSeconds(3_600);
        node.send(post(node.by(ALICE, "/v1/seats/1:sitDown"), "{\"end_time\":\"" + end + "\"}"));
        String next = "{\"seat_id\":1,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        node.send(post(node.by(ALICE, "/v1/reservations"), next.formatted(end, end.plusSeconds(3_600))));

        signIn();
        browser.press("nav [href$=mine]");
        browser.await("main", "you don’t need to check in again");
        browser.picture(PICTURES.resolve("carried-check-in.png"));
    }

    @Test
    void offerToASeatedStudentNamesTheEndThatAcceptingGives() {
        node.send(post(node.byStaff("/v1/bookingRules:set"), "{\"hold_minutes\":10,\"seats_at_a_time_max\":1}"));
        Instant now = node.testNode.clock.now();
        Instant end = now.plusSeconds(3_600);
        node.send(post(node.by(ALICE, "/v1/seats/1:sitDown"), "{\"end_time\":\"" + end + "\"}"));
        Instant offeredEnd = now.plusSeconds(4 * 3_600);
        String wanted = "{\"seat_id\":2,\"desired_time\":\"%s\",\"desired_end_time\":\"%s\"}";
        node.send(post(node.by(ALICE, "/v1/waitlist"), wanted.formatted(now, offeredEnd)));
        String endOnPage = DateTimeFormatter.ofPattern("h:mm").format(offeredEnd.atZone(ZoneOffset.UTC));

        signIn();
        browser.await(".offer h2", endOnPage);
        browser.picture(PICTURES.resolve("offered-move.png"));
        browser.press(".offer button.main");
        browser.await(".mine h2", "Seat 2");
        browser.await(".mine", endOnPage);
    }

    @Test
    @Tier.Release
    void signedInUserCanCallTheApiFromItsDocumentationPage() {
        browser.open(node.uri("/api"));
        browser.await(".opblock-tag-section", "SeatService");
        browser.picture(PICTURES.resolve("api.png"));
        assertThat(browser.complaints()).isEmpty();
        browser.open(node.uri("/"));
        signIn();
        browser.open(node.uri("/api"));
        browser.press(".opblock-tag[data-tag='SeatService']");
        browser.press(".opblock-get:has([data-path='/v1/branches']) .opblock-summary-control");
        browser.press(".try-out button");
        browser.press("button.execute");
        browser.await(".live-responses-table .response-col_status", "200");
        browser.await(".live-responses-table .highlight-code", "Main Library");
        browser.picture(PICTURES.resolve("api-tried.png"));
    }
}
