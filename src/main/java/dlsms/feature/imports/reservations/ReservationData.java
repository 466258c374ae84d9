package dlsms.feature.imports.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.IdTable;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.PlaceDirectory;
import dlsms.core.model.state.Retention;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.SeatId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.feature.imports.table.ImportJob;
import dlsms.service.ReservationSnapshot;
import java.time.Instant;
import java.util.BitSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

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

    /**
     * Calls {@code receiver} once for each selected reservation, which is read only then. The candidates are all that
     * end after {@code from}, and at least those made in the year before.
     */
    void search(
            LibraryMachine machine,
            Instant from,
            Predicate<ReservationSummary> isSelected,
            Consumer<Reservation> receiver) {
        var snapshot = new ReservationSnapshot(machine, seats, lastReservationId);
        snapshot.searchBackTo(from, found -> {
            if (isSelected.test(found)) {
                ImportJob.checkCancelled();
                snapshot.read(found).ifPresent(receiver);
            }
        });
    }

    /** Returns the numbers of the branches' seats. */
    BitSet seatsIn(Set<String> branches) {
        var numbers = new BitSet();
        seats.seats()
                .forEach(each -> numbers.set(
                        each.seat().number(), branches.contains(each.seat().branch())));
        return numbers;
    }
}
