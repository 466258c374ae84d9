package dlsms.sim;

import static dlsms.sim.Invariant.CLOSED_MEANS_EMPTY;
import static dlsms.sim.Invariant.HELD_FOR_ONE;
import static dlsms.sim.Invariant.NOBODY_WAITS_IN_VAIN;
import static dlsms.sim.Invariant.QUOTA_KEPT;

import dlsms.core.model.Reservation;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the state against the booking rules that {@link ClientCommandGenerator} sets up. */
final class LibraryInvariants {

    /** The day on which the library is closed from 03:00 to 04:00. */
    static final LocalDate CLOSURE_DAY = LocalDate.parse("2026-02-01");

    /** The maximum number of open reservations per student. */
    static final int OPEN_RESERVATIONS_MAX = 12;

    private static final Instant CLOSURE_START = CLOSURE_DAY.atTime(3, 0).toInstant(ZoneOffset.UTC);
    private static final Instant CLOSURE_END = CLOSURE_START.plus(Duration.ofHours(1));

    private final InvariantChecker checker;

    LibraryInvariants(InvariantChecker watch) {
        this.checker = watch;
    }

    void check(LibraryState state, Instant now) {
        List<UserId> students = IntStream.rangeClosed(1, ClientCommandGenerator.USERS)
                .mapToObj(UserId::new)
                .toList();
        List<Reservation> open =
                students.stream().flatMap(user -> openReservations(state, user)).toList();
        for (UserId user : students) {
            long has = openReservations(state, user).count();
            checker.check(QUOTA_KEPT, has <= OPEN_RESERVATIONS_MAX, () -> user + " has " + has + " reservations");
        }
        Slot closed = new Slot(CLOSURE_START, CLOSURE_END);
        checker.check(
                CLOSED_MEANS_EMPTY,
                open.stream().noneMatch(each -> each.slot().overlaps(closed)),
                () -> "reserved while it is closed: " + open);
        boolean held = students.stream()
                .flatMap(user -> state.waitlistOf(user).stream())
                .flatMap(entry -> entry.offer().stream())
                .anyMatch(offer -> open.stream()
                        .anyMatch(each ->
                                each.seat().equals(offer.seat()) && each.slot().overlaps(offer.slot())));
        checker.check(HELD_FOR_ONE, !held, () -> "held for somebody, and reserved: " + open);
        students.stream()
                .filter(user ->
                        openReservations(state, user).count() + countOffers(state, user) < OPEN_RESERVATIONS_MAX)
                .flatMap(user -> state.waitlistOf(user).stream())
                .filter(entry -> entry.notified().isEmpty())
                .flatMap(entry -> entry.requestedPeriod().stream())
                .filter(span -> span.start().isAfter(now))
                .forEach(span -> checker.check(
                        NOBODY_WAITS_IN_VAIN,
                        state.seats().stream()
                                .filter(seat -> seat.branch().equals(ClientCommandGenerator.BRANCH))
                                .allMatch(seat ->
                                        state.schedule(seat.id()).orElseThrow().isTaken(span)),
                        () -> "somebody waits for " + span + ", when a seat is free"));
    }

    private static long countOffers(LibraryState state, UserId user) {
        return state.waitlistOf(user).stream()
                .filter(entry -> entry.offer().isPresent())
                .count();
    }

    private static Stream<Reservation> openReservations(LibraryState state, UserId user) {
        return state.reservationsOf(user).stream().filter(each -> each.status().isOpen());
    }
}
