package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.IdTable;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.state.Retention;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.feature.imports.table.ImportJob;
import dlsms.service.PastReservations;
import dlsms.service.ReservationSnapshot;
import java.time.Instant;
import java.util.BitSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The parts of the state that an import or an export of reservations needs.
 *
 * @param lastReservationId the newest reservation's number
 */
record ReservationData(
        IdTable<User> users,
        Timetable seats,
        PlaceDirectory places,
        Calendars calendars,
        Retention retention,
        int lastReservationId) {

    static ReservationData of(LibraryState state) {
        return new ReservationData(
                state.users(),
                state.timetable(),
                state.places().directory(),
                state.calendars(),
                state.retention(),
                state.lastIds().reservation());
    }

    Seat seatOf(StoredReservation stored) {
        return seats.seat(new SeatId(stored.seat())).orElseThrow().seat();
    }

    /** Returns whether retention would already have deleted the reservation. */
    boolean isTooOld(ReservationRow entry, Instant now) {
        return !retention.isForever()
                && !now.isBefore(retention.expiryOf(entry.toCommandRow().toReservation(0)));
    }

    /** Returns whether the reservation is older than the period for which names are kept. */
    boolean losesItsName(ReservationRow entry, Instant now) {
        return retention
                .names()
                .cutoff(now)
                .filter(entry.slot().end()::isBefore)
                .isPresent();
    }

    /** Calls {@code receiver} once for each reservation in the branches that ends after {@code from}. */
    void search(LibraryMachine machine, Set<String> branches, Instant from, Consumer<Reservation> receiver) {
        var snapshot = new ReservationSnapshot(machine, seats, lastReservationId);
        snapshot.search(
                seat -> branches.contains(seat.branch()), new Slot(from.minusSeconds(1), Instant.MAX), found -> {
                    ImportJob.checkCancelled();
                    snapshot.read(found).ifPresent(receiver);
                });
    }

    /**
     * Calls {@code receiver} once for each reservation that ends after {@code from}. Reservations that end earlier may
     * be included too. Reads from disk.
     */
    void scan(LibraryMachine machine, Instant from, Consumer<Reservation> receiver) {
        // Skip duplicates: a reservation that was archived after the state was read is in both the timetable and the
        // history on disk.
        var seenIds = new BitSet();
        Consumer<Reservation> acceptOnce = each -> {
            ImportJob.checkCancelled();
            if (!seenIds.get(each.number())) {
                seenIds.set(each.number());
                receiver.accept(each);
            }
        };
        seats.seats()
                .forEach(seat -> seat.reservationsEndingAfter(Instant.EPOCH, Integer.MAX_VALUE)
                        .forEach(acceptOnce));
        PastReservations.forEachSince(machine, from, lastReservationId, acceptOnce);
    }
}
