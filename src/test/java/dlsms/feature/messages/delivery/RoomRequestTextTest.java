package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import dlsms.feature.messages.mail.CalendarUpdate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that guests and approvers need only their emails. Ann is the host, Ben her guest, and Cem approves. */
class RoomRequestTextTest {

    private static final String FIRST_DATE = "Tuesday 3 March, 10:00 – 12:00";
    private static final String SECOND_DATE = "Tuesday 10 March, 10:00 – 12:00";

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot afternoon = campus.from("14:00", "16:00");

    @Test
    void acceptedInvitationIsConfirmedWithItsNextStepAndACalendarEntry() {
        choose(ben, "changes:mail reservations:none");
        campus.sets("{confirmations_min: 1}");

        ben.confirms(accepted(ann.reserves(ROOM, afternoon, ben)));

        assertThat(mailbox.text(ben, Kind.OWN_ACCEPTED)).contains("You have confirmed", "Check in by 14:15");
        assertThat(CalendarUpdate.allOf(mailbox.of(ben, Kind.OWN_ACCEPTED).getFirst()))
                .hasSize(1);
    }

    @Test
    void guestWhoWantsNoInvitationsGetsNoConfirmation() {
        choose(ben, "changes:none reservations:none");

        ben.confirms(accepted(ann.reserves(ROOM, afternoon, ben)));

        assertThat(mailbox.of(ben, Kind.OWN_ACCEPTED)).isEmpty();
    }

    @Test
    void invitationToASeriesListsItsDates() {
        reserveSeries(ROOM, ROOM);

        assertThat(mailbox.text(ben, Kind.INVITED).lines()).endsWith(FIRST_DATE, SECOND_DATE);
        assertThat(mailbox.buttons(ben, Kind.INVITED)).startsWith("Confirm", "Decline");
    }

    @Test
    void invitationNamesEachDatesRoomIfTheyDiffer() {
        reserveSeries(ROOM, OTHER_ROOM);

        assertThat(mailbox.text(ben, Kind.INVITED))
                .startsWith("You are invited to a recurring meeting in several rooms")
                .contains(FIRST_DATE + " · Room 5", SECOND_DATE + " · Room 6");
    }

    @Test
    void waitingInvitationOmitsACancelledDate() {
        mailbox.hold();
        reserveSeries(ROOM, ROOM);
        Reservation second = campus.open(ann).stream()
                .filter(date -> date.slot().start().equals(campus.at("2026-03-10 10:00")))
                .findFirst()
                .orElseThrow();

        ann.cancels(second);
        mailbox.sendQueued(Integer.MAX_VALUE);

        assertThat(mailbox.text(ben, Kind.INVITED)).doesNotContain(SECOND_DATE);
    }

    @Test
    void requestForApprovalHasItsDeadlineAndItsDates() {
        requireApproval(4);

        reserveSeries(ROOM, ROOM);

        assertThat(mailbox.text(campus.cem, Kind.APPROVAL_REQUESTED))
                .contains("all dates at once. The request expires if it isn’t approved by 12:00.")
                .endsWith(FIRST_DATE + "\n" + SECOND_DATE);
    }

    @Test
    void approverIsToldTheHostsDeadlineIfTheMeetingComesFirst() {
        requireApproval(48);

        ann.reserves(ROOM, afternoon, ben);

        String deadline = mailbox.text(ann, Kind.OWN_RESERVED)
                .lines()
                .filter(line -> line.startsWith("The request expires"))
                .findFirst()
                .orElseThrow();
        assertThat(mailbox.text(campus.cem, Kind.APPROVAL_REQUESTED)).contains(deadline);
    }

    private void requireApproval(int hours) {
        campus.sets("{approval_hours: " + hours + "}");
        campus.library.does(
                new LibraryCommand.ChangeUser(campus.cem.id(), UserChange.NONE.role(Optional.of(Role.STAFF))));
    }

    private void reserveSeries(SeatId first, SeatId second) {
        var dates = List.of(
                new LibraryCommand.SeatTime(first, campus.from("2026-03-03 10:00", "12:00")),
                new LibraryCommand.SeatTime(second, campus.from("2026-03-10 10:00", "12:00")));
        ann.does(new LibraryCommand.ReserveSeveral(ann.id(), dates, Student.party(2, ben)));
    }

    private void choose(Student student, String channels) {
        campus.library.does(new LibraryCommand.ChangeUser(
                student.id(), UserChange.NONE.with(ProfileField.MESSAGES, Optional.of(channels))));
    }
}
