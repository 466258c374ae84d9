package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.ROOM;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Campus;
import dlsms.feature.messages.push.PushNotification;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the subject and the opening lines of a series' confirmation are true of all its dates. */
class SeveralDatesTextTest {

    private static final String FIRST_DAY = "first_day: '2026-03-03', last_day: '2026-03-03'";
    private static final String SECOND_DAY = "first_day: '2026-03-10', last_day: '2026-03-10'";

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);

    @Test
    void checkInIsDeniedOnlyIfNoDateNeedsOne() {
        campus.sets("{no_check_in: true}");

        assertThat(confirmationOf(DESK, DESK).body()).isEqualTo("You don’t need to check in.");
    }

    @Test
    void laterDateThatNeedsACheckInIsAnnouncedInEmailAndPush() {
        campus.sets("{" + FIRST_DAY + ", no_check_in: true}");

        MessageText text = confirmationOf(DESK, DESK);

        assertThat(text.body()).isEqualTo("You need to check in for some of the dates.");
        assertThat(text.details())
                .contains(
                        "Tuesday 3 March, 10:00 – 12:00 · no check-in needed",
                        "Tuesday 10 March, 10:00 – 12:00 · Check in by 10:15, or the seat will be released.");
        assertThat(PushNotification.of(message()).toJson()).contains(text.body());
    }

    @Test
    void deadlineIsSaidToBeThatOfTheFirstDate() {
        assertThat(confirmationOf(DESK, DESK).body())
                .startsWith("You need to check in for every date. For the first date: Check in by Tuesday 3 March");
    }

    @Test
    void subjectNamesNoSeatIfTheSeatsDiffer() {
        MessageText text = confirmationOf(DESK, OTHER_DESK);

        assertThat(text.subject()).isEqualTo("Your 2 reservations, starting Tuesday 3 March, 10:00 – 12:00");
        assertThat(text.details().subList(0, 2)).allMatch(line -> line.startsWith("You have reserved seat"));
    }

    @Test
    void pendingDateIsNotCalledReserved() {
        campus.sets("{" + SECOND_DAY + ", approval_hours: 4}");

        MessageText text = confirmationOf(ROOM, ROOM);

        assertThat(text.subject()).startsWith("Your 2 reservations");
        assertThat(text.body()).contains("Some of the dates are not confirmed yet.");
        assertThat(text.details())
                .filteredOn(line -> line.contains("10 March"))
                .singleElement()
                .asString()
                .contains("You have requested room", "needs the library’s approval", "The request expires");
    }

    @Test
    void confirmedDateIsNotCalledPending() {
        campus.sets("{" + FIRST_DAY + ", approval_hours: 4}");

        MessageText text = confirmationOf(ROOM, ROOM);

        assertThat(text.subject()).startsWith("Your 2 reservations");
        assertThat(text.body()).doesNotContain("The room is held").contains("For the first date: The request expires");
    }

    private MessageText confirmationOf(SeatId first, SeatId second) {
        campus.ann.does(new LibraryCommand.ReserveSeveral(
                campus.ann.id(),
                List.of(
                        new LibraryCommand.SeatTime(first, campus.from("2026-03-03 10:00", "12:00")),
                        new LibraryCommand.SeatTime(second, campus.from("2026-03-10 10:00", "12:00")))));
        return MessageText.of(message());
    }

    private MessageContent message() {
        return mailbox.of(campus.ann, Kind.OWN_RESERVED).getFirst();
    }
}
