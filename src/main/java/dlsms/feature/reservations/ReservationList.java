package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.ReservationId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Lists all users' reservations: live ones from the state, and past ones from the disk. Thread-safe. */
public final class ReservationList {

    /** The default number of reservations in a list. */
    public static final int LIMIT_DEFAULT = 100;

    public static final int LISTED_MAX = 10_000;

    /** The maximum number of past reservations scanned. It is high because the requested status may be rare. */
    public static final int HISTORY_SEARCH_MAX = 100_000;

    private final Gateway gateway;

    public ReservationList(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param status the status to list; empty for any
     * @param offset the number of reservations to skip
     */
    public List<Reservations.Detail> newest(Call call, String status, int limit, int offset) {
        Inputs.check(validateRange(limit, offset));
        Set<Reservation.Status> statuses = Reservations.parseStatuses(status);
        ListInput input = gateway.read(call, ListInput::of);
        List<Reservation> matches = Blocking.compute(() -> newest(input, statuses, offset + limit));
        return withDetails(call, matches, offset);
    }

    private static Optional<Failure> validateRange(int limit, int offset) {
        boolean isValid = limit > 0 && offset >= 0 && (long) limit + offset <= LISTED_MAX;
        String text = "limit and offset must not be negative, and not above " + LISTED_MAX + " together";
        return isValid
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "limit", text));
    }

    /**
     * The parts of the state that a list needs.
     *
     * @param lastReservationId the newest reservation's number
     */
    private record ListInput(Timetable seats, int lastReservationId) {

        static ListInput of(LibraryState state) {
            return new ListInput(state.timetable(), state.lastIds().reservation());
        }
    }

    private List<Reservation> newest(ListInput input, Set<Reservation.Status> statuses, int max) {
        var newest = new NewestCollector(statuses, max);
        for (SeatSchedule seat : input.seats().seats()) {
            seat.reservationsEndingAfter(Instant.EPOCH, Integer.MAX_VALUE).forEach(newest::add);
        }
        PastReservations.scan(gateway.machine(), input.lastReservationId(), HISTORY_SEARCH_MAX, past -> {
            past.forEach(newest::add);
            return !past.isEmpty() && newest.isFullWithIdsAbove(past.getLast().number() - 1);
        });
        return newest.list();
    }

    /** Keeps the newest {@code max} reservations added to it. */
    private static final class NewestCollector {

        private final Set<Reservation.Status> statuses;
        private final int max;
        private final TreeMap<ReservationId, Reservation> matches = new TreeMap<>();

        NewestCollector(Set<Reservation.Status> statuses, int max) {
            this.statuses = statuses;
            this.max = max;
        }

        // Adds a reservation, unless it has already been added. A reservation that ends during the search can be found
        // twice, in memory and on disk.
        void add(Reservation reservation) {
            if (statuses.isEmpty() || statuses.contains(reservation.status())) {
                matches.putIfAbsent(reservation.id(), reservation);
                if (matches.size() > max) {
                    matches.pollFirstEntry();
                }
            }
        }

        /**
         * Returns whether the list is full and all ids in it are greater than {@code number}. If so, the search can
         * stop.
         */
        boolean isFullWithIdsAbove(int number) {
            return matches.size() == max && matches.firstKey().value() > number;
        }

        List<Reservation> list() {
            return List.copyOf(matches.descendingMap().values());
        }
    }

    private List<Reservations.Detail> withDetails(Call call, List<Reservation> all, int from) {
        return gateway.read(
                call.withLocalRead(),
                state -> all.stream()
                        .skip(from)
                        .map(each -> Reservations.detail(state, each))
                        .toList());
    }
}
