package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PeriodUsage;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a limit counts only reservations in its own branch or area, regardless of the order of reserving. */
class PerPlaceLimitsTest {

    private static final UserId ANN = new UserId(1);
    private static final int DESK = 1;
    private static final int ROOM = 3;
    private static final int ELSEWHERE = 4;

    private final Library library = Library.open();

    @BeforeEach
    void addRooms() {
        library.does(new LibraryCommand.AddSeat("Main", "Rooms", false, false, false));
        library.does(new LibraryCommand.AddSeat("Science", "Silent", false, false, false));
    }

    private void rule(String branch, String area, BookingRule rule, int value) {
        library.does(new LibraryCommand.SetBookingRules(new Scope(branch, area), new TreeMap<>(Map.of(rule, value))));
    }

    private Outcome reserve(int seat, Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(ANN, new SeatId(seat), slot));
    }

    private void assertReserves(int seat, Slot slot) {
        assertThat(reserve(seat, slot)).isInstanceOf(Outcome.Reserved.class);
    }

    private void refused(Refusal why, int seat, Slot slot) {
        assertThat(reserve(seat, slot))
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class, no -> assertThat(no.refusal()).isEqualTo(why));
    }

    private void cancelAll() {
        library.state.reservationsOf(ANN).forEach(library::cancel);
    }

    private void use(int seat, Slot slot) {
        Reservation made = ((Outcome.Reserved) reserve(seat, slot)).reservation();
        library.waitUntil(slot.start());
        library.checkIn(made);
        library.waitUntil(slot.end());
        library.tick();
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "DAY_MINUTES_MAX",
                "DAY_RESERVATIONS_MAX",
                "WEEK_MINUTES_MAX",
                "WEEK_RESERVATIONS_MAX",
                "OPEN_RESERVATIONS_MAX"
            })
    void roomAreaLimitCountsOnlyRooms(BookingRule limit) {
        boolean isNumber = limit.name().contains("RESERVATIONS");
        rule("Main", "Rooms", limit, isNumber ? 1 : 120);
        assertReserves(DESK, hours(1, 4));
        assertReserves(ROOM, hours(6, 8));
        assertThat(reserve(ROOM, hours(9, 10))).isInstanceOf(Outcome.Rejected.class);
        cancelAll();
        assertReserves(ROOM, hours(6, 8));
        assertReserves(DESK, hours(1, 4));
    }

    @Test
    void branchLimitCountsOnlyAreasInThatBranch() {
        rule("Main", "", BookingRule.DAY_RESERVATIONS_MAX, 2);
        assertReserves(ELSEWHERE, hours(1, 2));
        assertReserves(DESK, hours(2, 3));
        assertReserves(ROOM, hours(3, 4));
        refused(Refusal.DAY_HAS_ENOUGH, DESK, hours(4, 5));
        assertReserves(ELSEWHERE, hours(5, 6));
    }

    @Test
    void libraryWideLimitExcludesAreasWithTheirOwnLimit() {
        rule("", "", BookingRule.DAY_MINUTES_MAX, 240);
        rule("Main", "Rooms", BookingRule.DAY_MINUTES_MAX, 120);
        for (List<Integer> order : List.of(List.of(DESK, ROOM), List.of(ROOM, DESK))) {
            order.forEach(seat -> assertReserves(seat, seat == ROOM ? hours(4, 6) : hours(1, 4)));
            refused(Refusal.DAY_TOO_LONG, ELSEWHERE, hours(6, 8));
            refused(Refusal.DAY_TOO_LONG, ROOM, hours(6, 8));
            cancelAll();
        }
    }

    @Test
    void simultaneousSeatLimitAppliesRegardlessOfReservationOrder() {
        rule("Main", "Rooms", BookingRule.SEATS_AT_A_TIME_MAX, 1);
        assertReserves(DESK, hours(1, 3));
        assertThat(reserve(ROOM, hours(2, 4))).isEqualTo(Refusal.HAS_SEAT_THEN.rejected(hours(1, 3), 1));
        cancelAll();
        assertReserves(ROOM, hours(2, 4));
        assertThat(reserve(DESK, hours(1, 3))).isEqualTo(Refusal.HAS_SEAT_THEN.rejected(hours(2, 4), 1));
        assertReserves(DESK, hours(4, 5));
    }

    @Test
    void consecutiveReservationsDoNotCountAsSimultaneous() {
        rule("", "", BookingRule.SEATS_AT_A_TIME_MAX, 2);
        assertReserves(1, hours(1, 2));
        assertReserves(2, hours(2, 3));
        assertReserves(ROOM, hours(1, 3));
        refused(Refusal.HAS_SEAT_THEN, ELSEWHERE, hours(1, 3));
    }

    @Test
    void weeklyUsageCountsInTheAreaWhereItOccurred() {
        rule("Main", "", BookingRule.WEEK_RESERVATIONS_MAX, 2);
        rule("Main", "Rooms", BookingRule.WEEK_RESERVATIONS_MAX, 1);
        use(DESK, hours(0, 1));
        use(ROOM, hours(24, 25));
        library.waitUntil(hours(72, 73).start()); // both reservations have left memory by now
        library.tick();
        refused(Refusal.WEEK_HAS_ENOUGH, ROOM, hours(73, 74));
        assertReserves(DESK, hours(73, 74));
        refused(Refusal.WEEK_HAS_ENOUGH, DESK, hours(75, 76));
    }

    /** Stored usage without an area counts towards every limit until the week is over. */
    @Test
    void usageWithoutAnAreaStillCounts() {
        rule("Main", "Rooms", BookingRule.WEEK_MINUTES_MAX, 180);
        User ann = library.state.user(ANN).orElseThrow();
        var usage = PeriodUsage.unattributed(LocalDate.parse("2026-03-02"), new PeriodUsage.Amount(120, 1));
        library.state.apply(LibraryEvent.Changed.updated(
                Cause.USE_COUNTED,
                ann,
                ann.with(ann.details().with(ann.details().history().with(usage)))));

        refused(Refusal.WEEK_TOO_LONG, ROOM, hours(72, 74));
        assertReserves(ROOM, hours(72, 73));
        refused(Refusal.WEEK_TOO_LONG, ROOM, hours(73, 74));
    }

    @Test
    void roomStillCountsTowardsTheLimitAfterMovingToADesk() {
        rule("Main", "Rooms", BookingRule.DAY_RESERVATIONS_MAX, 1);
        assertReserves(ROOM, hours(0, 3));
        Reservation room = library.state.reservationsOf(ANN).getFirst();
        library.checkIn(room);
        library.waitUntil(hours(1, 2).start());
        assertThat(library.does(student(1), new LibraryCommand.Move(room.id(), new SeatId(DESK))))
                .isInstanceOf(Outcome.Changed.class);
        refused(Refusal.DAY_HAS_ENOUGH, ROOM, hours(4, 5));
    }
}
