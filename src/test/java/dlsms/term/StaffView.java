package dlsms.term;

import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** What the staff's pages show, and random picks from it. */
record StaffView(SimulatedTerm term) {

    LocalDate today() {
        return state().calendars().at(Scope.ALL).day(term.service.now());
    }

    SeatId anySeat(SeededRandom dice) {
        return new SeatId(dice.between(1, state().seats().size()));
    }

    UserId anyPerson(SeededRandom dice) {
        return dice.oneOf(term.layout.people).id();
    }

    List<Reservation> reservations() {
        return state().users().stream()
                .flatMap(user -> state().reservationsOf(user.id()).stream())
                .filter(each -> each.status().isOpen())
                .toList();
    }

    /** Prefers the reservations that need attention: those whose user is away. */
    Optional<Reservation> anyReservation(SeededRandom dice) {
        List<Reservation> all = reservations();
        return dice.anyOf(all.stream().filter(Reservation::isAway).toList()).or(() -> dice.anyOf(all));
    }

    Slot futureSlot(SeededRandom dice, int daysMax) {
        Instant start =
                term.service.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(dice.between(2, 24 * daysMax)));
        return new Slot(start, start.plus(Duration.ofMinutes(dice.oneOf(45, 60, 120, 300))));
    }

    private LibraryState state() {
        return term.service.state();
    }
}
