package dlsms.feature.reservations;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.state.LibraryState;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.ReservationSnapshot;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the reservations that match a filter, in a snapshot of the state and in the whole history. Only the snapshot is
 * taken on the main loop. Not thread-safe.
 */
final class ReservationSearch {

    private final ReservationFilter filter;
    private final Predicate<Seat> isInPlace;
    private final ReservationSnapshot snapshot;

    private ReservationSearch(
            LibraryMachine machine, LibraryState state, ReservationFilter filter, Predicate<Seat> isInPlace) {
        this.filter = filter;
        this.isInPlace = isInPlace;
        this.snapshot = ReservationSnapshot.of(machine, state);
    }

    /** Takes the snapshot. Refuses an unknown place, and a branch in which the caller doesn't work. */
    static ReservationSearch start(Gateway gateway, Call call, ReservationFilter filter) {
        if (filter.branch().isEmpty()) {
            Inputs.check(Inputs.require(filter.area().isEmpty(), "area", "area needs a branch"));
            Predicate<Seat> isPermitted = seat -> call.actor().rights().appliesTo(seat.branch());
            return gateway.read(call, state -> new ReservationSearch(gateway.machine(), state, filter, isPermitted));
        }
        return gateway.readBranch(call, filter.branch().get(), (state, branch) -> {
            Scope place = state.places()
                    .find(new Scope(branch, filter.area()))
                    .filter(state::hasPlace)
                    .orElseThrow(() -> new FailureException(Refusal.AREA_UNKNOWN));
            return new ReservationSearch(gateway.machine(), state, filter, place::contains);
        });
    }

    /** Passes each match to the consumer once, in no particular order. */
    void forEach(SummaryConsumer consumer) {
        snapshot.search(
                isInPlace.and(seat -> filter.seat().map(seat.id()::equals).orElse(true)),
                filter.period(),
                filter.includesPast() ? Integer.MAX_VALUE : 0,
                filter.restrict(consumer));
    }

    /** Returns the reservation of a match, or empty if it has been deleted since. */
    Optional<Reservation> read(ReservationSummary match) {
        return snapshot.read(match);
    }
}
