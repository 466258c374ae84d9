package dlsms.core.rules.seating;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LibraryCommand.WhenReserved;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.core.rules.administration.SeatChangeRules;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to reservations when staff reduce the time in which a seat is available. */
class DisplacementTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;

    private Outcome change(SeatChange change, WhenReserved reserved) {
        return library.does(new LibraryCommand.ChangeSeat(DESK, change, reserved));
    }

    private Outcome close(String from, String until, WhenReserved reserved) {
        return change(SeatChanges.closed(campus.from(from, until), "Paint"), reserved);
    }

    private Outcome openToday(Scope place, int fromHour, int untilHour) {
        var day = new SpecialDay(List.of(new OpenSpan(60 * fromHour, 60 * untilHour)), "");
        var special = new TreeMap<>(Map.of(LocalDate.parse("2026-03-02"), day));
        return library.does(
                new LibraryCommand.SetOpeningHours(place, Optional.empty(), special, new TreeSet<>(), true));
    }

    private Reservation latest(Reservation first) {
        return first.findLatestOfStay(library.reservations()).orElseThrow();
    }

    private void assertHas(Reservation first, SeatId seat, String from, String until, Status status) {
        assertThat(latest(first))
                .extracting(Reservation::seat, Reservation::slot, Reservation::status)
                .containsExactly(seat, campus.from(from, until), status);
    }

    private List<Slot> closures() {
        return library.state.seat(DESK).orElseThrow().details().closings().stream()
                .map(SeatDetails.Closure::slot)
                .toList();
    }

    @Test
    void seatedUserStaysUntilTheLibraryClosesEarly() {
        Reservation stay = accepted(ann.sitsDown(DESK, campus.at("18:00")));
        campus.waitsUntil("09:00");
        openToday(Scope.ALL, 8, 16);
        assertHas(stay, DESK, "08:00", "16:00", Status.CHECKED_IN);
    }

    @Test
    void seatedUserIsMovedOnlyIfLessThanFifteenMinutesRemain() {
        Reservation stay = accepted(ann.sitsDown(DESK, campus.at("18:00")));
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        close("08:15", "09:00", WhenReserved.MOVE);
        assertHas(stay, DESK, "08:00", "08:15", Status.CHECKED_IN);
        close("08:14", "09:00", WhenReserved.MOVE);
        assertHas(stay, new SeatId(10), "08:00", "08:15", Status.CHECKED_IN);
    }

    @Test
    void futureReservationIsMovedRatherThanShortened() {
        Reservation made = accepted(ann.reserves(DESK, campus.from("10:00", "18:00")));
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        close("17:00", "18:00", WhenReserved.MOVE);
        assertHas(made, new SeatId(10), "10:00", "18:00", Status.CONFIRMED);
        assertThat(latest(made).details().interrupted()).isTrue();
    }

    @Test
    void futureReservationKeepsItsLongestPartWithANewCheckInDeadline() {
        campus.sets("{\"check_in_late_minutes\": 20}");
        Reservation made = accepted(ann.reserves(DESK, campus.from("10:00", "18:00")));
        refused(Refusal.SEAT_HAS_RESERVATIONS, close("11:00", "13:00", WhenReserved.REFUSE));
        close("11:00", "13:00", WhenReserved.MOVE);
        campus.waitsUntil("13:19");
        assertHas(made, DESK, "13:00", "18:00", Status.CONFIRMED);
        campus.waitsUntil("13:21");
        assertThat(campus.status(made)).isEqualTo(Status.NO_SHOW);
    }

    @Test
    void reservationIsCancelledIfLessThanFifteenMinutesRemain() {
        Reservation made = accepted(ann.reserves(DESK, campus.from("10:00", "12:00")));
        close("10:14", "11:46", WhenReserved.CANCEL);
        assertThat(campus.status(made)).isEqualTo(Status.CANCELLED);
    }

    @Test
    void closingSeveralSeatsMovesMoreReservationsThanATickHandles() {
        library.allowManySeats();
        int movesMax = library.state.policy().duePerTickMax();
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        for (int hour = 0; hour <= movesMax; hour++) {
            Instant start = campus.at("10:00").plus(Duration.ofHours(hour));
            accepted(ann.reserves(DESK, new Slot(start, start.plus(Duration.ofMinutes(30)))));
        }

        library.does(
                new LibraryCommand.ChangeSeat(OTHER_DESK, Library.maintenance(true), WhenReserved.MOVE, List.of(DESK)));

        assertThat(campus.open(ann))
                .hasSize(movesMax + 1)
                .noneMatch(each -> each.seat().equals(DESK));
    }

    @Test
    void movingASeatAppliesTheOpeningHoursOfItsNewArea() {
        openToday(new Scope("Main", "Groups"), 8, 12);
        Reservation made = accepted(ann.reserves(DESK, campus.from("10:00", "18:00")));
        SeatChange move = SeatChange.builder().area("Groups").build();
        refused(Refusal.SEAT_HAS_RESERVATIONS, change(move, WhenReserved.REFUSE));
        var row = new LibraryCommand.SeatRow(Optional.of(DESK), "Main", "Silent", move);
        refused(Refusal.SEAT_HAS_RESERVATIONS, library.does(new LibraryCommand.ImportSeats(List.of(row))));
        change(move, WhenReserved.CANCEL);
        assertHas(made, DESK, "10:00", "12:00", Status.CONFIRMED);
    }

    @Test
    void reservationThatStaffMadeOutsideOpeningHoursIsAffectedOnlyIfItLosesTime() {
        openToday(Scope.ALL, 8, 16);
        Reservation made = library.reserved(1, 1, campus.from("12:00", "18:00"));
        openToday(Scope.ALL, 9, 16);
        assertHas(made, DESK, "12:00", "18:00", Status.CONFIRMED);
        openToday(Scope.ALL, 9, 14);
        assertHas(made, DESK, "12:00", "14:00", Status.CONFIRMED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"day", "week", "month", "term"})
    void stayThatAClosureEndedDoesNotCountTowardsTheNumberOfReservations(String period) {
        campus.sets("{\"%s_reservations_max\": 1}".formatted(period));
        Reservation first = accepted(ann.sitsDown(OTHER_DESK, campus.at("12:00")));
        campus.waitsUntil("08:30");
        accepted(ann.moves(first, DESK));
        campus.waitsUntil("09:00");
        change(Library.maintenance(true), WhenReserved.MOVE);
        accepted(ann.sitsDown(TABLE, campus.at("12:00")));
        assertThat(ann.reserves(TABLE, campus.from("14:00", "15:00"))).isInstanceOf(Outcome.Rejected.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"day", "week"})
    void shortenedReservationCanChangeSeatsButCountsAgainAtAnotherTime(String period) {
        campus.sets("{\"%s_reservations_max\": 1}".formatted(period));
        Reservation made = accepted(ann.reserves(DESK, campus.from("10:00", "14:00")));
        close("12:00", "14:00", WhenReserved.CANCEL);
        accepted(ann.reserves(TABLE, campus.from("12:00", "14:00")));
        Reservation moved = accepted(ann.moves(made, OTHER_DESK));
        assertThat(moved.details().interrupted()).isTrue();
        var later = new LibraryCommand.Move(
                moved.id(), OTHER_DESK, Optional.empty(), Optional.of(campus.from("15:00", "20:00")));
        assertThat(ann.does(later)).isInstanceOf(Outcome.Rejected.class);
    }

    @Test
    void closuresAreAddedReplacedRemovedAndPruned() {
        close("14:00", "15:00", WhenReserved.REFUSE);
        close("08:00", "09:00", WhenReserved.REFUSE);
        close("16:00", "17:00", WhenReserved.REFUSE);
        close("14:00", "14:30", WhenReserved.REFUSE);
        assertThat(closures())
                .containsExactly(
                        campus.from("08:00", "09:00"), campus.from("14:00", "14:30"), campus.from("16:00", "17:00"));
        refused(Refusal.SEAT_CLOSED_THEN, ann.reserves(DESK, campus.from("15:00", "16:30")));
        campus.waitsUntil("09:00");
        change(
                SeatChange.builder()
                        .closing(SeatDetails.Closure.removalOf(campus.at("14:00")))
                        .build(),
                WhenReserved.REFUSE);
        assertThat(closures()).containsExactly(campus.from("16:00", "17:00"));
        change(SeatChange.builder().closing(SeatDetails.Closure.NONE).build(), WhenReserved.REFUSE);
        assertThat(closures()).isEmpty();
    }

    @Test
    void openEndedClosureBeginsAtItsStartAndLastsUntilTheSeatIsReopened() {
        var closure = SeatDetails.Closure.openEnded(campus.at("12:00"), "Building works");
        change(SeatChange.builder().closing(closure).build(), WhenReserved.REFUSE);
        accepted(ann.reserves(DESK, campus.from("11:00", "12:00")));
        refused(Refusal.SEAT_IN_MAINTENANCE, ann.reserves(DESK, Library.hours(48, 49)));

        change(Library.maintenance(false), WhenReserved.REFUSE);
        assertThat(closures()).as("a planned closure stays").containsExactly(closure.slot());

        campus.waitsUntil("13:00");
        change(Library.maintenance(false), WhenReserved.REFUSE);
        accepted(ann.reserves(DESK, campus.from("14:00", "15:00")));
    }

    @Test
    void seatThatIsClosedAtOnceKeepsTheReason() {
        library.does(
                Library.STAFF.withReason("Broken lamp"),
                new LibraryCommand.ChangeSeat(DESK, Library.maintenance(true), WhenReserved.REFUSE));

        assertThat(library.state.seat(DESK).orElseThrow().details().closings())
                .containsExactly(SeatDetails.Closure.openEnded(campus.at("08:00"), "Broken lamp"));
    }

    @Test
    void seatHasALimitedNumberOfClosures() {
        for (int hour = 0; hour < SeatChangeRules.CLOSURES_MAX; hour++) {
            change(SeatChanges.closed(Library.hours(hour, hour + 1), ""), WhenReserved.REFUSE);
        }
        assertThat(change(SeatChanges.closed(Library.hours(90, 91), ""), WhenReserved.REFUSE))
                .isEqualTo(Refusal.limitReached("seatClosuresMax", SeatChangeRules.CLOSURES_MAX));
    }
}
