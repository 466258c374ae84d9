package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.OfferResult;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.Student;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a user who has a seat can give it up for an offered room. The clock starts at 08:00. */
class RoomOfferTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;
    private final Slot morning = campus.from("10:00", "12:00");
    private final List<PersonalNotice> notices = new ArrayList<>();

    @BeforeEach
    void listen() {
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forPages(entry)));
    }

    @Test
    void roomReplacesTheDesk() {
        accepted(ann.reserves(DESK, morning));
        ann.waitsFor(ROOM, morning);

        Reservation room = accepted(ann.reservesFor(3, ROOM, morning));

        assertThat(room.party().people()).isEqualTo(3);
        assertThat(campus.open(ann)).containsExactly(room);
        assertThat(ann.offeredSeats()).isEmpty();
    }

    @Test
    void refusedPartyKeepsTheDeskAndTheOffer() {
        roomsNeed("people_min: 3");
        Reservation desk = accepted(ann.reserves(DESK, morning));
        ann.waitsFor(ROOM, morning);

        refused(Refusal.TOO_FEW_PEOPLE, ann.reservesFor(2, ROOM, morning));
        refused(Refusal.TOO_MANY_PEOPLE, ann.reservesFor(7, ROOM, morning));

        assertThat(campus.open(ann)).containsExactly(desk);
        assertThat(ann.offeredSeats()).containsExactly(ROOM);
        accepted(ann.reservesFor(3, ROOM, morning));
    }

    @Test
    void entryForAPartyIsOfferedAMove() {
        Reservation taken = accepted(ben.reserves(ROOM, morning));
        accepted(cem.reserves(OTHER_ROOM, morning));
        var criteria = new SeatCriteria(ann.id(), morning, List.of(anyIn("Rooms")), new PartyRequest(3, List.of()));
        ann.does(new LibraryCommand.ReserveAny(criteria, 1, true));
        Reservation desk = accepted(ann.reserves(DESK, morning));

        ben.cancels(taken);

        var state = campus.library.state;
        assertThat(LibraryRules.resultOfAccepting(
                        state, state.waitlistOf(ann.id()).getFirst(), campus.library.now()))
                .isEqualTo(new OfferResult.Move(desk, morning, true));
    }

    @Test
    void roomHasTheInvitationsApprovalAndAnswerOfANewReservation() {
        roomsNeed("confirmations_min: 2, approval_hours: 24, room_question: 'What for?'");
        accepted(ann.reserves(DESK, campus.from("10:00", "11:00")));
        ann.waitsFor(ROOM, morning);
        var party = new PartyRequest(4, Student.party(0, ben, cem).guests(), "Rehearsal");

        Reservation room = accepted(ann.does(new LibraryCommand.Reserve(ann.id(), ROOM, morning, false, party)));

        assertThat(campus.open(ann)).containsExactly(room);
        assertThat(room.details().roomAnswer()).isEqualTo("Rehearsal");
        assertThat(kindsOf(ben)).containsExactly(Kind.INVITED);
        assertThat(notices).extracting(PersonalNotice::kind).containsOnlyOnce(Kind.APPROVAL_REQUESTED);
        Reservation fresh = accepted(
                campus.dana.does(new LibraryCommand.Reserve(campus.dana.id(), OTHER_ROOM, morning, false, party)));
        assertThat(room.party()).isEqualTo(fresh.party());
    }

    @Test
    void earlierGuestsComeAlong() {
        ben.confirms(accepted(ann.reserves(OTHER_ROOM, morning, ben)));
        ann.waitsFor(ROOM, morning);
        notices.clear();

        Reservation room = accepted(ann.reserves(ROOM, morning, cem));

        assertThat(room.party().confirmedGuests()).containsExactly(ben.id());
        assertThat(kindsOf(ben)).containsExactly(Kind.MEETING_MOVED);
        assertThat(kindsOf(cem)).containsExactly(Kind.INVITED);
    }

    @Test
    void checkedInStayContinuesInTheRoom() {
        roomsNeed("people_min: 3");
        accepted(ann.sitsDown(DESK, campus.at("10:00")));
        Slot rest = campus.from("08:00", "10:00");
        ann.waitsFor(ROOM, rest);

        Reservation room = accepted(ann.reserves(ROOM, rest, ben, cem));

        assertThat(room.status()).isEqualTo(Reservation.Status.CHECKED_IN);
        assertThat(campus.open(ann)).containsExactly(room);
    }

    @Test
    void checkedInUserIsNotOfferedARoomThatWouldBePending() {
        roomsNeed("confirmations_min: 1");
        accepted(ann.sitsDown(DESK, campus.at("10:00")));

        ann.waitsFor(ROOM, campus.from("08:00", "10:00"));

        assertThat(campus.library.state.waitlistOf(ann.id())).hasSize(1);
        assertThat(ann.offeredSeats()).isEmpty();
    }

    @Test
    void roomThatAwaitsGuestsIsNoWayAroundTheCancellationDeadline() {
        campus.sets("{cancel_before_minutes: 115}");
        roomsNeed("confirmations_min: 1");
        Reservation desk = accepted(ann.reserves(DESK, morning));
        accepted(ben.reserves(Campus.OTHER_DESK, morning));
        ann.waitsFor(ROOM, morning);
        assertThat(ann.offeredSeats()).containsExactly(ROOM);
        campus.waitsUntil("08:06");

        refused(Refusal.TOO_LATE_TO_CANCEL, ann.reserves(ROOM, morning, cem));
        ben.waitsFor(OTHER_ROOM, morning);

        assertThat(campus.open(ann)).containsExactly(desk);
        assertThat(ben.offeredSeats()).isEmpty();
    }

    @Test
    void roomIsNotOfferedIfOnlyTheDeskHasAPassedDeadline() {
        accepted(ann.reserves(DESK, morning));
        campus.sets("{branch: 'Main', cancel_before_minutes: 115}");
        campus.waitsUntil("08:06");

        ann.waitsFor(Campus.ANNEX_ROOM, morning);

        assertThat(campus.library.state.waitlistOf(ann.id())).hasSize(1);
        assertThat(ann.offeredSeats()).isEmpty();
    }

    @Test
    void previousLevelMovesNoParty() {
        var old = new Campus(Level.OLDEST);
        old.sets("{seats_at_a_time_max: 1, hold_minutes: 15}");
        accepted(old.ann.reserves(DESK, morning));
        old.ann.waitsFor(ROOM, morning);
        assertThat(old.ann.offeredSeats()).containsExactly(ROOM);

        refused(Refusal.HAS_SEAT_THEN, old.ann.reservesFor(3, ROOM, morning));
    }

    private void roomsNeed(String rules) {
        campus.sets("{branch: 'Main', area: 'Rooms', " + rules + "}");
    }

    private List<Kind> kindsOf(Student student) {
        return notices.stream()
                .filter(notice -> notice.user().equals(student.id()))
                .map(PersonalNotice::kind)
                .toList();
    }
}
