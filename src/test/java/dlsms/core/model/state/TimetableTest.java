package dlsms.core.model.state;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import dlsms.tier.Tier;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the cost of building a timetable depends on the changes since the last one, not on the number of seats.
 */
class TimetableTest {

    private static final int BATCH = 64;
    private static final int BATCHES = 2_000;
    private static final UserId USER = new UserId(1);

    private final LibraryState state = new LibraryState(Policy.DEFAULT);
    private int reservations;

    @Test
    void unchangedSeatsAreSharedBetweenTimetables() {
        addSeats(1_000);
        Timetable before = state.timetable();
        reserve(500);
        Timetable after = state.timetable();

        assertThat(after.size()).isEqualTo(1_000);
        for (SeatSchedule seat : before.seats()) {
            SeatId id = seat.seat().id();
            assertThat(after.seat(id).orElseThrow() == seat).as("%s", id).isEqualTo(id.value() != 500);
        }
    }

    @Test
    void seatIsFoundDespiteAGapInIds() {
        addSeats(3);
        state.restore(seat(10_000_003));

        assertThat(state.timetable().seats())
                .extracting(each -> each.seat().id().value())
                .containsExactly(1, 2, 3, 10_000_003);
        assertThat(state.timetable().seat(new SeatId(10_000_003))).isPresent();
        assertThat(state.timetable().seat(new SeatId(4))).isEmpty();
        assertThat(state.timetable().seat(new SeatId(5_000_000))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 2_000, 20_000})
    @Tier.All
    void measuresTimetableBuildTimeAfterEachBatch(int seats) {
        addSeats(seats);
        var nanos = new long[BATCHES];
        for (int batch = 0; batch < BATCHES; batch++) {
            for (int i = 0; i < BATCH; i++) {
                reserve(1 + reservations * 7 % seats);
            }
            long began = System.nanoTime();
            state.timetable();
            nanos[batch] = System.nanoTime() - began;
        }
        Arrays.sort(nanos);
        System.out.printf(
                "%,d seats: a timetable after %d reservations takes %.0f µs, the median of %,d%n",
                seats, BATCH, nanos[BATCHES / 2] / 1e3, BATCHES);
        assertThat(state.timetable().size()).isEqualTo(seats);
    }

    private void addSeats(int count) {
        for (int id = 1; id <= count; id++) {
            state.restore(seat(id));
        }
    }

    private static Seat seat(int id) {
        return new Seat(new SeatId(id), "Main", "Silent", true, false, false, "", SeatDetails.DEFAULT);
    }

    /** Reserves the seat for one minute that no other reservation uses. */
    private void reserve(int seat) {
        reservations += 1;
        var start = Library.MORNING.plus(Duration.ofMinutes(reservations));
        state.restore(new Reservation(
                new ReservationId(reservations),
                USER,
                new SeatId(seat),
                new Slot(start, start.plusSeconds(60)),
                Reservation.Status.CONFIRMED,
                Library.MORNING,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT));
    }
}
