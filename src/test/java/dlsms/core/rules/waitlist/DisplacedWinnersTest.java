package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three students have entered the draw for the branch's only two open desks. */
class DisplacedWinnersTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Slot tuesday = campus.from("2026-03-03 09:00", "17:00");
    private Student unlucky;
    private Student loser;

    @BeforeEach
    void twoOfThreeWin() {
        List.copyOf(library.state.seats()).stream()
                .skip(2)
                .forEach(seat -> campus.changes(seat.id(), Library.maintenance(true)));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', hold_minutes: 30}");
        List.of(campus.ann, campus.ben, campus.cem).forEach(each -> each.entersDraw(tuesday, Campus.anyIn("")));
        campus.draws();
        unlucky = new Student(library, reservationAt(DESK).user());
        loser = new Student(library, library.waitlist().getFirst().user());
    }

    @Test
    void winnerWhoseDeskIsClosedIsOfferedTheNextOne() {
        closeDesk(Library.maintenance(true));
        assertThat(List.of(unlucky, loser))
                .map(each -> library.state.positionInQueue(entryOf(each), 10))
                .containsExactly(1, 2);

        library.cancel(reservationAt(OTHER_DESK));

        assertThat(unlucky.offeredSeats()).containsExactly(OTHER_DESK);
        assertThat(loser.offeredSeats()).isEmpty();
    }

    /** The entries are too long for the new rules until 15:00, so the ordinary desk stays free until then. */
    @Test
    void winnerWhoLeavesAnAccessibleDeskComesFirstForTheOrdinaryOne() {
        closeDesk(Library.maintenance(true));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', minutes_max: 120}");
        library.cancel(reservationAt(OTHER_DESK));
        campus.changes(TABLE, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        campus.changes(TABLE, Library.maintenance(false));
        campus.waitsUntil("2026-03-03 13:00");
        accepted(unlucky.sitsDown(TABLE, campus.at("15:00")));

        campus.waitsUntil("15:00");

        assertThat(unlucky.offeredSeats()).containsExactly(OTHER_DESK);
        assertThat(loser.offeredSeats()).containsExactly(TABLE);
    }

    /** Messages and links identify an entry by its user and this time. */
    @Test
    void entriesFromOneClosureHaveDistinctCreationTimes() {
        accepted(unlucky.reserves(DESK, campus.from("2026-03-03 18:00", "20:00")));

        closeDesk(Library.maintenance(true));

        assertThat(library.state.waitlistOf(unlucky.id()))
                .extracting(WaitlistEntry::created)
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void shortenedWinWaitsForTheLostPart() {
        Slot afternoon = campus.from("2026-03-03 14:00", "17:00");

        closeDesk(SeatChanges.closed(afternoon, "Repairs"));

        assertThat(entryOf(unlucky).requestedPeriod()).contains(afternoon);
    }

    @Test
    void shortenedWinnerIsNotOfferedASecondDesk() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', minutes_min: 60}");
        closeDesk(SeatChanges.closed(campus.from("2026-03-03 16:30", "17:00"), "Repairs"));

        library.cancel(reservationAt(OTHER_DESK));

        assertThat(unlucky.offeredSeats()).isEmpty();
        assertThat(loser.offeredSeats()).containsExactly(OTHER_DESK);
    }

    @Test
    void winnerComesFirstAlthoughTheRestOfTheStayIsBelowTheMinimum() {
        campus.sets(
                "{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', minutes_min: 240, day_minutes_max: 480}");
        campus.waitsUntil("2026-03-03 09:00");
        List.of(DESK, OTHER_DESK)
                .forEach(seat -> library.does(
                        new LibraryCommand.CheckIn(reservationAt(seat).id())));
        campus.waitsUntil("2026-03-03 14:00");
        closeDesk(SeatChanges.closed(campus.from("2026-03-03 14:00", "17:00"), "Repairs"));

        campus.waitsUntil("2026-03-03 14:30");
        library.does(new LibraryCommand.End(reservationAt(OTHER_DESK).id()));

        assertThat(unlucky.offeredSeats()).containsExactly(OTHER_DESK);
        assertThat(loser.offeredSeats()).isEmpty();
        accepted(unlucky.reserves(OTHER_DESK, campus.from("2026-03-03 14:30", "17:00")));
    }

    @Test
    void loserIsWarnedIfAClosureHasLeftAPeriodThatNoOfferCanGive() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', length_step_minutes: 120}");
        List.of(campus.ann, campus.ben, campus.cem)
                .forEach(each -> each.entersDraw(campus.from("2026-03-04 09:00", "17:00"), Campus.anyIn("")));
        List.copyOf(library.state.seats())
                .forEach(seat ->
                        campus.changes(seat.id(), SeatChanges.closed(campus.from("2026-03-04 16:00", "18:00"), "")));

        campus.draws();

        assertThat(campus.causes()).containsOnlyOnce(Cause.WAIT_HOPELESS);
    }

    @Test
    void timeThatTheLoserDoesNotNeedGoesToAnEntryWithoutAPeriod() {
        accepted(unlucky.changesEnd(reservationAt(DESK), campus.at("2026-03-03 20:00")));
        campus.dana.waitsFor(DESK);

        unlucky.cancels(reservationAt(DESK));

        assertThat(loser.offeredSeats()).containsExactly(DESK);
        assertThat(entryOf(campus.dana).offer().orElseThrow().slot().start()).isEqualTo(tuesday.end());
    }

    @Test
    void winnerWhoseDeskStaffNeedWaitsFirst() {
        library.does(
                Library.STAFF.withReason("Exam"),
                new LibraryCommand.Cancel(reservationAt(DESK).id()));

        assertThat(entryOf(unlucky).isDisplaced()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Leak, 2", "'', 1"})
    void shortenedWinnerAlsoWaitsForWhatStaffCancelWithAReason(String reason, int entryCount) {
        closeDesk(SeatChanges.closed(campus.from("2026-03-03 16:30", "17:00"), "Repairs"));

        library.does(
                Library.STAFF.withReason(reason),
                new LibraryCommand.Cancel(reservationAt(DESK).id()));

        assertThat(library.state.waitlistOf(unlucky.id())).hasSize(entryCount);
    }

    @Test
    void priorityIsReturnedAlthoughACheckOutWasUndone() {
        loser.entersDraw(campus.from("2026-03-04 09:00", "17:00"), Campus.anyIn(""));
        campus.draws();
        Reservation won = campus.open(loser).getFirst();
        campus.waitsUntil("2026-03-04 09:00");
        accepted(loser.does(new LibraryCommand.CheckIn(won.id())));
        campus.waitsUntil("2026-03-04 09:10");
        accepted(loser.does(new LibraryCommand.End(won.id())));
        Reservation resumed = accepted(loser.undoes(won));
        assertThat(loser.details().history().drawLosses()).isZero();

        library.does(Library.STAFF.withReason("Exam"), new LibraryCommand.End(resumed.id()));

        assertThat(loser.details().history().drawLosses()).isOne();
    }

    @Test
    void winnerWhoCancelsDoesNotWait() {
        unlucky.cancels(reservationAt(DESK));

        assertThat(library.state.waitlistOf(unlucky.id())).isEmpty();
    }

    @Test
    void dayThatNobodyEnteredCountsAsDrawn() {
        accepted(campus.dana.reserves(DESK, campus.from("19:00", "20:00")));

        closeDesk(Library.maintenance(true));

        assertThat(entryOf(campus.dana).isDisplaced()).isTrue();
    }

    @Test
    void closureOnADayWithoutADrawAddsNoEntry() {
        campus.sets("{hold_minutes: 30}");
        accepted(campus.dana.reserves(DESK, campus.from("19:00", "20:00")));

        closeDesk(Library.maintenance(true));

        assertThat(library.state.waitlistOf(campus.dana.id())).isEmpty();
    }

    private void closeDesk(SeatChange change) {
        library.does(new LibraryCommand.ChangeSeat(DESK, change, LibraryCommand.WhenReserved.MOVE));
    }

    private Reservation reservationAt(SeatId seat) {
        return library.state.findOverlapping(seat, tuesday).orElseThrow();
    }

    private WaitlistEntry entryOf(Student student) {
        return library.state.waitlistOf(student.id()).getFirst();
    }
}
