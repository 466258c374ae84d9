package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatOccupancy;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Checks that {@code SeatOccupancy.period} is exactly the interval in which a seat's holder stays the same. */
class HoldingProperties {

    private static final Instant BASE = Instant.parse("2026-11-22T00:00:00Z");
    private static final SeatId SEAT = new SeatId(1);
    private static final int SECONDS = 20;

    @Property(tries = 100)
    void holderValidityIntervalIsExact(@ForAll @Size(max = 12) List<@IntRange(max = SECONDS) Integer> bounds) {
        LibraryState state = with(new ArrayList<>(new TreeSet<>(bounds)));
        SeatSchedule schedule = state.schedule(SEAT).orElseThrow();
        for (int second = -1; second <= SECONDS + 1; second++) {
            Instant now = at(second);
            SeatOccupancy held = schedule.occupancyAt(now);

            assertThat(held.reservation()).isEqualTo(Library.reservationAt(state, SEAT, now));
            assertThat(held.period().contains(now)).isTrue();
            for (int other = -1; other <= SECONDS + 1; other++) {
                boolean same = schedule.occupancyAt(at(other)).period().equals(held.period());
                assertThat(held.period().contains(at(other))).isEqualTo(same);
                assertThat(!same
                                || Library.reservationAt(state, SEAT, at(other)).equals(held.reservation()))
                        .isTrue();
            }
        }
    }

    /** Returns a state with reservations between adjacent bounds. Some reservations touch, and others leave a gap. */
    private static LibraryState with(List<Integer> bounds) {
        var state = new LibraryState(Policy.DEFAULT);
        state.restore(new Seat(SEAT, "Main", "Silent", true, false, false, "", SeatDetails.DEFAULT));
        for (int i = 1; i < bounds.size(); i += bounds.get(i) % 2 + 1) {
            state.restore(new Reservation(
                    new ReservationId(i),
                    new UserId(1),
                    SEAT,
                    new Slot(at(bounds.get(i - 1)), at(bounds.get(i))),
                    Reservation.Status.CONFIRMED,
                    BASE,
                    Optional.empty(),
                    Optional.empty(),
                    ReservationDetails.DEFAULT));
        }
        return state;
    }

    private static Instant at(int second) {
        return BASE.plusSeconds(second);
    }
}
