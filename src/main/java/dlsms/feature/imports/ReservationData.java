package dlsms.feature.imports;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.state.Calendars;
import dlsms.core.seat.state.Retention;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.SeatId;
import dlsms.core.statemachine.SeatMachine;
import dlsms.service.PastReservations;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * The parts of the state that an import or an export of reservations needs.
 *
 * @param last the newest reservation's number
 */
record ReservationData(List<User> users, Timetable seats, Calendars calendars, Retention retention, int last) {

    static ReservationData of(SeatState state) {
        return new ReservationData(
                List.copyOf(state.users()),
                state.timetable(),
                state.calendars(),
                state.retention(),
                state.lastIds().reservation());
    }

    Seat seatOf(StoredReservation stored) {
        return seats.seat(new SeatId(stored.seat())).orElseThrow().seat();
    }

    /** Returns whether retention would already have deleted the reservation. */
    boolean isTooOld(ReservationRow entry, Instant now) {
        return !retention.isForEver()
                && !now.isBefore(retention.dropsAt(entry.wanted().numbered(0)));
    }

    /** Passes on each reservation that ends after {@code from}, and possibly earlier ones. Reads the disk. */
    void scan(SeatMachine machine, Instant from, Consumer<Reservation> receiver) {
        // A reservation that has left the memory since the read is also found on the disk.
        var seen = new BitSet();
        Consumer<Reservation> once = each -> {
            ImportJob.checkCancelled();
            if (!seen.get(each.number())) {
                seen.set(each.number());
                receiver.accept(each);
            }
        };
        seats.seats()
                .forEach(seat -> seat.after(Instant.EPOCH, Integer.MAX_VALUE).forEach(once));
        PastReservations.since(machine, from, last, Integer.MAX_VALUE, once);
    }
}
