package dlsms.feature.audit;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.reservations.ReservationList;
import dlsms.feature.reservations.Reservations;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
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

    /** @param lastReservationId the number of the library's newest reservation */
    private record SeatData(SeatSchedule schedule, int lastReservationId) {}

    private record SearchResult(List<Reservation> found, boolean isIncomplete) {}

    public Visitors find(Call call, SeatId seat, Slot period) {
        Inputs.check(validatePeriod(period));
        SeatData seatData = gateway.readSeat(
                call,
                seat,
                (state, schedule) -> new SeatData(schedule, state.lastIds().reservation()));
        SearchResult found = Blocking.compute(() -> search(seatData, period));
        return gateway.read(call.withLocalRead(), state -> toVisitors(state, found));
    }

    private static Optional<Failure> validatePeriod(Slot period) {
        String text = "end_time must be at most " + PERIOD_MAX.toDays() + " days after start_time";
        return period.length().compareTo(PERIOD_MAX) > 0
                ? Optional.of(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "end_time", text))
                : Optional.empty();
    }

    private SearchResult search(SeatData seatData, Slot period) {
        var found = new TreeMap<ReservationId, Reservation>();
        Consumer<Reservation> addIfMatching = each -> {
            if (each.seat().equals(seatData.schedule().seat().id()) && mayHaveOccupied(each, period)) {
                found.put(each.id(), each);
            }
        };
        seatData.schedule()
                .reservationsEndingAfter(period.start(), Integer.MAX_VALUE)
                .forEach(addIfMatching);
        var oldestPerBatch = new ArrayList<Instant>();
        var scannedCount = new AtomicLong();
        // The scan runs from the highest reservation number down. It can't stop at the first reservation that is too
        // old, because imported reservations have high numbers even if they are old.
        PastReservations.scan(
                gateway.machine(), seatData.lastReservationId(), ReservationList.HISTORY_SEARCH_MAX, batch -> {
                    batch.forEach(addIfMatching);
                    scannedCount.addAndGet(batch.size());
                    batch.stream()
                            .map(Reservation::created)
                            .min(Comparator.naturalOrder())
                            .ifPresent(oldestPerBatch::add);
                    return false;
                });
        boolean isTooOld = scannedCount.get() >= ReservationList.HISTORY_SEARCH_MAX
                && oldestPerBatch.getLast().isAfter(period.start());
        List<Reservation> sorted = found.values().stream()
                .sorted(Comparator.comparing(each -> each.checkedIn().orElseThrow()))
                .limit(VISITORS_MAX)
                .toList();
        return new SearchResult(sorted, isTooOld || found.size() > VISITORS_MAX);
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
