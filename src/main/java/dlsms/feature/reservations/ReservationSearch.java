package dlsms.feature.reservations;

import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Finds the reservations that match a filter, in a snapshot of the state and in the whole history. Only the snapshot is
 * taken on the main loop. Not thread-safe.
 */
final class ReservationSearch {

    private final LibraryMachine machine;
    private final ReservationFilter filter;
    private final Predicate<Seat> isInPlace;
    private final Timetable timetable;
    private final int lastReservationId;

    /** A reservation that ends during the search is also in the history. The version in the snapshot counts. */
    private final BitSet liveIds = new BitSet();

    private ReservationSearch(
            LibraryMachine machine, LibraryState state, ReservationFilter filter, Predicate<Seat> isInPlace) {
        this.machine = machine;
        this.filter = filter;
        this.isInPlace = isInPlace;
        this.timetable = state.timetable();
        this.lastReservationId = state.lastIds().reservation();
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
    void forEach(Consumer<ReservationSummary> consumer) {
        Set<SeatId> seats = new HashSet<>();
        for (SeatSchedule schedule : timetable.seats()) {
            Seat seat = schedule.seat();
            if (isInPlace.test(seat) && filter.seat().map(seat.id()::equals).orElse(true)) {
                seats.add(seat.id());
                schedule.summarize(filter.period(), live -> {
                    liveIds.set(live.id());
                    if (filter.matches(live)) {
                        consumer.accept(live);
                    }
                });
            }
        }
        if (filter.includesPast()) {
            var query = PastReservations.query(machine, seats, filter.period(), lastReservationId, Integer.MAX_VALUE);
            machine.history().summarize(query, past -> {
                if (filter.matches(past) && !liveIds.get(past.id())) {
                    consumer.accept(past);
                }
            });
        }
    }

    /** Returns the reservation of a match, or empty if it has been deleted since. */
    Optional<Reservation> read(ReservationSummary match) {
        return liveIds.get(match.id())
                ? timetable.seat(new SeatId(match.seat())).orElseThrow().reservationsDuring(match.slot()).stream()
                        .findFirst()
                : machine.readPastReservation(new ReservationId(match.id()));
    }
}
