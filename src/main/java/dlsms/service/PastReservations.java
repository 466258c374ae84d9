package dlsms.service;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.LibraryMachine;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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
     * reservations. The scan goes from newest to oldest, and stops when it reaches reservations that were made too
     * early to last until {@code start}.
     *
     * @param newestId the id at which the scan starts
     */
    public static void forEachSince(
            LibraryMachine machine, Instant start, int newestId, Consumer<Reservation> consumer) {
        Instant earliestCreation = earliestCreation(machine, start);
        for (int nextId = newestId; nextId > 0; ) {
            List<Reservation> batch = machine.pastReservationsUpTo(new ReservationId(nextId), BATCH_SIZE);
            batch.forEach(consumer);
            boolean isLast = batch.size() < BATCH_SIZE
                    || batch.stream().anyMatch(each -> each.wasNumberedBefore(earliestCreation));
            nextId = isLast ? 0 : batch.getLast().number() - 1;
        }
    }

    /** Returns the query for the reservations of some seats that overlap a period. */
    public static HistoryQuery query(
            LibraryMachine machine, Set<SeatId> seats, Slot period, int newestId, int searchedMax) {
        return new HistoryQuery(seats, period, earliestCreation(machine, period.start()), newestId, searchedMax);
    }

    private static Instant earliestCreation(LibraryMachine machine, Instant start) {
        return start.minus(machine.policy().aheadMax().plusDays(1));
    }
}
