package dlsms.core.rules;

import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.ChangeReservations.Change;
import dlsms.core.model.command.ChangeReservations.Edit;
import dlsms.core.model.value.Proof;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Builds the changes of a {@link ChangeReservations}. */
public final class Changes {

    private Changes() {}

    public static Change cancel(Reservation reservation) {
        return new ChangeReservations.Cancel(reservation.id());
    }

    public static Change undo(Reservation reservation) {
        return new ChangeReservations.Undo(reservation.id(), Optional.empty());
    }

    public static Change withdrawNoShow(Reservation reservation) {
        return new ChangeReservations.WithdrawNoShow(reservation.id());
    }

    public static Edit toSeat(Reservation reservation, SeatId seat) {
        return new Edit(reservation.id(), Optional.of(seat), false, Optional.empty(), Optional.empty(), false);
    }

    public static Edit toSeat(Reservation reservation, SeatId seat, Instant end) {
        return new Edit(reservation.id(), Optional.of(seat), false, Optional.empty(), Optional.of(end), false);
    }

    public static Edit toSimilarSeat(Reservation reservation) {
        return new Edit(reservation.id(), Optional.empty(), true, Optional.empty(), Optional.empty(), false);
    }

    public static Edit toEnd(Reservation reservation, Instant end) {
        return new Edit(reservation.id(), Optional.empty(), false, Optional.empty(), Optional.of(end), false);
    }

    public static Edit toPeriod(Reservation reservation, Slot period) {
        return new Edit(
                reservation.id(),
                Optional.empty(),
                false,
                Optional.of(period.start()),
                Optional.of(period.end()),
                false);
    }

    public static Edit andCheckIn(Edit edit) {
        return new Edit(edit.reservation(), edit.seat(), edit.toSimilarSeat(), edit.start(), edit.end(), true);
    }

    /** Returns changes of every kind, possible or not, to at most {@code max} of the reservations. */
    public static List<Change> random(List<Reservation> reservations, int seatCount, int max, RandomGenerator dice) {
        List<Reservation> shuffled = new ArrayList<>(reservations);
        Collections.shuffle(shuffled, dice);
        return shuffled.stream()
                .limit(dice.nextInt(1, max + 1))
                .map(each -> random(each, new SeatId(dice.nextInt(1, seatCount + 1)), dice))
                .toList();
    }

    private static Change random(Reservation reservation, SeatId seat, RandomGenerator dice) {
        if (!reservation.status().isOpen() && dice.nextBoolean()) {
            return dice.nextBoolean() ? withdrawNoShow(reservation) : undo(reservation);
        }
        Duration shift = Duration.ofMinutes(15L * dice.nextInt(-4, 5));
        Instant end = reservation.slot().end().plus(shift);
        return switch (dice.nextInt(11)) {
            case 0 -> cancel(reservation);
            case 1 -> toSeat(reservation, seat);
            case 2, 3 -> toSimilarSeat(reservation);
            case 4 -> toSeat(reservation, seat, end);
            case 5 -> toEnd(reservation, end);
            case 6 -> toPeriod(reservation, new Slot(reservation.slot().start().plus(shift), end));
            case 7 -> new ChangeReservations.CheckIn(reservation.id(), Optional.of(Proof.CODE));
            case 8 -> new ChangeReservations.StepAway(reservation.id());
            case 9 -> new ChangeReservations.CheckOut(reservation.id());
            default -> andCheckIn(toSeat(reservation, seat, end));
        };
    }
}
