package dlsms.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.Holding;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Checks that {@code Holding.unchanged} is exactly the interval in which a seat's holder stays the same. */
class HoldingProperties {

    private static final Instant BASE = Instant.parse("2026-11-22T00:00:00Z");
    private static final SeatId SEAT = new SeatId(1);
    private static final int SECONDS = 20;

    @Property(tries = 100)
    void holderValidityIntervalIsExact(@ForAll @Size(max = 12) List<@IntRange(max = SECONDS) Integer> bounds) {
        SeatState state = with(new ArrayList<>(new TreeSet<>(bounds)));
        SeatSchedule schedule = state.schedule(SEAT).orElseThrow();
        for (int second = -1; second <= SECONDS + 1; second++) {
            Instant now = at(second);
            Holding held = schedule.held(now);

            assertThat(held.by()).isEqualTo(Library.holding(state, SEAT, now));
            assertThat(held.unchanged().contains(now)).isTrue();
            for (int other = -1; other <= SECONDS + 1; other++) {
                boolean same = schedule.held(at(other)).unchanged().equals(held.unchanged());
                assertThat(held.unchanged().contains(at(other))).isEqualTo(same);
                assertThat(!same || Library.holding(state, SEAT, at(other)).equals(held.by()))
                        .isTrue();
            }
        }
    }

    /** Returns a state with reservations between adjacent bounds. Some reservations touch, and others leave a gap. */
    private static SeatState with(List<Integer> bounds) {
        var state = new SeatState(Policy.DEFAULT);
        state.restore(new Seat(SEAT, "Main", "Silent", true, false, false, "", SeatDetails.USUAL));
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
                    ReservationDetails.USUAL));
        }
        return state;
    }

    private static Instant at(int second) {
        return BASE.plusSeconds(second);
    }
}
