package dlsms.core.rules.seating;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** The reservations that one change has made so far, which the state doesn't have yet. */
final class Assignments {

    private static final long QUARTER_HOUR_MICROS = Micros.ofMinutes(15);

    private final Map<SeatId, List<Reservation>> bySeat = new LinkedHashMap<>();
    private final Map<UserId, List<SeatId>> seatsByUser = new LinkedHashMap<>();
    private final Map<Long, BitSet> seatsByQuarterHour = new LinkedHashMap<>();

    void add(Reservation reservation) {
        SeatId seat = reservation.seat();
        bySeat.computeIfAbsent(seat, any -> new ArrayList<>()).add(reservation);
        seatsByUser
                .computeIfAbsent(reservation.user(), any -> new ArrayList<>())
                .add(seat);
        forEachQuarterHour(
                reservation.slot(),
                mark -> seatsByQuarterHour
                        .computeIfAbsent(mark, any -> new BitSet())
                        .set(seat.value()));
    }

    List<Reservation> at(SeatId seat) {
        return bySeat.getOrDefault(seat, List.of());
    }

    BitSet seatsOf(UserId user) {
        var seats = new BitSet();
        seatsByUser.getOrDefault(user, List.of()).forEach(seat -> seats.set(seat.value()));
        return seats;
    }

    /** Removes the seats that are assigned at a quarter-hour mark in the slot. Others may still overlap it. */
    void removeAssigned(BitSet seats, Slot slot) {
        forEachQuarterHour(slot, mark -> {
            if (seatsByQuarterHour.get(mark) instanceof BitSet assigned) {
                seats.andNot(assigned);
            }
        });
    }

    private static void forEachQuarterHour(Slot slot, LongConsumer action) {
        long end = Math.ceilDiv(Micros.of(slot.end()), QUARTER_HOUR_MICROS);
        for (long mark = Math.ceilDiv(Micros.of(slot.start()), QUARTER_HOUR_MICROS); mark < end; mark++) {
            action.accept(mark);
        }
    }
}
