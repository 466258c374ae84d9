package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReserveSeveralTest {

    private final Library library = Library.open();

    private static LibraryCommand.SeatTime at(int seat, Slot slot) {
        return new LibraryCommand.SeatTime(new SeatId(seat), slot);
    }

    private Outcome reserve(LibraryCommand.SeatTime... wanted) {
        return library.does(student(1), new LibraryCommand.ReserveSeveral(new UserId(1), List.of(wanted)));
    }

    @Test
    void severalSeatsAndTimesCanBeReservedAtOnce() {
        library.allowManySeats();
        var made = (Outcome.ReservedSeveral) reserve(at(1, hours(1, 2)), at(2, hours(1, 2)), at(1, hours(25, 26)));
        assertThat(made.reservations()).extracting(each -> each.id().value()).containsExactly(1, 2, 3);
        assertThat(library.state.reservationsOf(new UserId(1))).isEqualTo(made.reservations());
    }

    @Test
    void nothingIsReservedIfOneSeatIsTaken() {
        library.reserved(2, 2, hours(1, 2));
        assertThat(reserve(at(1, hours(1, 2)), at(2, hours(1, 2))))
                .isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(1, 2)).withItem(2));
        assertThat(library.state.reservationsOf(new UserId(1))).isEmpty();
    }

    @Test
    void overlappingRequestsForOneSeatAreRefused() {
        assertThat(reserve(at(1, hours(1, 3)), at(1, hours(2, 4))))
                .isEqualTo(Refusal.SEAT_TAKEN.rejected(hours(1, 3)).withItem(2));
    }

    @Test
    void limitsCountAllReservationsInTheRequest() {
        library.does(new LibraryCommand.SetBookingRules(
                Scope.ALL, new TreeMap<>(Map.of(BookingRule.OPEN_RESERVATIONS_MAX, 2))));
        assertThat(reserve(at(1, hours(1, 2)), at(1, hours(2, 3)), at(1, hours(3, 4))))
                .isEqualTo(Refusal.TOO_MANY_OPEN
                        .rejected(2)
                        .retryableFrom(Library.hour(2))
                        .withItem(3));
    }

    @Test
    void moreThan100ReservationsAtOnceAreRefused() {
        var tooMany = Collections.nCopies(101, at(1, hours(1, 2)));
        assertThat(library.does(new LibraryCommand.ReserveSeveral(new UserId(1), tooMany)))
                .isEqualTo(Refusal.limitReached("reservationsAtOnceMax", 100));
    }
}
