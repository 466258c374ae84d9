package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatText;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.feature.messages.mail.MailText;
import dlsms.feature.messages.push.PushNotification;
import dlsms.integration.language.Translations;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a message states only what is true, and has only buttons that work. The clock starts at 08:00. */
class CheckedStatementsTest {

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;

    @Test
    void confirmationHasTheDeadlineThePenaltyAndTheSeatsNote() {
        campus.sets("{check_in_late_minutes: 10, check_in_early_minutes: 5, no_shows_max: 2}");
        campus.changes(
                DESK,
                SeatChange.builder()
                        .text(SeatText.NOTE, "Collect the key\nat the desk.")
                        .build());

        ann.reserves(DESK, campus.from("2026-03-04 10:00", "12:00"));

        assertThat(mailbox.text(ann, Kind.OWN_RESERVED)).isEqualTo("""
                You have reserved seat 1: Wednesday 4 March, 10:00 – 12:00
                Check in by Wednesday 4 March, 10:10, or the seat will be released. \
                Missing this deadline counts as a no-show. You can check in from 09:55.
                Seat 1 · Silent · Main
                Collect the key at the desk.""");
        assertThat(mailbox.buttons(ann, Kind.OWN_RESERVED)).containsExactly("My seats", "Cancel");
    }

    @Test
    void confirmationHasAButtonToCheckInOnlyIfCheckInIsOpen() {
        campus.ann.reserves(DESK, campus.from("08:00", "10:00"));
        campus.ben.reserves(DESK, campus.from("10:00", "12:00"));

        assertThat(mailbox.buttons(campus.ann, Kind.OWN_RESERVED)).contains("Check in");
        assertThat(mailbox.buttons(campus.ben, Kind.OWN_RESERVED)).doesNotContain("Check in");
    }

    @Test
    void screensThatAreOffForNowDoNotHideTheCodeOrThePenalty() {
        campus.ann.sitsDown(DESK, campus.at("10:00"));
        campus.sets("{presence: 'code', no_shows_max: 3}");
        Scope area = Scope.of(campus.library.state.seat(DESK).orElseThrow());
        campus.library.does(new PresenceCommand.SuspendPresence(area));
        assertThat(campus.library.state.places().areasWithScreensOffline()).contains(area);

        campus.ann.reserves(DESK, campus.from("10:00", "12:00"));

        assertThat(mailbox.text(campus.ann, Kind.OWN_RESERVED))
                .contains("Check in by 10:15", "counts as a no-show", "you need the code")
                .doesNotContain("If you stay");
    }

    @Test
    void seatThatIsNeverReleasedIsNotSaidToBe() {
        campus.sets("{check_in_late_minutes: 1440, no_shows_max: 2}");

        ann.reserves(DESK, campus.from("10:00", "12:00"));

        assertThat(mailbox.text(ann, Kind.OWN_RESERVED))
                .contains("Please check in by 12:00. Missing this deadline counts as a no-show.")
                .doesNotContain("released");
    }

    @Test
    void seriesListsEachDeadlineAndSaysHowToGetItIntoACalendar() {
        ann.reservesSeveral(DESK, campus.from("2026-03-03 10:00", "12:00"), campus.from("2026-03-10 11:00", "12:00"));

        assertThat(mailbox.text(ann, Kind.OWN_RESERVED))
                .contains("Tuesday 10 March, 11:00 – 12:00 · check in by 11:15");
        assertThat(MailText.of(mailbox.emails.getLast())
                        .sections()
                        .getLast()
                        .text()
                        .details()
                        .getLast())
                .contains("Import the attached file");
        assertThat(mailbox.buttons(ann, Kind.OWN_RESERVED)).containsExactly("My seats");
    }

    @Test
    void pushNotificationOfAStandingOfferOutlastsTheNight() {
        Reservation bens = accepted(campus.ben.reserves(DESK, campus.from("2026-03-03 14:00", "16:00")));
        ann.waitsFor(DESK, bens.slot());
        campus.waitsUntil("23:40");

        campus.ben.cancels(bens);

        assertThat(PushNotification.of(mailbox.of(ann, Kind.SEAT_FREE).getLast())
                        .expiresAt())
                .isEqualTo(bens.slot().end());
    }

