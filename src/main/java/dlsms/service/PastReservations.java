package dlsms.service;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.statemachine.SeatMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reservations that are over, from the disk, the newest number first. Not for the loop's thread. */
public final class PastReservations {

    /** The disk is read in pieces, for whoever opens the database anew waits for each one. */
    private static final int PIECE = 1_000;

    private PastReservations() {}

    /**
     * Shows those that may reach into a time, and others. Numbers are in the order in which reservations were made:
     * none that is old enough can.
     *
     * @param newest the number of the first one
     * @param max so many are looked at
     */
    public static void since(SeatMachine machine, Instant start, int newest, int max, Consumer<Reservation> seen) {
        Duration ahead = machine.policy().aheadMax().plusDays(1);
        show(machine, newest, max, past -> {
            past.forEach(seen);
            return past.stream().anyMatch(each -> each.endsSearchSince(start.minus(ahead)));
        });
    }

    /**
     * Shows them, piece by piece.
     *
     * @param newest the number of the first one
     * @param max so many are looked at
     * @param isEnough takes the next piece, and says whether that was the last one that is needed
     */
    public static void show(SeatMachine machine, int newest, int max, Predicate<List<Reservation>> isEnough) {
        int last = newest;
        for (int searched = 0; last > 0 && searched < max; searched += PIECE) {
            List<Reservation> past = machine.pastUpTo(new ReservationId(last), PIECE);
            last = isEnough.test(past) || past.size() < PIECE
                    ? 0
                    : past.getLast().number() - 1;
        }
    }
}
