package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.MORNING;
import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.minutes;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReserveTest {

    private final Library library = Library.open();

    @Test
    void reservingAFreeSeatCreatesAConfirmedReservation() {
        library.later(Duration.ofMinutes(3));

        Outcome outcome = library.reserve(1, 2, hours(1, 3));

        var expected = new Reservation(
                new ReservationId(1),
                new UserId(1),
                new SeatId(2),
                hours(1, 3),
                Status.CONFIRMED,
                library.now(),
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT.withReservedByStaff(true));
        assertThat(outcome).isEqualTo(new Outcome.Reserved(expected));
        assertThat(library.state.reservation(expected.id())).contains(expected);
    }

    @Test
    void reservationIdsAreSequentialAndNeverReused() {
        Reservation first = library.reserved(1, 1, hours(1, 2));
        library.cancel(first);

        assertThat(library.reserved(1, 1, hours(1, 2)).id()).isEqualTo(new ReservationId(2));
    }

    @ParameterizedTest
    @CsvSource({"2,4", "1,3", "3,5", "1,5", "2,3", "3,4"})
    void overlapIsRefusedWithTheConflictingSlot(int from, int to) {
        library.reserved(1, 1, hours(2, 4));

        assertThat(library.reserve(2, 1, hours(from, to))).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(2, 4)));
        assertThat(library.state.liveReservationCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1,2", "4,5"})
    void adjacentReservationsDoNotConflict(int from, int to) {
        library.reserved(1, 1, hours(2, 4));

        assertThat(library.reserve(2, 1, hours(from, to))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void overlapOfOneMicrosecondIsRefused() {
        library.reserved(1, 1, hours(2, 4));
        var slot = new Slot(hour(1), hour(2).plus(1, ChronoUnit.MICROS));

        assertThat(library.reserve(2, 1, slot)).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(2, 4)));
    }

    @Test
    void refusalNamesTheEarliestConflict() {
        library.reserved(1, 1, hours(6, 7));
        library.reserved(1, 1, hours(2, 3));
        library.reserved(1, 1, hours(4, 5));

        assertThat(library.reserve(2, 1, hours(1, 8))).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(2, 3)));
    }

    @Test
    void userMayHoldTwoSeatsAtOnce() {
        library.reserved(1, 1, hours(2, 4));

        assertThat(library.reserve(1, 2, hours(2, 4))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void cancelledAndMissedReservationsFreeTheSeat() {
        library.cancel(library.reserved(1, 1, hours(1, 3)));
        library.reserved(1, 2, hours(1, 3));
        library.waitUntil(minutes(75, 0).start());
        library.tick();

        assertThat(library.reserve(2, 1, hours(2, 3))).isInstanceOf(Outcome.Reserved.class);
        assertThat(library.reserve(2, 2, hours(2, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void checkedInReservationBlocksTheSeat() {
        Reservation first = library.reserved(1, 1, hours(1, 3));
        library.waitUntil(hour(1));
        library.checkIn(first);
        assertThat(library.reserve(2, 1, hours(2, 4))).isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(1, 3)));
    }

    @Test
    void slotThatOverlapsACompletedReservationStartsAtItsEnd() {
        Reservation first = library.reserved(1, 1, hours(1, 3));
        library.waitUntil(hour(1));
        library.checkIn(first);
        library.waitUntil(hour(3));
        library.tick();

        assertThat(library.status(first)).contains(Status.COMPLETED);
        assertThat(library.reserved(2, 1, hours(2, 4)).slot()).isEqualTo(hours(3, 4));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE, 3, Integer.MAX_VALUE})
    void unknownUserOrSeatIsRefused(int unknown) {
        assertThat(library.reserve(unknown, 1, hours(1, 2))).isEqualTo(Refusal.USER_UNKNOWN.rejected());
        assertThat(library.reserve(1, unknown, hours(1, 2))).isEqualTo(Refusal.SEAT_UNKNOWN.rejected());
    }

    @Test
    void endMustBeAfterTheStart() {
        assertThat(library.reserve(1, 1, hours(2, 2))).isEqualTo(Refusal.END_NOT_AFTER_START.rejected());
        assertThat(library.reserve(1, 1, hours(2, 1))).isEqualTo(Refusal.END_NOT_AFTER_START.rejected());
    }

    @Test
    void reservationLastsAtMost24Hours() {
        var longer = new Slot(hour(1), hour(25).plus(1, ChronoUnit.MICROS));

        assertThat(library.reserve(1, 1, longer)).isEqualTo(Refusal.TOO_LONG.rejected(24));
        assertThat(library.reserve(1, 1, hours(1, 25))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void slotThatIsOverIsRefused() {
        library.waitUntil(hour(2));

        assertThat(library.reserve(1, 1, hours(1, 2))).isEqualTo(Refusal.ALREADY_OVER.rejected());
    }

    /** Users have 15 minutes to check in, so such a reservation would be a no-show at once. */
    @Test
    void slotThatBeganAnHourAgoLeavesTheFullTimeToCheckIn() {
        library.waitUntil(hour(2));

        assertThat(library.reserved(1, 1, hours(1, 3)).checkInDeadline()).contains(hour(2).plusSeconds(900));
    }

    @Test
    void slotThatBeganTenMinutesAgoIsAccepted() {
        library.waitUntil(hour(1).plus(Duration.ofMinutes(10)));

        assertThat(library.reserve(1, 1, hours(1, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void reservationStartsAtMost366DaysAhead() {
        var farthest = MORNING.plus(Duration.ofDays(366));
        var next = farthest.plus(1, ChronoUnit.MICROS);

        assertThat(library.reserve(1, 1, new Slot(next, next.plusSeconds(60))))
                .isEqualTo(Refusal.TOO_FAR_AHEAD.rejected(366).retryableFrom(MORNING.plus(1, ChronoUnit.MICROS)));
        assertThat(library.reserve(1, 1, new Slot(farthest, farthest.plusSeconds(60))))
                .isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void seatInMaintenanceIsRefused() {
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, true, true));

        assertThat(library.reserve(1, 3, hours(1, 2))).isEqualTo(Refusal.SEAT_IN_MAINTENANCE.rejected());
    }

    @Test
    void studentCannotReserveForAnotherUser() {
        var command = new LibraryCommand.Reserve(new UserId(1), new SeatId(1), hours(1, 2));

        assertThat(library.does(student(2), command)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(student(1), command)).isInstanceOf(Outcome.Reserved.class);
    }

    /** The order of the checks is part of the API contract: a request with two errors is refused for the first. */
    @Test
    void checksRunInAFixedOrder() {
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, true, true));
        library.later(Duration.ofDays(2));

        assertThat(library.reserve(9, 9, hours(2, 1))).isEqualTo(Refusal.USER_UNKNOWN.rejected());
        assertThat(library.reserve(1, 9, hours(2, 1))).isEqualTo(Refusal.SEAT_UNKNOWN.rejected());
        assertThat(library.reserve(1, 3, hours(2, 1))).isEqualTo(Refusal.END_NOT_AFTER_START.rejected());
        assertThat(library.reserve(1, 3, hours(1, 26))).isEqualTo(Refusal.TOO_LONG.rejected(24));
        assertThat(library.reserve(1, 3, hours(1, 2))).isEqualTo(Refusal.ALREADY_OVER.rejected());
        assertThat(library.reserve(1, 3, hours(9_000, 9_001)))
                .isEqualTo(Refusal.TOO_FAR_AHEAD
                        .rejected(366)
                        .retryableFrom(hour(9_000).minus(Duration.ofDays(366))));
        assertThat(library.reserve(1, 3, hours(50, 51))).isEqualTo(Refusal.SEAT_IN_MAINTENANCE.rejected());
    }

    @Test
    void numberOfLiveReservationsIsLimited() {
        var small = Library.open(Limits.liveReservations(2));
        small.reserved(1, 1, hours(1, 2));
        Reservation second = small.reserved(1, 1, hours(2, 3));

        assertThat(small.reserve(1, 1, hours(3, 4))).isEqualTo(Refusal.limitReached("liveReservationsMax", 2));
        small.cancel(second);
        assertThat(small.reserve(1, 1, hours(3, 4))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void reservationIsRefusedWhenIdsAreExhausted() {
        library.state.restore(new LastIds(2, 2, Integer.MAX_VALUE, 0));

        assertThat(library.reserve(1, 1, hours(1, 2)))
                .isEqualTo(Refusal.limitReached("reservationNumbersMax", Integer.MAX_VALUE));
    }
}
