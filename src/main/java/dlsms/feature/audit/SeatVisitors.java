package dlsms.feature.audit;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.reservations.Reservations;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.ReservationSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds a seat's checked-in reservations. Restricted to staff of the seat's branch. Thread-safe. */
public final class SeatVisitors {

    private static final Duration PERIOD_MAX = Duration.ofDays(7);
    private static final Duration EARLY_CHECK_IN_MAX = Duration.ofDays(1);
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

    private record SearchResult(List<Reservation> found, boolean isIncomplete) {}

    public Visitors find(Call call, SeatId seat, Slot period) {
        Inputs.check(validatePeriod(period));
        ReservationSnapshot snapshot =
                gateway.readSeat(call, seat, (state, _) -> ReservationSnapshot.of(gateway.machine(), state));
        SearchResult found = Blocking.compute(() -> search(snapshot, seat, period));
        return gateway.read(call.withLocalRead(), state -> toVisitors(state, found));
    }

    private static Optional<Failure> validatePeriod(Slot period) {
        String text = "end_time must be at most " + PERIOD_MAX.toDays() + " days after start_time";
        return period.length().compareTo(PERIOD_MAX) > 0
                ? Optional.of(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "end_time", text))
                : Optional.empty();
    }

    private static SearchResult search(ReservationSnapshot snapshot, SeatId seat, Slot period) {
        var found = new ArrayList<Reservation>();
        snapshot.search(
                each -> each.id().equals(seat),
                new Slot(period.start(), period.end().plus(EARLY_CHECK_IN_MAX)),
                summary -> snapshot.read(summary)
                        .filter(each -> mayHaveOccupied(each, period))
                        .ifPresent(found::add));
        List<Reservation> sorted = found.stream()
                .sorted(Comparator.comparing(
                                (Reservation each) -> each.checkedIn().orElseThrow())
                        .thenComparing(Reservation::id))
                .limit(VISITORS_MAX)
                .toList();
        return new SearchResult(sorted, found.size() > VISITORS_MAX);
    }

    private static boolean mayHaveOccupied(Reservation reservation, Slot period) {
        return reservation
                        .checkedIn()
                        .filter(arrival -> arrival.isBefore(period.end()))
                        .isPresent()
                && reservation.slot().end().isAfter(period.start());
    }

    private static Visitors toVisitors(LibraryState state, SearchResult search) {
        return new Visitors(
                search.found().stream()
                        .map(each -> Reservations.detail(state, each))
                        .toList(),
                search.isIncomplete());
    }
}
