package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.core.model.BookingRule;
import dlsms.integration.auth.ActionLink;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests complete workflows on the student pages. */
@NeedsBrowser
@PageFixture
class StudentPagesTest {

    private StudentFixture alice;
    private Browser browser;

    @Test
    void futureReservationCanBeCreatedAndCancelled() {
        alice.signIn("/");
        browser.press(".when");
        StudentFixture.chooseDay(browser, 2);
        alice.check("later");
        browser.press(".asks .finish");
        browser.press(".sheet .main");
        browser.awaitNo(".sheet .main:focus");
        browser.press(".to-mine");
        browser.await(".mine", "Starts in");
        alice.check("to-come");
        browser.press(".mine .options");
        browser.pressText("Cancel reservation");
        browser.await(".undo", "38 released");
        browser.awaitNo(".mine");
        assertThat(alice.reservations()).isEmpty();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void partlyFreeSeatIsReservedUntilTheNextReservation() {
        Instant soon = alice.node.testNode.clock.now().plusSeconds(5_400).truncatedTo(ChronoUnit.MINUTES);
        alice.othersTake(FIRST_SEAT, soon, Duration.ofHours(1));
        alice.signIn("/");
        browser.press(".seat.short");
        browser.await(".sheet", "free only until");
        browser.press(".retime");
        browser.press("[name=end] option:first-child");
        browser.press("[name=end] option:last-child");
        alice.check("short");
        browser.press(".sheet .main");
        browser.await(".mine", "Seat 38");
        assertThat(alice.node
                        .send(alice.node.byStaff("/v1/users/1/reservations"))
                        .body())
                .contains(soon.toString());
    }

    @Test
    void staffActionsAppearAsNoticesWithoutAReload() {
        alice.signIn("/");
        browser.find("li[data-seat='41']");
        Instant start = alice.node.testNode.clock.now().plusSeconds(7_200);
        String body = "{\"user\":\"%d\",\"seat_id\":1,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        alice.staff("/v1/reservations", body.formatted(ALICE, start, start.plusSeconds(3_600)));
        browser.find(".badge");
        browser.press(".to-mine");
        browser.await(".told", "The library has reserved seat");
        assertThat(browser.complaints()).isEmpty();
    }

    private String staffRead(String path) {
        return alice.node.send(alice.node.byStaff(path)).body();
    }

    @Test
    void studentConfirmsAnEmailAddressAndChecksInByLink() {
        String email = "alice@uni.example";
        alice.signIn("/#me");
        browser.press(".channels summary");
        browser.fill(".messages [name=email]", email);
        alice.check("mail-address");
        browser.press(".messages .main");
        browser.find(".messages [name=code]");
        alice.check("mail-code");
        browser.fill(".messages [name=code]", alice.node.testNode.emailCodes.get(email));
        browser.fill(".messages [name=password]", "password123");
        browser.press(".messages .main");
        browser.find("#app:not([aria-busy]) .messages [name=OFFERS]");
        // A switch that is pressed while another is being saved must not be lost.
        browser.run("""
                const { show } = await import('/modules/student/state/render.js');
                const send = window.fetch;
                const released = new Promise(resolve => { window.release = resolve; });
                window.fetch = async (path, how) => {
                  if (how?.method === 'PATCH') {
                    show();
                    await released;
                  }
                  return send(path, how);
                };
                """);
        browser.press("#app:not([aria-busy]) .messages [name=OFFERS]");
        browser.press("#app[aria-busy] .messages [name=REMINDERS]");
        browser.run("window.release()");
        browser.awaitThat("return document.querySelector('#app:not([aria-busy]) [name=REMINDERS]')?.checked");
        alice.check("mails");
        assertThat(staffRead("/v1/users/" + ALICE)).contains(email, "reminders:mail+phone");
        checkBounceWarningAndRetry(email);

        Instant now = alice.node.testNode.clock.now();
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        String made = alice.staff("/v1/reservations", body.formatted(ALICE, FIRST_SEAT, now, now.plusSeconds(3_600)));
        int reservation =
                JsonParser.parseString(made).getAsJsonObject().get("id").getAsInt();
        browser.run("localStorage.clear()"); // as on a device where nobody is signed in
        alice.open(alice.node.actionLink(ALICE, ActionLink.Action.CHECK_IN, reservation, now.plusSeconds(3_600)));
        browser.await(".desk h1", "38");
        alice.check("link");
        browser.press(".main");
        browser.await(".state", "You are checked in");
        alice.check("link-done");
        assertThat(staffRead("/v1/users/" + ALICE + "/reservations")).contains("CHECKED_IN");
        assertThat(browser.complaints()).isEmpty();
    }

    private void checkBounceWarningAndRetry(String email) {
        alice.node.bounce(ALICE, email);
        browser.run("location.reload()");
        browser.await(".channels summary", "Emails paused");
        browser.press(".channels summary");
        browser.await(".messages .alert", "couldn’t deliver to " + email);
        alice.check("mail-bounced");
        browser.pressText("Try this address again");
        browser.await(".messages", "Emails go to " + email);
    }

    @Test
    void studentJoinsAndLeavesTheWaitlistForASeat() {
        alice.staff("/v1/bookingRules:set", "{\"hold_minutes\":10}");
        alice.othersTake(40, Duration.ofHours(1));
        alice.signIn("/");
        browser.press(".seat.taken");
        browser.press(".sheet .wait");
        browser.await(".waits", "You are number 1 on the waitlist");
        browser.await(".waits h2", "Waiting for seat 40");
        browser.press(".waits button");
        browser.awaitNo(".waits");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void scanningAFreeSeatReservesItAndChecksIn() {
        alice.signIn("/s/" + FIRST_SEAT);
        browser.await(".state", "Free");
        alice.check("desk-free");
        browser.press(".desk .lengths button");
        browser.press(".desk .main");
        browser.await(".mine", "Checked in");
        alice.check("desk-mine");
        browser.press(".options");
        browser.press(".choices .end");
        String end = alice.reservations().getFirst().get("end_time").getAsString();
        browser.press(".ends button:nth-child(2)");
        Awaitility.await()
                .until(
                        () -> Instant.parse(
                                alice.reservations().getFirst().get("end_time").getAsString()),
                        Instant.parse(end).plusSeconds(1_800)::equals);
        browser.awaitNo("#app[aria-busy]");
        browser.press(".mine .next");
        browser.await(".state", "Free");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tier.Release
    void scanningYourReservedSeatOffersCheckIn() {
        alice.signIn("/");
        browser.press("li[data-seat='41'] button");
        browser.press(".sheet .main");
        browser.await(".mine", "Check in by");
        alice.open("/s/41");
        browser.await(".mine", "Check in by");
        browser.press(".mine .next");
        browser.await(".mine", "Checked in");
        alice.open("/s/42");
        browser.await(".desk", "You have seat 41");
        browser.press(".desk .main");
        browser.await(".mine", "Seat 42");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void scanningATakenSeatSuggestsTheNearestFreeSeat() {
        alice.othersTake(FIRST_SEAT, Duration.ofHours(1));
        alice.signIn("/s/" + FIRST_SEAT);
        browser.await(".state", "Taken until");
        browser.await(".desk", "The nearest free seat is 39");
        alice.check("desk-taken");
        browser.press(".desk .main");
        browser.await("[role=status]", "Seat 39 is yours");
        browser.press(".to-mine");
        browser.await(".mine", "Seat 39");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void seatLabelCanBeTypedInsteadOfScanned() {
        alice.changeSeat(3, "{\"label\":\"Q-7\"}");
        alice.signIn("/#scan");
        browser.fill("input[name=seat]", "nothing" + Keys.ENTER);
        browser.await("[role=alert]", "There is no seat nothing");
        alice.check("scan");
        browser.fill("input[name=seat]", Keys.CONTROL + "a" + "q-7" + Keys.ENTER);
        browser.await(".desk h1", "Q-7");
    }

    @Test
    void cameraScansASeatsQrCode() {
        // Fakes the barcode detector and the camera, because the test browser has neither.
        String played = "window.BarcodeDetector = class {"
                + " async detect() { return [{ rawValue: 'https://x/s/40' }]; } };"
                + "navigator.mediaDevices.getUserMedia = async () => document.createElement('canvas').captureStream();";
        browser.tell("Page.addScriptToEvaluateOnNewDocument", Map.of("source", played));
        alice.signIn("/#scan");
        alice.check("scan-camera");
        browser.press(".scan .main");
        browser.await(".desk h1", "40");
        browser.awaitNo("video");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void favouriteSeatIsReservedFirst() {
        alice.signIn("/");
        browser.press("li[data-seat='43'] button");
        browser.press(".star");
        browser.find(".star[aria-pressed=true]");
        alice.check("chosen");
        alice.open("/");
        browser.find(".any");
        browser.press("button.chip:last-of-type");
        browser.await(".legend", "1 free");
        alice.check("favourites");
        browser.press("button.chip:last-of-type");
        browser.press(".any .main");
        browser.await(".mine", "Seat 43");
    }

    @Test
    @Tier.Release
    void slotsOfTheChosenWeekdayAreOfferedAndExplained() {
        alice.staff("/v1/bookingRules:set", "{\"slots\":\"08:00-13:00, 13:00-18:00\"}");
        alice.staff("/v1/bookingRules:set", "{\"weekdays\":[\"SATURDAY\",\"SUNDAY\"],\"slots\":\"09:00-14:00\"}");
        LocalDate saturday = LocalDate.ofInstant(alice.node.testNode.clock.now(), ZoneOffset.UTC)
                .plusDays(1)
                .with(TemporalAdjusters.next(DayOfWeek.SATURDAY));
        alice.signIn("/");
        browser.press(".when");
        StudentFixture.chooseDay(browser, saturday.plusDays(2));
        browser.await("select[name=start]", "8:00");
        StudentFixture.chooseDay(browser, saturday);
        browser.await("select[name=start]", "9:00");
        assertThat(browser.texts("select[name=start] option")).hasSize(1);
        browser.open(alice.node.uri("/#me"));
        browser.press(".booking-rules summary");
        browser.await(".me", "Only on Saturday and Sunday.");
        browser.await(".me", "8:00 AM–1:00 PM");
        browser.ask("document.querySelector('.me .rules').scrollIntoView({block: 'center'})");
        alice.check("weekday-rules");
    }

    @Test
    @Tier.Release
    void whereNobodyCanReserveThePageOffersToSitDown() throws IOException {
        alice.staff("/v1/bookingRules:set", Files.readString(Path.of("docs/using/rules/sitting-down-only.json")));
        alice.signIn("/");
        browser.await(".dock", "Seats can’t be reserved here.");
        browser.awaitNo(".dock .main");
        alice.check("sitting-only");
        browser.press("li[data-seat='41'] button");
        browser.await(".sheet .main", "Sit here until");
        browser.press(".sheet .main");
        browser.await(".mine", "Seat 41");
        browser.open(alice.node.uri("/#me"));
        browser.press(".booking-rules summary");
        browser.await(".me", "Seats can’t be reserved here.");
        assertThat(browser.texts(".me .rules").toString()).doesNotContain("Check in within", "desk staff");
    }

    /** A limit at its maximum value restricts nobody, so the page omits it. */
    @Test
    @Tier.Release
    void limitsAtTheirMaximumAreNotListed() {
        Map<String, Object> widest = new TreeMap<>(Map.of("branch", "Engineering Library"));
        for (BookingRule rule : BookingRule.values()) {
            boolean isLimit = rule.field().endsWith("_max") || rule == BookingRule.CHECK_IN_LATE_MINUTES;
            if (rule.kind() == BookingRule.Kind.NUMBER
                    && (isLimit || rule.field().startsWith("away"))) {
                widest.put(rule.field(), rule.max());
            }
        }
        widest.put("minutes_min", BookingRule.MINUTES_MIN.min());
        widest.put("start_step_minutes", BookingRule.START_STEP_MINUTES.min());
        alice.staff("/v1/bookingRules:set", new Gson().toJson(widest));
        alice.signIn("/#me");
        browser.press(".booking-rules summary");
        browser.await(".me", "You can take a break of up to 4 h and keep your seat.");
        assertThat(browser.ask("return document.querySelectorAll('.booking-rules li').length"))
                .isEqualTo(1L);
    }

    /** Users may correct a typo and submit again before the first response arrives. */
    @ParameterizedTest
    @ValueSource(strings = {"/", "/staff"})
    @Tier.Release
    void correctedPasswordSignsInWhileTheFirstAttemptIsPending(String path) {
        alice.open(path);
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "passwort123");
        browser.ask("const ask = fetch; const held = new Promise(resolve => { window.release = resolve; });"
                + "window.answers = 0; window.fetch = async (path, how) => {"
                + "await held; const answer = await ask(path, how); answers += 1; return answer; }");
        browser.press("form .main");
        browser.awaitThat("return getComputedStyle(document.querySelector('form .main'), '::after').animationName"
                + " === 'turn'");
        browser.fill("input[name=password]", "password123");
        browser.press("form .main");
        browser.ask("release()");
        browser.awaitThat("return answers > 0");
        browser.awaitNo("input[name=password]");
    }

    @Test
    void accountPageExplainsTheRulesAndThePasswordCanBeChangedAndReset() {
        alice.staff("/v1/bookingRules:set", "{\"minutes_max\":90,\"away_minutes\":20,\"ahead_days_max\":1}");
        alice.signIn("/#me");
        browser.press(".booking-rules summary");
        browser.await(".me", "You can reserve up to 1 h 30 min at a time.");
        browser.await(".me", "You can take a break of up to 20 min and keep your seat.");
        alice.check("me");
        browser.press(".password summary");
        browser.fill("input[name=password]", "another word");
        browser.fill("input[name=old_password]", "password124" + Keys.ENTER);
        browser.await("[role=alert]", "Your current password is incorrect.");
        browser.await(".me", "S2021001");
        browser.complaints(); // discards the console error for the refused request
        browser.fill("input[name=old_password]", "password123");
        browser.fill("input[name=password]", "another word");
        browser.awaitResponses();
        browser.press(".password .main");
        browser.await("[role=status]", "Password changed.");
        alice.signOut();
        alice.signIn("S2021001", "another word");
        browser.press(".to-me");
        alice.signOut();

        String made = alice.staff("/v1/users/" + ALICE + ":createCode", "{}");
        String code = JsonParser.parseString(made).getAsJsonObject().get("code").getAsString();
        browser.pressText("I have a code from the library");
        alice.check("code");
        browser.fill("input[name=code]", code);
        alice.signIn("S2021001", "a third one");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void studentPagesWorkWithTheKeyboardOnly() {
        browser.open(alice.node.uri("/"));
        browser.find("input");
        alice.tabTo("input[name=student_id]");
        browser.keys("S2021001", Keys.TAB, "password123", Keys.ENTER);
        browser.find(".seat.free");
        alice.tabTo(".seat");
        browser.keys(Keys.ARROW_RIGHT, Keys.ENTER);
        browser.await(".sheet h2", "Seat 39");
        browser.keys(Keys.ESCAPE);
        browser.awaitNo(".close");
        browser.enter();
        alice.tabTo(".sheet .main");
        browser.enter();
        browser.awaitThat("return document.activeElement.matches('.mine .next')");
        browser.enter();
        browser.await(".mine", "Checked in");
        alice.tabTo(".to-me");
        browser.enter();
        browser.await("h1", "Account");
    }

    @Test
    void reservationIsStillShownOffline() {
        alice.node.servePagesUnchanged();
        alice.signIn("/");
        browser.press(".sheet .main");
        browser.await(".mine", "Check in by");
        browser.awaitThat("return navigator.serviceWorker.controller !== null");
        browser.ask("window.kept = false; const look = async () => {"
                + " window.kept = !!await caches.match('/');"
                + " setTimeout(look, 50); };"
                + " look();");
        browser.awaitThat("return window.kept");
        alice.closeLibrary();
        browser.open(alice.node.uri("/"));
        browser.await("[role=status]", "No connection.");
        browser.await(".mine", "Seat 38");
        browser.await(".mine .code", "Show this number at the desk");
        alice.check("offline");
    }
}
