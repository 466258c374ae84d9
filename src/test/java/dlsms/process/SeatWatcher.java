package dlsms.process;

import dlsms.wire.library.AddSeatRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetSeatRequest;
import dlsms.wire.library.GetSeatsRequest;
import dlsms.wire.library.GetSeatsResponse;
import dlsms.wire.library.Reservation;
import dlsms.wire.library.Seat;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Detects stale seat lists. It reserves and cancels an uncontended seat, and after each answer asks any node for the
 * seats of the branch. It repeats the same few queries, so that the nodes and Redis always have them cached. Every
 * second seat is in an otherwise idle branch, where the watcher sleeps between changes, because frequently changing
 * branches bypass Redis. Runs on its own thread.
 */
final class SeatWatcher implements AutoCloseable {
    private static final int FIRST_SEAT = 8;
    private static final int LAST_SEAT = 50;
    private static final int WINDOWS = 4;
    private static final int WINDOW_MINUTES = 30;
    private static final int FIRST_HOUR = 22;
    private static final int USER = 10;
    private static final int OWN_SEATS = 5;

    /** How long to sleep after a change so that the branch is looked up in Redis again. */
    private static final Duration IDLE_DELAY = Duration.ofMillis(70);

    private final ReservationLoad load;
    private final RetryingCaller caller;
    private final Random random;
    private final SortedMap<Integer, String> branches = new TreeMap<>();
    private final List<Integer> ownSeats = new ArrayList<>();
    private final List<Window> windows;
    private final Thread thread = Thread.ofPlatform().name("seat-watcher").unstarted(this::run);
    private volatile boolean stopped;
    private volatile long reads;
    private int requests;

    /** A time range in the format of the public API. Two empty strings mean now. */
    private record Window(String start, String end) {}

    /**
     * A seat that no other client requests.
     *
     * @param queried the time range of the query
     * @param reserved the time range of the reservation
     */
    private record WatchedSeat(int seat, Window queried, Window reserved) {}

    private SeatWatcher(ReservationLoad load, Random random) {
        this.load = load;
        this.caller = load.caller(random);
        this.random = random;
        // Use the last hours of tomorrow: they are far from the current time and before the load's slots.
        var first = LocalDate.now(ZoneOffset.UTC).plusDays(1).atTime(FIRST_HOUR, 0);
        this.windows = IntStream.range(0, WINDOWS)
                .mapToObj(i -> first.plusMinutes((long) i * WINDOW_MINUTES))
                .map(start -> window(start, start.plusMinutes(WINDOW_MINUTES)))
                .toList();
    }

    /** Starts a watcher that reports violations to the load's ledger. */
    static SeatWatcher start(ReservationLoad load, long seed) {
        var watcher = new SeatWatcher(load, new Random(seed));
        watcher.thread.start();
        return watcher;
    }

    private static Window window(LocalDateTime start, LocalDateTime end) {
        return new Window(SlotPool.format(start), SlotPool.format(end));
    }

    private void run() {
        for (int i = 0; i < OWN_SEATS; i++) {
            addSeat().ifPresent(ownSeats::add);
        }
        while (!stopped && !ownSeats.isEmpty()) {
            try {
                reserveAndCancel(pickSeat());
            } catch (StatusRuntimeException e) {
                load.ledger().recordViolation("the watcher's request " + requests + ": " + e.getMessage());
            }
            load.pause(random);
        }
    }

    private Optional<Integer> addSeat() {
        var request = AddSeatRequest.newBuilder()
                .setBranch("Quiet Library")
                .setArea("Reading Room")
                .setRequestId(requestId())
                .build();
        return caller.call(node -> node.operator().addSeat(request).getSeat().getId());
    }

    private WatchedSeat pickSeat() {
        int seat = random.nextBoolean()
                ? ownSeats.get(random.nextInt(ownSeats.size()))
                : FIRST_SEAT + random.nextInt(LAST_SEAT - FIRST_SEAT + 1);
        if (random.nextInt(WINDOWS + 1) == 0) {
            var now = LocalDateTime.now(ZoneOffset.UTC).withNano(0);
            return new WatchedSeat(seat, new Window("", ""), window(now.minusMinutes(1), now.plusMinutes(10)));
        }
        var window = windows.get(random.nextInt(WINDOWS));
        return new WatchedSeat(seat, window, window);
    }

    private void reserveAndCancel(WatchedSeat place) {
        expect(place, true);
        var reserved = reserve(place);
        if (reserved.isEmpty()) {
            return;
        }
        expect(place, false);
        if (ownSeats.contains(place.seat())) {
            LockSupport.parkNanos(IDLE_DELAY.toNanos());
        }
        expect(place, false);
        expect(place, false);
        cancel(reserved.orElseThrow()).ifPresent(done -> expect(place, true));
    }

    private Optional<Reservation> reserve(WatchedSeat place) {
        var request = CreateReservationRequest.newBuilder()
                .setUserId(USER)
                .setSeatId(place.seat())
                .setStartTime(place.reserved().start())
                .setEndTime(place.reserved().end())
                .setRequestId(requestId())
                .build();
        return caller.call(
                node -> node.reservations().createReservation(request).getReservation());
    }

    private Optional<Reservation> cancel(Reservation reservation) {
        var request = CancelReservationRequest.newBuilder()
                .setReservationId(reservation.getId())
                .setRequestId(requestId())
                .build();
        var cancelled = caller.call(
                node -> node.reservations().cancelReservation(request).getReservation());
        cancelled.ifPresent(load.ledger()::recordReservation);
        return cancelled;
    }

    /** Checks that a random node's seat list reflects this client's acknowledged writes. */
    private void expect(WatchedSeat place, boolean available) {
        var request = GetSeatsRequest.newBuilder()
                .setBranch(branch(place.seat()))
                .setStartTime(place.queried().start())
                .setEndTime(place.queried().end())
                .build();
        caller.call(node -> node.seats().getSeats(request)).ifPresent(answer -> {
            reads += 1;
            if (!isAvailable(answer, place.seat()).equals(Optional.of(available))) {
                load.ledger()
                        .recordViolation("seat " + place.seat() + " must " + (available ? "" : "not ") + "be free "
                                + place + " but a node says " + isAvailable(answer, place.seat()));
            }
        });
    }

    private static Optional<Boolean> isAvailable(GetSeatsResponse answer, int seat) {
        return answer.getSeatsList().stream()
                .filter(each -> each.getId() == seat)
                .map(Seat::getIsAvailable)
                .findFirst();
    }

    private String branch(int seat) {
        return branches.computeIfAbsent(
                seat,
                id -> caller.call(node -> node.seats()
                                .getSeat(GetSeatRequest.newBuilder()
                                        .setSeatId(id)
                                        .build())
                                .getSeat()
                                .getBranch())
                        .orElse(""));
    }

    private String requestId() {
        requests += 1;
        return "watcher-" + requests;
    }

    /** Returns the number of seat lists checked so far. */
    long reads() {
        return reads;
    }

    /** Stops the watcher after its current step. */
    void stop() {
        stopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
    }
}
