package dlsms.feature.audit;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.feature.reservations.ReservationList;
import dlsms.feature.reservations.Reservations;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Finds a seat's checked-in reservations. Restricted to staff of the seat's branch. Thread-safe. */
public final class SeatVisitors {

    private static final Duration PERIOD_MAX = Duration.ofDays(7);
    private static final int VISITORS_MAX = 1_000;

    private final Gateway gateway;

    public SeatVisitors(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param reservations the reservations in order of arrival
     * @param isIncomplete whether a limit was reached, so that reservations may be missing
     */
    public record Visitors(List<Reservations.Detail> reservations, boolean isIncomplete) {}

    /** @param newest the number of the library's newest reservation */
    private record SeatData(SeatSchedule schedule, int newest) {}

    private record Search(List<Reservation> found, boolean isIncomplete) {}

    public CompletableFuture<Result<Visitors>> of(Call call, SeatId seat, Slot period) {
        return Inputs.check(tooLong(period))
                .then(valid -> gateway.readSeat(
                        call,
                        seat,
                        (state, schedule) ->
                                new SeatData(schedule, state.lastIds().reservation())))
                .thenCompose(result -> result.then(known -> gateway.runAsync(() -> search(known, period))
                        .thenCompose(
                                search -> gateway.read(call.here(result.index()), state -> visitors(state, search)))));
    }

    private static Optional<Failure> tooLong(Slot period) {
        String text = "end_time must be at most " + PERIOD_MAX.toDays() + " days after start_time";
        return period.length().compareTo(PERIOD_MAX) > 0
                ? Optional.of(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "end_time", text))
                : Optional.empty();
    }

    private Search search(SeatData known, Slot period) {
        var found = new TreeMap<ReservationId, Reservation>();
        Consumer<Reservation> add = each -> {
            if (each.seat().equals(known.schedule().seat().id()) && mayHaveSat(each, period)) {
                found.put(each.id(), each);
            }
        };
        known.schedule().after(period.start(), Integer.MAX_VALUE).forEach(add);
        var piecesCreated = new ArrayList<Instant>();
        var searched = new AtomicLong();
        // Don't stop at the first old reservation: imported reservations are old but have high numbers.
        PastReservations.show(gateway.machine(), known.newest(), ReservationList.PAST_SEARCHED_MAX, past -> {
            past.forEach(add);
            searched.addAndGet(past.size());
            past.stream()
                    .map(Reservation::created)
                    .min(Comparator.naturalOrder())
                    .ifPresent(piecesCreated::add);
            return false;
        });
        boolean isTooOld = searched.get() >= ReservationList.PAST_SEARCHED_MAX
                && piecesCreated.getLast().isAfter(period.start());
        List<Reservation> inOrder = found.values().stream()
                .sorted(Comparator.comparing(each -> each.checkedIn().orElseThrow()))
                .limit(VISITORS_MAX)
                .toList();
        return new Search(inOrder, isTooOld || found.size() > VISITORS_MAX);
    }

    private static boolean mayHaveSat(Reservation reservation, Slot period) {
        return reservation
                        .checkedIn()
                        .filter(arrival -> arrival.isBefore(period.end()))
                        .isPresent()
                && reservation.slot().end().isAfter(period.start());
    }

    private static Visitors visitors(SeatState state, Search search) {
        return new Visitors(
                search.found().stream()
                        .map(each -> Reservations.detail(state, each))
                        .toList(),
                search.isIncomplete());
    }
}
