package dlsms.core.statemachine;

import dlsms.core.seat.BookingRules;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.NamesEvent;
import dlsms.core.seat.OpeningHours;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Of each branch, the index of the last entry that changed anything that its seats can show: the seats themselves,
 * which slots are taken by a reservation in which status, and which are offered to who waits. The loop's thread.
 *
 * <p>At any time a branch is as it was right after the entry that its version names, on whichever node. So where two
 * nodes of one cluster have the same version, they have the same branch. It need not be the last change, only nothing
 * may have changed since: what was before a start is not known, so all begin at the entry that the state was loaded at.
 */
final class BranchVersions {

    private long others; // of all branches that have no version of their own
    private final SortedMap<String, Long> versions = new TreeMap<>();
    private long newest;
    private long catalogue;

    BranchVersions(long loadedAt) {
        this.others = loadedAt;
        this.newest = loadedAt;
        this.catalogue = loadedAt;
    }

    /** Also of a branch that isn't there: it has no seats, and will be another one when it has. */
    long of(String branch) {
        return versions.getOrDefault(branch, others);
    }

    /** Of all branches together. */
    long newest() {
        return newest;
    }

    /** Of which seats there are, whoever has them. */
    long catalogue() {
        return catalogue;
    }

    /** @param before the state that {@code event} changes */
    void happens(long index, SeatEvent event, SeatState before) {
        event.changed().ifPresent(changed -> {
            changed.before().ifPresent(record -> touched(index, record, before));
            changed.after().ifPresent(record -> touched(index, record, before));
        });
        List<Reservation> dropped = switch (event) {
            case SeatEvent.HistoryDropped history -> history.reservations();
            case NamesEvent.NamesDropped names -> names.records();
            default -> List.of();
        };
        if (!dropped.isEmpty()) {
            // Reservations that had left the state before were no longer shown.
            left(
                    index,
                    dropped.stream()
                            .filter(each -> before.reservation(each.id()).isPresent())
                            .toList(),
                    before);
        }
    }

    private void touched(long index, StateRecord record, SeatState state) {
        switch (record) {
            case Seat seat -> {
                raise(seat.branch(), index);
                catalogue = index;
            }
            case Reservation reservation -> raise(reservation.seat(), index, state);
            case User user -> {}
            case WaitlistEntry entry -> entry.offer().ifPresent(offer -> raise(offer.seat(), index, state));
            case BookingRules rules -> {}
            case PlaceDetails details -> {}
            case LoanRecord lending -> {}
            case OpeningHours hours -> raiseAll(index);
        }
    }

    /** These leave the state: a window in the past shows their seats as free from now on. */
    void left(long index, List<Reservation> reservations, SeatState state) {
        reservations.forEach(reservation -> raise(reservation.seat(), index, state));
    }

    private void raise(SeatId seat, long index, SeatState state) {
        state.seat(seat).ifPresent(known -> raise(known.branch(), index));
    }

    // Few and seldom: hours for all seats, or of one branch.
    private void raiseAll(long index) {
        versions.clear();
        others = index;
        newest = index;
    }

    private void raise(String branch, long index) {
        versions.put(branch, index);
        newest = index;
    }
}
