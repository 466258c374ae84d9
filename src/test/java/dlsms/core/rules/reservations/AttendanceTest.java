package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.Stay;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AttendanceTest {

    private final Library library = Library.open();

    private Reservation sitDown(int user, int seat) {
        var command = new LibraryCommand.SitDown(
                new UserId(user), new SeatId(seat), hours(0, 2).end());
        return ((Outcome.Reserved) library.does(student(user), command)).reservation();
    }

    private Outcome stepAway(Reservation reservation) {
        return library.does(student(1), new LibraryCommand.StepAway(reservation.id()));
    }

    private void allowBreaks(int minutes) {
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(Map.of(BookingRule.AWAY_MINUTES, minutes))));
    }

    private void later(int minutes) {
        library.later(Duration.ofMinutes(minutes));
        library.tick();
    }

    @Test
    void sittingDownReservesAndChecksInWithOneCommand() {
        Reservation there = sitDown(1, 1);
        assertThat(there.status()).isEqualTo(Status.CHECKED_IN);
        assertThat(there.slot()).isEqualTo(hours(0, 2));
        assertThat(library.does(
                        student(2),
                        new LibraryCommand.SitDown(
                                new UserId(2), new SeatId(1), hours(0, 1).end())))
                .isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(0, 2)));
    }

    /** The web pages round the requested start down to a full minute. */
    @Test
    void reservationForAJustReleasedSeatStartsAtTheReleaseTime() {
        Reservation there = sitDown(1, 1);
        library.later(Duration.ofMinutes(60).plusSeconds(20));
        library.does(student(1), new LibraryCommand.End(there.id()));
        Instant left = library.now();
        library.later(Duration.ofSeconds(1));

        assertThat(library.reserved(2, 1, hours(1, 3)).slot())
                .isEqualTo(new Slot(left, hours(1, 3).end()));
        assertThat(library.reserve(1, 1, hours(1, 3)))
                .isEqualTo(
                        Refusal.SEAT_TAKEN.rejected(new Slot(left, hours(1, 3).end())));
    }

    @Test
    void minimumDurationIgnoresSeconds() {
        library.does(
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.MINUTES_MIN, 120))));
        library.later(Duration.ofSeconds(59));
        assertThat(sitDown(1, 1).status()).isEqualTo(Status.CHECKED_IN);
        library.later(Duration.ofSeconds(1));
        var late = new LibraryCommand.SitDown(
                new UserId(2), new SeatId(2), hours(0, 2).end());
        assertThat(library.does(student(2), late)).isEqualTo(Refusal.TOO_SHORT.rejected(120));
    }

    @Test
    void userOnABreakKeepsTheSeat() {
        allowBreaks(30);
        Reservation there = sitDown(1, 1);
        stepAway(there);
        later(29);
        Reservation back = there.with(there.details().with(Stay.SINGLE_RESERVATION.withLastArrival(library.now())));
        assertThat(library.checkIn(there)).isEqualTo(new Outcome.CheckedIn(back));
        later(60);
        assertThat(library.status(there)).contains(Status.CHECKED_IN);
    }

    @Test
    void overstayingABreakReleasesTheSeatToTheWaitlist() {
        allowBreaks(30);
        Reservation there = sitDown(1, 1);
        WaitlistEntry waiter = library.waits(2, 1);
        stepAway(there);
        later(10);
        stepAway(there);
        later(20);
        assertThat(library.state.reservation(there.id()).orElseThrow().slot().end())
                .as("the first time counts")
                .isEqualTo(library.now());
        assertThat(library.status(there)).contains(Status.COMPLETED);
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        assertThat(sitDown(2, 1).status()).isEqualTo(Status.CHECKED_IN);
    }

    @Test
    void breaksAreRefusedByDefault() {
        assertThat(stepAway(sitDown(1, 1))).isEqualTo(Refusal.NO_BREAKS.rejected());
        assertThat(stepAway(library.reserved(1, 2, hours(1, 2))))
                .isEqualTo(Refusal.CANNOT_LEAVE.rejected(Status.CONFIRMED));
    }

    @Test
    void refusalOfABreakNamesTheNextMealtime() {
        int noon = 12 * 60;
        var rules = Map.of(BookingRule.MEAL_AWAY_MINUTES, 45, BookingRule.MEAL_FROM, noon);
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(rules)));
        Instant meal = library.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofMinutes(noon));
        assertThat(stepAway(sitDown(1, 1)))
                .isEqualTo(Refusal.NO_BREAKS.rejected().retryableFrom(meal));
    }

    @Test
    void checkingOutFreesTheRemainingTime() {
        Reservation there = sitDown(1, 1);
        WaitlistEntry waiter = library.waits(2, 1);
        library.later(Duration.ofMinutes(45));
        library.does(student(1), new LibraryCommand.End(there.id()));
        assertThat(library.status(there)).contains(Status.COMPLETED);
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
        assertThat(library.reserve(2, 1, hours(1, 2))).isInstanceOf(Outcome.Reserved.class);
        assertThat(library.does(student(1), new LibraryCommand.End(there.id())))
                .isEqualTo(Refusal.CANNOT_END.rejected(Status.COMPLETED));
    }

    @Test
    void movingASeatToAnotherAreaClearsItsFloorPlanPosition() {
        var there = new SeatDetails.Position(10, 20);
        library.does(change(new SeatId(1), Optional.of(there), Optional.empty()));
        library.does(change(new SeatId(1), Optional.empty(), Optional.of(" silent")));
        assertThat(library.state.seat(new SeatId(1)).orElseThrow().details().position())
                .as("the same area, as people type it")
                .contains(there);

        library.does(change(new SeatId(1), Optional.empty(), Optional.of("Loud")));
        Seat moved = library.state.seat(new SeatId(1)).orElseThrow();
        assertThat(moved.area()).isEqualTo("Loud");
        assertThat(moved.details().position()).isEmpty();
        library.does(change(new SeatId(2), Optional.empty(), Optional.of("Loud")));
        assertThat(library.state.places().spellArea("SILENT"))
                .as("no seat has that name any more")
                .isEqualTo("SILENT");
        library.does(change(new SeatId(2), Optional.empty(), Optional.of("Silent")));
        var rule = new TreeMap<>(java.util.Map.of(BookingRule.MINUTES_MAX, 60));
        library.does(new LibraryCommand.SetBookingRules(new Scope("Main", "Silent"), rule));
        library.does(change(new SeatId(2), Optional.empty(), Optional.of("Loud")));
        assertThat(library.state.places().spellArea("SILENT"))
                .as("but rules have")
                .isEqualTo("Silent");
    }

    private static LibraryCommand change(SeatId seat, Optional<SeatDetails.Position> position, Optional<String> area) {
        var change = SeatChange.builder();
        position.ifPresent(change::position);
        area.ifPresent(change::area);
        return new LibraryCommand.ChangeSeat(seat, change.build(), LibraryCommand.WhenReserved.REFUSE);
    }

    @Test
    void closingAReservedSeatRequiresConsentToCancelItsReservations() {
        Reservation reserved = library.reserved(1, 1, hours(1, 2));
        var closed = SeatChange.builder().label("A-1").maintenance(true).build();
        assertThat(library.does(
                        new LibraryCommand.ChangeSeat(new SeatId(1), closed, LibraryCommand.WhenReserved.REFUSE)))
                .isEqualTo(Refusal.SEAT_HAS_RESERVATIONS.rejected(1));
        assertThat(library.does(
                        new LibraryCommand.ChangeSeat(new SeatId(1), closed, LibraryCommand.WhenReserved.CANCEL)))
                .isEqualTo(new Outcome.Changed(
                        new Seat(new SeatId(1), "Main", "Silent", true, false, true, "A-1", SeatDetails.DEFAULT)));
        assertThat(library.status(reserved)).contains(Status.CANCELLED);
        assertThat(library.reserve(2, 1, hours(1, 2))).isEqualTo(Refusal.SEAT_IN_MAINTENANCE.rejected());
    }

    @Test
    void reservationOfAClosedSeatMovesToAnEquivalentSeat() {
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, false, false)); // like seat 1, seat 3 has power
        Reservation later = library.reserved(1, 1, hours(1, 2));
        Reservation other = library.reserved(2, 1, hours(2, 3));
        library.reserved(2, 3, hours(2, 3));
        var closed = Library.maintenance(true);
        library.does(new LibraryCommand.ChangeSeat(new SeatId(1), closed, LibraryCommand.WhenReserved.MOVE));
        assertThat(library.state.findOverlapping(new SeatId(3), hours(1, 2)).map(Reservation::user))
                .contains(later.user());
        assertThat(library.status(other)).as("seat 2 has no power").contains(Status.CANCELLED);
        assertThat(library.state.findOverlapping(new SeatId(2), hours(0, 9))).isEmpty();
    }

    @Test
    void onlyOwnerAndStaffCanSetAPassword() {
        var command = new LibraryCommand.SetPassword(new UserId(1), "other");
        assertThat(library.does(student(2), command)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(student(1), command)).isInstanceOf(Outcome.Changed.class);
        assertThat(library.state.user(new UserId(1)).orElseThrow().passwordHash())
                .isEqualTo("other");
    }
}