    @Test
    void expiredOfferNamesItsPeriodAndSaysThatTheEntryHasEnded() {
        campus.sets("{hold_minutes: 5}");
        Reservation bens = accepted(campus.ben.reserves(DESK, campus.from("14:00", "16:00")));
        ann.waitsFor(DESK, bens.slot());
        campus.ben.cancels(bens);
        campus.waitsUntil("08:05");

        assertThat(mailbox.text(ann, Kind.SEAT_FREE))
                .contains("your waitlist entry ends")
                .doesNotContain("next person");
        assertThat(mailbox.text(ann, Kind.OFFER_OVER))
                .contains("your waitlist entry has ended", "Monday 2 March, 14:00 – 16:00")
                .doesNotContain("next person");
    }

    @Test
    void reminderOffersAnExtensionThatWouldWork() {
        ann.sitsDown(DESK, campus.at("10:00"));
        campus.waitsUntil("09:45");

        assertThat(mailbox.text(ann, Kind.ENDS_SOON)).contains("You can extend");
        assertThat(mailbox.buttons(ann, Kind.ENDS_SOON)).containsExactly("Extend");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own reservation", "other reservation", "limit"})
    void reminderOffersNoExtensionThatWouldBeRefused(String obstacle) {
        ann.sitsDown(DESK, campus.at("10:00"));
        switch (obstacle) {
            case "own reservation" -> accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
            case "other reservation" -> accepted(campus.ben.reserves(DESK, campus.from("10:00", "12:00")));
            default -> campus.sets("{minutes_max: 120}");
        }
        campus.waitsUntil("09:45");

        assertThat(mailbox.text(ann, Kind.ENDS_SOON)).doesNotContain("extend");
        assertThat(mailbox.buttons(ann, Kind.ENDS_SOON)).containsExactly("My seats");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {check_in_early_minutes: 15}                            | Check in, Cancel
            {check_in_early_minutes: 15, presence: 'network'}       | Check in, Cancel
            {check_in_early_minutes: 10}                            | My seats, Cancel
            {check_in_early_minutes: 15, presence: 'code'}          | My seats, Cancel
            {check_in_early_minutes: 15, no_check_in: true}         | My seats, Cancel
            {check_in_early_minutes: 15, cancel_before_minutes: 30} | Check in
            """)
    void reminderOfTheStartHasOnlyButtonsThatWork(String rules, String buttons) {
        campus.sets(rules);
        ann.reserves(DESK, campus.from("10:00", "12:00"));
        campus.waitsUntil("09:45");

        assertThat(mailbox.buttons(ann, Kind.CHECK_IN_SOON)).containsExactly(buttons.split(", "));
    }

    @Test
    void lostStayIsNamedWithThePeriodThatWasReserved() {
        campus.sets("{away_minutes: 30}");
        ann.stepsAway(accepted(ann.sitsDown(DESK, campus.at("12:00"))));
        campus.waitsUntil("08:30");

        assertThat(mailbox.text(ann, Kind.STAYED_AWAY)).contains("Monday 2 March, 08:00 – 12:00");
    }

    @Test
    void guestWhoIsRemovedIsNotToldThatTheMeetingIsCancelled() {
        Reservation room = accepted(ann.reserves(ROOM, campus.from("14:00", "16:00"), campus.ben, campus.cem));

        ann.comesWith(room, 2, campus.cem);
        ann.cancels(room);

        assertThat(mailbox.text(campus.ben, Kind.MEETING_CANCELLED)).startsWith("You are no longer invited to room");
        assertThat(mailbox.text(campus.cem, Kind.MEETING_CANCELLED)).contains("is cancelled");
    }

    @Test
    void libraryKeepsItsOwnTextsAndItsStudentsGetTheNextStep() {
        var own = Map.of(
                "language:name", "Cymraeg",
                "language:direction", "ltr",
                "language:formats", "cy-GB",
                "email:OWN_RESERVED.subject", "Sedd {{seat}}: {{when}}",
                "email:CHECK_IN_SOON.advice", "Cofrestrwch erbyn {{deadline}}.",
                "email:OFFER_OVER.advice", "A text that this release has retired.");
        var welsh = new Campus();
        var letters = new Mailbox(welsh, "cy", Translations.withCustomTexts(Map.of("cy", own)));
        welsh.sets("{no_shows_max: 2}");

        welsh.ann.reserves(DESK, welsh.from("10:00", "12:00"));

        assertThat(letters.text(welsh.ann, Kind.OWN_RESERVED))
                .startsWith("Sedd 1: ")
                .contains("Cofrestrwch erbyn 10:15. Missing this deadline counts as a no-show.");
    }
}
