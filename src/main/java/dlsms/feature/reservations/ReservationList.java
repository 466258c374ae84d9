package dlsms.feature.reservations;

import dlsms.core.seat.Refusal;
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

/** Everybody's reservations, newest number first: live ones from the state, the others from the disk. Any thread. */
public final class ReservationList {

    /** Where the caller doesn't say how many they want. */
    public static final int LIMIT_USUAL = 100;

    /** The longest list, including the reservations that are skipped. */
    public static final int LISTED_MAX = 10_000;

    /** The number of past reservations that are searched, because a status may be rare. */
    public static final int PAST_SEARCHED_MAX = 100_000;

    private final Gateway gateway;

    public ReservationList(Gateway gateway) {
        this.gateway = gateway;
    }

    /** @param status empty: any @param offset so many are passed over */
    public CompletableFuture<Result<List<Reservations.Detail>>> newest(
            Call call, String status, int limit, int offset) {
        return Inputs.check(range(limit, offset))
                .flatMap(fine -> Reservations.status(status))
                .then(statuses -> gateway.read(call, Moment::of)
                        .thenCompose(result ->
                                result.then(moment -> gateway.aside(() -> newest(moment, statuses, offset + limit))
                                        .thenCompose(found -> detailed(call.here(result.index()), found, offset)))));
    }

    /**
     * Reservations of a branch's seats in a time, by number.
     *
     * @param over also those that are over
     * @param after only those with higher numbers
     */
    public record OfBranch(String branch, Slot when, boolean over, int after, int max) {}

    /** The reservations of a branch's seats in a time, for staff. */
    public CompletableFuture<Result<List<Reservations.Detail>>> ofBranch(Call call, OfBranch wanted) {
        return gateway.read(
                        call,
                        state -> state.places()
                                .namedBranch(wanted.branch())
                                .map(branch -> new There(branch, Moment.of(state))))
                .thenApply(result -> result.flatMap(found -> Result.of(found, Refusal.BRANCH_UNKNOWN)))
                .thenCompose(result ->
                        result.then(there -> gateway.aside(() -> ofBranch(there.moment(), there.branch(), wanted))
                                .thenCompose(found -> detailed(call.here(result.index()), found, 0))));
    }

    private record There(String branch, Moment moment) {}

    private List<Reservation> ofBranch(Moment moment, String branch, OfBranch wanted) {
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

    /** The input of a list from the state. @param last the newest number */
    private record Moment(Timetable seats, int last) {

        static Moment of(SeatState state) {
            return new Moment(state.timetable(), state.lastIds().reservation());
        }
    }

    private List<Reservation> newest(Moment moment, Set<Reservation.Status> statuses, int max) {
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

    /** The newest of all that were added, and no more than {@code max}. */
    private static final class Newest {

        private final Set<Reservation.Status> statuses;
        private final int max;
        private final TreeMap<ReservationId, Reservation> found = new TreeMap<>();

        Newest(Set<Reservation.Status> statuses, int max) {
            this.statuses = statuses;
            this.max = max;
        }

        // A reservation that has ended since the state was read is in the list already, as it was then.
        void add(Reservation reservation) {
            if (statuses.isEmpty() || statuses.contains(reservation.status())) {
                found.putIfAbsent(reservation.id(), reservation);
                if (found.size() > max) {
                    found.pollFirstEntry();
                }
            }
        }

        /** Whether none with that number or a lower one can come in. */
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
