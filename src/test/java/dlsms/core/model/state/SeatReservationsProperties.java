package dlsms.core.model.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.ImportSource;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Checks that {@link SeatReservations} matches a linear search, and that updates leave older versions unchanged. */
class SeatReservationsProperties {

    private static final int MINUTES = 3_000;
    private static final SeatId SEAT = new SeatId(1);
    private static final UserId USER = new UserId(1);

    private SeatReservations reservations = SeatReservations.NONE;
    private final List<LiveReservation> expected = new ArrayList<>();

    /** The collection first grows and is then emptied. */
    @Property(tries = 40)
    void lookupsMatchALinearSearch(@ForAll long seed, @ForAll boolean ascending) {
        var dice = new SplittableRandom(seed);
        SeatReservations early = SeatReservations.NONE;
        List<LiveReservation> earlyExpected = List.of();
        for (int step = 0; step < 2_000; step++) {
            boolean growing = step < 1_000;
            if (growing == dice.nextInt(5) > 0) {
                int start = ascending ? step * 3 : dice.nextInt(MINUTES);
                add(step, start, start + 1 + dice.nextInt(3));
            } else if (!expected.isEmpty()) {
                remove(dice.nextInt(expected.size()));
            }
            assertFinds(reservations, expected, dice.nextInt(MINUTES), dice.nextInt(5));
            if (step == 500) {
                early = reservations;
                earlyExpected = List.copyOf(expected);
            }
        }
        while (!expected.isEmpty()) {
            remove(dice.nextInt(expected.size()));
        }
        assertThat(reservations.isEmpty()).isTrue();
        for (int minute = 0; minute < MINUTES; minute += 7) {
            assertFinds(early, earlyExpected, minute, 2);
        }
    }

    @Test
    void removingAnAbsentReservationThrows() {
        add(1, 10, 20);
        assertThatThrownBy(() -> reservations.without(live(2, 10, 20))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> SeatReservations.NONE.without(expected.getFirst()))
                .isInstanceOf(IllegalStateException.class);
    }

    private static void assertFinds(SeatReservations found, List<LiveReservation> all, int minute, int length) {
        long start = micros(minute);
        long end = micros(minute + length);
        Optional<LiveReservation> first = all.stream()
                .filter(each -> each.overlaps(start, end))
                .min(Comparator.comparingLong(each -> each.start));
        assertThat(found.findOverlapping(start, end)).isEqualTo(first);
        Optional<Reservation> holder = all.stream()
                .filter(each -> each.start <= start && start < each.end)
                .map(LiveReservation::toReservation)
                .findFirst();
        assertThat(found.occupancyAt(start).reservation()).isEqualTo(holder);
        var summaries = new ArrayList<ReservationSummary>();
        found.summarize(start, end, summaries::add);
        assertThat(summaries)
                .isEqualTo(all.stream()
                        .filter(each -> each.overlaps(start, end))
                        .sorted(Comparator.comparingLong(each -> each.start))
                        .map(each -> ReservationSummary.of(each.toReservation()))
                        .toList());
    }

    private void add(int id, int start, int end) {
        LiveReservation live = live(id, start, end);
        if (expected.stream().noneMatch(each -> each.overlaps(live.start, live.end))) {
            expected.add(live);
            reservations = reservations.with(live);
        }
    }

    private void remove(int place) {
        reservations = reservations.without(expected.remove(place));
    }

    private static LiveReservation live(int id, int start, int end) {
        var slot = new Slot(Micros.toInstant(micros(start)), Micros.toInstant(micros(end)));
        var reservation = new Reservation(
                new ReservationId(id + 1),
                USER,
                SEAT,
                slot,
                Reservation.Status.CONFIRMED,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT.withSource(
                        id % 2 == 0
                                ? Optional.empty()
                                : Optional.of(new ImportSource("booking " + id, Optional.of(slot.end())))));
        return LiveReservation.of(reservation);
    }

    private static long micros(int minute) {
        return minute * 60_000_000L;
    }
}
