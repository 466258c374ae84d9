package dlsms.core.model.state;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Cluster;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.Library;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StateHashTest {

    private static final Optional<SeatId> ANY = Optional.empty();

    /** The expected hash is pinned: every process, machine and Java version must compute the same value. */
    @Test
    void hashIsTheSameInEveryProcess() {
        var library = Library.openAt(Level.SIX);
        library.does(new LibraryCommand.InitializeCluster(new Cluster("fixed", new byte[] {1, 2, 3})));
        library.checkIn(library.reserved(1, 1, hours(0, 3)));
        library.waits(2, 1, hour(2));

        assertThat(Long.toHexString(library.state.hash())).isEqualTo("57a87ac1fcea2404");
    }

    @Test
    void eachSeatFieldChangesTheHash() {
        assertAllDiffer(List.of(
                state -> {},
                seat(1, "Main", "Silent", false, false, false),
                seat(2, "Main", "Silent", false, false, false),
                seat(1, "MainS", "ilent", false, false, false),
                seat(1, "Main", "Silent", true, false, false),
                seat(1, "Main", "Silent", false, true, false),
                seat(1, "Main", "Silent", false, false, true)));
    }

    @Test
    void eachUserFieldChangesTheHash() {
        assertAllDiffer(List.of(
                user(new User(new UserId(1), "S1", "Ann", "hash", Role.STUDENT, hour(1), AccountDetails.NEW)),
                user(new User(new UserId(2), "S1", "Ann", "hash", Role.STUDENT, hour(1), AccountDetails.NEW)),
                user(new User(new UserId(1), "S2", "Ann", "hash", Role.STUDENT, hour(1), AccountDetails.NEW)),
                user(new User(new UserId(1), "S1", "Ben", "hash", Role.STUDENT, hour(1), AccountDetails.NEW)),
                user(new User(new UserId(1), "S1", "Ann", "other", Role.STUDENT, hour(1), AccountDetails.NEW)),
                user(new User(new UserId(1), "S1", "Ann", "hash", Role.STAFF, hour(1), AccountDetails.NEW)),
                user(new User(new UserId(1), "S1", "Ann", "hash", Role.STUDENT, hour(2), AccountDetails.NEW))));
    }

    @Test
    void eachReservationFieldChangesTheHash() {
        var user = new UserId(1);
        var seat = new SeatId(1);
        var id = new ReservationId(1);
        var slot = hours(1, 3);
        var never = Optional.<Instant>empty();
        var one = new Reservation(
                id, user, seat, slot, Status.CONFIRMED, hour(0), never, never, ReservationDetails.DEFAULT);
        assertAllDiffer(List.of(
                reservation(one),
                reservation(one.withId(new ReservationId(2))),
                reservation(new Reservation(
                        id,
                        new UserId(2),
                        seat,
                        slot,
                        one.status(),
                        hour(0),
                        never,
                        never,
                        ReservationDetails.DEFAULT)),
                reservation(new Reservation(
                        id,
                        user,
                        new SeatId(2),
                        slot,
                        one.status(),
                        hour(0),
                        never,
                        never,
                        ReservationDetails.DEFAULT)),
                reservation(new Reservation(
                        id, user, seat, hours(2, 3), one.status(), hour(0), never, never, ReservationDetails.DEFAULT)),
                reservation(one.withEnd(hour(4))),
                reservation(one.with(ReservationDetails.movedFrom(one))),
                reservation(one.with(Status.COMPLETED)),
                reservation(new Reservation(
                        id, user, seat, slot, one.status(), hour(1), never, never, ReservationDetails.DEFAULT)),
                reservation(new Reservation(
                        id,
                        user,
                        seat,
                        slot,
                        one.status(),
                        hour(0),
                        Optional.of(hour(1)),
                        never,
                        ReservationDetails.DEFAULT)),
                reservation(one.withCheckInDeadline(Optional.of(hour(2))))));
    }

    @Test
    void eachWaitlistFieldChangesTheHash() {
        var first = new WaitlistId(1);
        var user = new UserId(1);
        var never = Optional.<Instant>empty();
        var then = Optional.of(hour(1));
        assertAllDiffer(List.of(
                waiting(new WaitlistEntry(
                        first, user, ANY, "Main", never, never, hour(0), never, Optional.empty(), "")),
                waiting(new WaitlistEntry(
                        new WaitlistId(2), user, ANY, "Main", never, never, hour(0), never, Optional.empty(), "")),
                waiting(new WaitlistEntry(
                        first, new UserId(2), ANY, "Main", never, never, hour(0), never, Optional.empty(), "")),
                waiting(new WaitlistEntry(
                        first,
                        user,
                        Optional.of(new SeatId(1)),
                        "Main",
                        never,
                        never,
                        hour(0),
                        never,
                        Optional.empty(),
                        "")),
                waiting(new WaitlistEntry(
                        first, user, ANY, "Other", never, never, hour(0), never, Optional.empty(), "")),
                waiting(new WaitlistEntry(first, user, ANY, "Main", then, never, hour(0), never, Optional.empty(), "")),
                waiting(new WaitlistEntry(
                        first, user, ANY, "Main", never, never, hour(1), never, Optional.empty(), "")),
                waiting(new WaitlistEntry(
                        first, user, ANY, "Main", never, never, hour(0), then, Optional.empty(), ""))));
    }

    @Test
    void clusterAndLastIdsChangeTheHash() {
        assertAllDiffer(List.of(
                state -> {},
                state -> state.restore(new Cluster("one", new byte[] {1})),
                state -> state.restore(new Cluster("two", new byte[] {1})),
                state -> state.restore(new Cluster("one", new byte[] {2})),
                state -> state.restore(new LastIds(1, 0, 0, 0)),
                state -> state.restore(new LastIds(0, 1, 0, 0)),
                state -> state.restore(new LastIds(0, 0, 1, 0)),
                state -> state.restore(new LastIds(0, 0, 0, 1))));
    }

    private static void assertAllDiffer(List<Consumer<LibraryState>> restored) {
        assertThat(restored.stream().map(StateHashTest::hashAfter)).doesNotHaveDuplicates();
        restored.forEach(each -> assertThat(hashAfter(each)).isEqualTo(hashAfter(each)));
    }

    private static long hashAfter(Consumer<LibraryState> restored) {
        var state = new LibraryState(Policy.DEFAULT);
        restored.accept(state);
        return state.hash();
    }

    private static Consumer<LibraryState> seat(int id, String branch, String area, boolean... offers) {
        return withLastIds(state -> state.restore(
                new Seat(new SeatId(id), branch, area, offers[0], offers[1], offers[2], "", SeatDetails.DEFAULT)));
    }

    private static Consumer<LibraryState> user(User user) {
        return withLastIds(state -> state.restore(user));
    }

    private static Consumer<LibraryState> reservation(Reservation reservation) {
        return withLastIds(state -> state.restore(reservation));
    }

    private static Consumer<LibraryState> waiting(WaitlistEntry entry) {
        return withLastIds(state -> state.restore(entry));
    }

    /** Fixes the last assigned ids, so that only the record's own id can change the hash. */
    private static Consumer<LibraryState> withLastIds(Consumer<LibraryState> restored) {
        return state -> {
            state.restore(new LastIds(9, 9, 9, 9));
            restored.accept(state);
        };
    }
}
