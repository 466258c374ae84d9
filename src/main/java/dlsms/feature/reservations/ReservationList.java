package dlsms.feature.reservations;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.state.SeatSchedule;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.state.Timetable;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.PastReservations;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Lists all users' reservations: live ones from the state, and past ones from the disk. Thread-safe. */
public final class ReservationList {

    /** The default number of reservations in a list. */
    public static final int LIMIT_USUAL = 100;

    /** The upper bound for offset plus limit. */
    public static final int LISTED_MAX = 10_000;

    /** The maximum number of past reservations scanned. It is high because the requested status may be rare. */
    public static final int PAST_SEARCHED_MAX = 100_000;

    private final Gateway gateway;

    public ReservationList(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param status the status to list; empty for any
     * @param offset the number of reservations to skip
     */
    public CompletableFuture<Result<List<Reservations.Detail>>> newest(
            Call call, String status, int limit, int offset) {
        return Inputs.check(range(limit, offset))
                .flatMap(valid -> Reservations.status(status))
                .then(statuses -> gateway.read(call, ListInput::of)
                        .thenCompose(result ->
                                result.then(moment -> gateway.runAsync(() -> newest(moment, statuses, offset + limit))
                                        .thenCompose(found -> detailed(call.here(result.index()), found, offset)))));
    }

    /**
     * A query for a branch's reservations in a period, ordered by number.
     *
     * @param over whether to include past reservations
     * @param after only reservations with a higher number are returned
     */
    public record OfBranch(String branch, Slot when, boolean over, int after, int max) {}

    /** Returns a branch's reservations in a period, for staff. */
    public CompletableFuture<Result<List<Reservations.Detail>>> ofBranch(Call call, OfBranch wanted) {
        return gateway.readBranch(
                        call, wanted.branch(), (state, branch) -> new BranchInput(branch, ListInput.of(state)))
                .thenCompose(result ->
                        result.then(there -> gateway.runAsync(() -> ofBranch(there.moment(), there.branch(), wanted))
                                .thenCompose(found -> detailed(call.here(result.index()), found, 0))));
    }

    private record BranchInput(String branch, ListInput moment) {}

    private List<Reservation> ofBranch(ListInput moment, String branch, OfBranch wanted) {
        var found = new TreeMap<ReservationId, Reservation>();
        Consumer<Reservation> add = each -> {
            if (each.number() > wanted.after() && each.slot().overlaps(wanted.when())) {
                found.putIfAbsent(each.id(), each);
            }
        };
        for (SeatSchedule schedule : moment.seats().seats()) {
            if (schedule.seat().branch().equals(branch)) {
                schedule.after(wanted.when().start(), Integer.MAX_VALUE).forEach(add);
            }
        }
        if (wanted.over()) {
            PastReservations.since(
                    gateway.machine(),
                    wanted.when().start(),
                    moment.last(),
                    PAST_SEARCHED_MAX,
                    past -> moment.seats()
                            .seat(past.seat())
                            .filter(schedule -> schedule.seat().branch().equals(branch))
                            .ifPresent(there -> add.accept(past)));
        }
        return found.values().stream().limit(wanted.max()).toList();
    }

    private static Optional<Failure> range(int limit, int offset) {
        boolean fits = limit > 0 && offset >= 0 && (long) limit + offset <= LISTED_MAX;
        String text = "limit and offset must not be negative, and not above " + LISTED_MAX + " together";
        return fits ? Optional.empty() : Optional.of(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, "limit", text));
    }

    /**
     * The parts of the state that a list needs.
     *
     * @param last the newest reservation's number
     */
    private record ListInput(Timetable seats, int last) {

        static ListInput of(SeatState state) {
            return new ListInput(state.timetable(), state.lastIds().reservation());
        }
    }

    private List<Reservation> newest(ListInput moment, Set<Reservation.Status> statuses, int max) {
        var newest = new Newest(statuses, max);
        for (SeatSchedule seat : moment.seats().seats()) {
            seat.after(Instant.EPOCH, Integer.MAX_VALUE).forEach(newest::add);
        }
        PastReservations.show(gateway.machine(), moment.last(), PAST_SEARCHED_MAX, past -> {
            past.forEach(newest::add);
            return !past.isEmpty() && newest.isFullAbove(past.getLast().number() - 1);
        });
        return newest.list();
    }

    /** Keeps the newest {@code max} reservations added to it. */
    private static final class Newest {

        private final Set<Reservation.Status> statuses;
        private final int max;
        private final TreeMap<ReservationId, Reservation> found = new TreeMap<>();

        Newest(Set<Reservation.Status> statuses, int max) {
            this.statuses = statuses;
            this.max = max;
        }

        // Adds a reservation. If it has ended since the state was read, the earlier version in the list is kept.
        void add(Reservation reservation) {
            if (statuses.isEmpty() || statuses.contains(reservation.status())) {
                found.putIfAbsent(reservation.id(), reservation);
                if (found.size() > max) {
                    found.pollFirstEntry();
                }
            }
        }

        /** Returns whether the list is full and every reservation in it has a higher number, so the search can stop. */
        boolean isFullAbove(int number) {
            return found.size() == max && found.firstKey().value() > number;
        }

        List<Reservation> list() {
            return List.copyOf(found.descendingMap().values());
        }
    }

    private CompletableFuture<Result<List<Reservations.Detail>>> detailed(Call call, List<Reservation> all, int from) {
        return gateway.read(
                call,
                state -> all.stream()
                        .skip(from)
                        .map(each -> Reservations.detail(state, each))
                        .toList());
    }
}
