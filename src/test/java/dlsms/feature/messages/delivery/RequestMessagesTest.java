package dlsms.feature.messages.delivery;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks the emails that say what has become of a request. The clock starts at 08:00. */
class RequestMessagesTest {

    private final Campus campus = new Campus();
    private final Mailbox mailbox = new Mailbox(campus);
    private final Student ann = campus.ann;

    @Test
    void lostFeatureHasTheNameThatThePagesUse() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        ann.waitsFor(DESK);

        campus.changes(DESK, SeatChanges.unequipped(SeatFeature.ACCESSIBLE));

        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CHANGED)).contains("no longer apply: Step-free.");
    }

    @Test
    void smallerRoomIsExplained() {
        ann.waitsFor(ROOM);

        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));

        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CHANGED))
                .startsWith("Room " + ROOM.value() + ", which you are waiting for")
                .contains("It now takes fewer people.");
    }

    @Test
    void messageAboutARequestForAnySeatNamesItsLibrary() {
        Seat desk = campus.library.state.seat(DESK).orElseThrow();
        ann.does(new LibraryCommand.JoinWaitlist(
                ann.id(),
                Optional.empty(),
                desk.branch(),
                Optional.of(campus.at("14:00")),
                Optional.of(campus.at("16:00"))));

        campus.library.does(new LibraryCommand.LeaveWaitlist(
                campus.library.state.waitlistOf(ann.id()).getFirst().id()));

        assertThat(mailbox.text(ann, Kind.TAKEN_OFF_WAITLIST)).contains("\n" + desk.branch() + "\n");
    }

    @Test
    void offerForAfterATurnoverIsSentWhileTheSeatIsStillInUse() {
        campus.sets("{turnover_minutes: 30, offer_minutes: 10}");
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        Seat desk = campus.library.state.seat(DESK).orElseThrow();
        Reservation leaving = accepted(campus.ben.sitsDown(DESK, campus.at("12:00")));
        accepted(campus.cem.sitsDown(Campus.OTHER_DESK, campus.at("09:00").plusSeconds(30)));
        Optional<Instant> start = Optional.of(campus.at("08:30"));
        Optional<Instant> end = Optional.of(campus.at("12:00"));
        ann.does(new LibraryCommand.JoinWaitlist(
                ann.id(), Optional.empty(), desk.branch(), start, end, desk.area(), true));
        campus.waitsUntil(campus.at("09:00").plusSeconds(1));

        campus.ben.checksOut(leaving);

        assertThat(ann.offeredSeats()).containsExactly(Campus.OTHER_DESK);
        assertThat(mailbox.of(ann, Kind.SEAT_FREE)).hasSize(1);
    }

    @Test
    void closureSaysHowLongItLasts() {
        ann.waitsFor(DESK);
        campus.ben.waitsFor(ROOM);

        campus.changes(DESK, Library.maintenance(true));
        campus.changes(ROOM, SeatChanges.closed(campus.from("14:00", "16:00"), ""));

        assertThat(mailbox.text(ann, Kind.WAIT_SEAT_CLOSED)).contains("until further notice");
        assertThat(mailbox.text(campus.ben, Kind.WAIT_SEAT_CLOSED))
                .startsWith("Closure of room " + ROOM.value())
                .contains("14:00 – 16:00");
    }

    @Test
    void studentWhoseDeskKeepsHerFromARoomIsToldOnceAndGetsItAfterShortening() {
        campus.sets("{seats_at_a_time_max: 1}");
        Slot meeting = campus.from("10:00", "12:00");
        Reservation desk = accepted(ann.reserves(DESK, campus.from("09:00", "17:00")));
        Reservation taken = accepted(campus.ben.reservesFor(2, ROOM, meeting));
        accepted(campus.cem.reservesFor(2, ROOM, campus.from("14:00", "16:00")));
        ann.waitsFor(ROOM, meeting);

        campus.ben.cancels(taken);
        campus.dana.cancels(accepted(campus.dana.reservesFor(2, ROOM, meeting)));

        assertThat(mailbox.of(ann, Kind.WAIT_HAS_SEAT)).hasSize(1);
        assertThat(mailbox.text(ann, Kind.WAIT_HAS_SEAT))
                .as("no seat is held for her, so she isn't advised to give up her own")
                .contains("10:00 – 12:00", "You keep your reservation")
                .doesNotContain("cancel");
        ann.changesEnd(desk, meeting.start());
        assertThat(ann.offeredSeats()).containsExactly(ROOM);
    }

    @Test
    void studentWhoWasSkippedForAQuotaBeforeIsAlsoToldOfHerDesk() {
        campus.sets("{open_reservations_max: 1}");
        Slot meeting = campus.from("10:00", "12:00");
        Reservation early = accepted(ann.reserves(Campus.OTHER_DESK, campus.from("08:00", "08:30")));
        Reservation taken = accepted(campus.ben.reservesFor(2, ROOM, meeting));
        accepted(campus.cem.reservesFor(2, ROOM, campus.from("14:00", "16:00")));
        ann.waitsFor(ROOM, meeting);
        campus.ben.cancels(taken);
        taken = accepted(campus.dana.reservesFor(2, ROOM, meeting));
        assertThat(campus.library.state.waitlistOf(ann.id()).getFirst().skipped())
                .isPresent();
        campus.sets("{seats_at_a_time_max: 1}");
        ann.cancels(early);
        accepted(ann.reserves(DESK, campus.from("09:00", "17:00")));

        campus.dana.cancels(taken);

        assertThat(mailbox.of(ann, Kind.WAIT_HAS_SEAT)).hasSize(1);
    }

    @Test
    void studentWhomStaffRemoveDuringHerOfferIsTold() {
        campus.sets("{hold_minutes: 30}");
        Slot wanted = campus.from("10:00", "12:00");
        Reservation taken = accepted(campus.ben.reserves(DESK, wanted));
        ann.waitsFor(DESK, wanted);
        campus.ben.cancels(taken);

        campus.library.does(new LibraryCommand.LeaveWaitlist(
                campus.library.state.waitlistOf(ann.id()).getFirst().id()));

        assertThat(mailbox.of(ann, Kind.TAKEN_OFF_WAITLIST)).hasSize(1);
    }

    @Test
    void studentWhoseDeskCanBeMovedGetsOnlyTheOffer() {
        campus.sets("{seats_at_a_time_max: 1}");
        Slot wanted = campus.from("10:00", "12:00");
        accepted(ann.reserves(Campus.OTHER_DESK, campus.from("09:00", "17:00")));
        Reservation taken = accepted(campus.ben.reserves(DESK, wanted));
        ann.waitsFor(DESK, wanted);

        campus.ben.cancels(taken);

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        assertThat(mailbox.of(ann, Kind.WAIT_HAS_SEAT)).isEmpty();
    }

    @Test
    void endOfAWaitIsMailedOnlyAtALevelThatKnowsTheKind() {
        assertThat(waitInVain(campus, mailbox)).isEqualTo(1);

        var old = new Campus(Level.OLDEST);
        assertThat(waitInVain(old, new Mailbox(old))).isZero();
    }

    private static int waitInVain(Campus campus, Mailbox mailbox) {
        campus.ann.waitsFor(DESK, campus.from("14:00", "16:00"));
        campus.waitsUntil("16:00");
        return mailbox.of(campus.ann, Kind.WAIT_EXPIRED).size();
    }
}
