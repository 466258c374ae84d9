package dlsms.service;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.statemachine.LibraryMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads past reservations from the disk, in descending order of id. Must not be called on the main loop's thread. */
public final class PastReservations {

    /**
     * The number of reservations per disk read. Reads are kept short, because reopening the database waits for any
     * running read.
     */
    private static final int BATCH_SIZE = 1_000;

    private PastReservations() {}

    /**
     * Passes every reservation that may end after {@code start} to {@code consumer}, possibly along with some earlier
     * reservations. Ids are in creation order, so the scan stops at reservations made too long before {@code start}.
     *
     * @param newest the id at which the scan starts
     * @param max the maximum number of reservations to scan
     */
    public static void forEachSince(
            LibraryMachine machine, Instant start, int newest, int max, Consumer<Reservation> consumer) {
        Duration ahead = machine.policy().aheadMax().plusDays(1);
        scan(machine, newest, max, past -> {
            past.forEach(consumer);
            return past.stream().anyMatch(each -> each.wasNumberedBefore(start.minus(ahead)));
        });
    }

    /**
     * Scans past reservations in batches.
     *
     * @param newest the id at which the scan starts
     * @param max the maximum number of reservations to scan
     * @param shouldStop receives each batch and returns true to stop the scan
     */
    public static void scan(LibraryMachine machine, int newest, int max, Predicate<List<Reservation>> shouldStop) {
        int last = newest;
        for (int searched = 0; last > 0 && searched < max; searched += BATCH_SIZE) {
            List<Reservation> past = machine.pastReservationsUpTo(new ReservationId(last), BATCH_SIZE);
            last = shouldStop.test(past) || past.size() < BATCH_SIZE
                    ? 0
                    : past.getLast().number() - 1;
        }
    }
}
