package dlsms.service;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.LibraryMachine;
import java.time.Instant;
import java.util.Set;

/** Builds the queries for past reservations. */
public final class PastReservations {

    private PastReservations() {}

    /** Returns the query for the reservations of some seats that overlap a period. */
    public static HistoryQuery query(
            LibraryMachine machine, Set<SeatId> seats, Slot period, int newestId, int searchedMax) {
        return new HistoryQuery(seats, period, earliestCreation(machine, period.start()), newestId, searchedMax);
    }

    /** Returns the earliest creation time of a reservation that ends at or after {@code start}. */
    static Instant earliestCreation(LibraryMachine machine, Instant start) {
        return start.minus(machine.policy().aheadMax().plusDays(1));
    }
}
