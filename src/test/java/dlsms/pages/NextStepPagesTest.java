package dlsms.pages;

import static dlsms.http.WebNode.ALICE;
import static dlsms.pages.StudentFixture.BRANCH;
import static dlsms.pages.StudentFixture.FIRST_SEAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.integration.auth.ActionLink.Action;
import dlsms.tier.NeedsBrowser;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the sheet, the card, a link's page and the kiosk all state a reservation's next step. */
@NeedsBrowser
@PageFixture(height = 844)
class NextStepPagesTest {

    private static final String NO_SHOW = "Missing this deadline counts as a no-show.";

    private StudentFixture alice;
    private Browser browser;
    private Instant noon;

    @BeforeEach
    void makeItShortlyAfterNoon() {
        noon = alice.node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS);
        long fromNoon = noon.getEpochSecond() / 3_600 % 24 - 12;
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"Etc/GMT%+d\"}".formatted(fromNoon));
    }

    @Test
    void sheetAndCardAskForNoCheckInWhereNoneIsNeeded() {
        rules("\"no_check_in\":true");
        reserve(FIRST_SEAT + 1, atHour(15), atHour(16));

        alice.signIn("/");
        browser.press("[data-seat='" + FIRST_SEAT + "'] button");

        browser.await(".sheet", "You don’t need to check in.");
        assertThat(browser.text()).doesNotContain("Check in by");
        alice.check("next-step-sheet-automatic");
        alice.open("/?#mine");
        browser.await(".card", "You don’t need to check in.");
    }

    @Test
    void sheetAndCardNameTheDeadlineAndThePenalty() {
        rules("\"no_shows_max\":3,\"check_in_late_minutes\":20");
        reserve(FIRST_SEAT + 1, atHour(15), atHour(16));

        alice.signIn("/");
        browser.press("[data-seat='" + FIRST_SEAT + "'] button");

        browser.await(".sheet", "or the seat will be released. " + NO_SHOW);
        alice.check("next-step-sheet");
        alice.open("/?#mine");
        browser.await("main", NO_SHOW);
        assertThat(browser.text()).containsPattern("(15|3):20");
        alice.check("next-step-card");
    }

    @Test
    void sheetNamesNoCheckInDeadlineWhereAnApprovalComesFirst() {
        rules("\"approval_hours\":24");

        alice.signIn("/");
        browser.press("[data-seat='" + FIRST_SEAT + "'] button");

        browser.await(".sheet", "You can check in only once the reservation is confirmed.");
        assertThat(browser.text()).doesNotContain("Check in by");
    }

    @Test
    void deskNeedsNoConfirmationUnderARuleForGuests() {
        rules("\"confirmations_min\":2");

        alice.signIn("/");
        browser.press("[data-seat='" + FIRST_SEAT + "'] button");

        browser.await(".sheet", "Check in by");
    }

    @Test
    void offerThatIsAcceptedByItsLinkNamesTheDeadlineAndTheSeatsNote() {
        rules("\"no_shows_max\":3");
        alice.changeSeat(FIRST_SEAT, "{\"note\":\"Collect the key at the <b>desk</b>.\"}");
        String period = "{\"user\":\"%d\",\"seat_id\":%d,\"desired_time\":\"%s\",\"desired_end_time\":\"%s\"}";
        JsonObject entry = staff("/v1/waitlist", period.formatted(ALICE, FIRST_SEAT, atHour(15), atHour(16)));
        Instant joined = Instant.parse(entry.get("create_time").getAsString());

        alice.open(alice.node.actionLink(ALICE, Action.TAKE_SEAT, FIRST_SEAT, joined));
        browser.await(".next-step", NO_SHOW);
        browser.press("button.main");

        browser.await("main", "Collect the key at the <b>desk</b>.");
        assertThat(browser.find(".next-step").getText()).containsPattern("Check in by .*(15|3):15");
        alice.check("next-step-link");
    }

    @Test
    void linkWarnsThatCancellingAfterTheStartIsANoShow() {
        rules("\"no_shows_max\":3,\"late_cancel_counts\":true");
        Instant now = alice.node.testNode.clock.now();
        int begun = reserve(FIRST_SEAT, now.minusSeconds(60), atHour(14));
        int later = reserve(FIRST_SEAT, atHour(15), atHour(16));

        alice.open(alice.node.actionLink(ALICE, Action.GIVE_BACK, begun, atHour(14)));
        browser.await("button.main", "Cancel (counts as a no-show)");
        alice.check("next-step-link-penalty");

        alice.open(alice.node.actionLink(ALICE, Action.GIVE_BACK, later, atHour(16)));
        assertThat(browser.find("button.main").getText()).doesNotContain("no-show");
    }

    @Test
    void kioskNamesTheDeadlineOfALaterReservation() {
        reserve(FIRST_SEAT, atHour(15), atHour(16));

        alice.open("/hall?kiosk&branch=" + BRANCH);
        browser.fill("input[name=student_id]", "S2021001");
        browser.fill("input[name=password]", "password123");
        browser.press("form button");

        assertThat(browser.find(".next-step").getText()).containsPattern("Check in by .*(15|3):15");
        assertThat(browser.text()).containsOnlyOnce("You can check in from");
        alice.check("next-step-kiosk");
    }

    private Instant atHour(int hour) {
        return noon.plus(Duration.ofHours(hour - 12));
    }

    private void rules(String fields) {
        alice.staff("/v1/bookingRules:set", "{" + fields + "}");
    }

    private int reserve(int seat, Instant start, Instant end) {
        String body = "{\"user\":\"%d\",\"seat_id\":%d,\"start_time\":\"%s\",\"end_time\":\"%s\"}";
        return staff("/v1/reservations", body.formatted(ALICE, seat, start, end))
                .get("id")
                .getAsInt();
    }

    private JsonObject staff(String path, String body) {
        return JsonParser.parseString(alice.staff(path, body)).getAsJsonObject();
    }
}
