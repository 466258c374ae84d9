package dlsms.core.rules;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.SeatCommand;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChangeEndTest {

    private final Library library = Library.open();
    private Reservation made;

    @BeforeEach
    void reserve() {
        made = library.reserved(1, 1, hours(1, 3));
    }

    private Outcome end(Actor actor, Instant end) {
        return library.does(actor, new SeatCommand.ChangeEnd(made.id(), end));
    }

    @Test
    void extensionKeepsTheReservationId() {
        assertThat(end(student(1), hour(5))).isEqualTo(new Outcome.Changed(made.until(hour(5))));
        assertThat(library.state.overlapping(made.seat(), hours(4, 6))).contains(made.until(hour(5)));
        assertThat(library.state.overlapping(made.seat(), hours(5, 6))).isEmpty();
        assertThat(library.events).endsWith(SeatEvent.Changed.updated(Cause.EXTENDED, made, made.until(hour(5))));
    }

    @Test
    void extensionCannotOverlapTheNextReservation() {
        Reservation next = library.reserved(2, 1, hours(4, 6));
        assertThat(end(student(1), hour(5))).isEqualTo(Refusal.SEAT_TAKEN.rejected(next.slot()));
        assertThat(end(student(1), hour(4))).isEqualTo(new Outcome.Changed(made.until(hour(4))));
    }

    @Test
    void onlyOwnerAndStaffCanExtend() {
        assertThat(end(student(2), hour(4))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(end(Library.STAFF, hour(4))).isEqualTo(new Outcome.Changed(made.until(hour(4))));
    }

    @Test
    void extendedReservationCannotExceed24Hours() {
        assertThat(end(student(1), hour(26))).isEqualTo(Refusal.TOO_LONG.rejected(24));
        assertThat(end(student(1), hour(25))).isEqualTo(new Outcome.Changed(made.until(hour(25))));
    }

    @Test
    void extendedReservationCompletesAtItsNewEnd() {
        end(student(1), hour(5));
        library.waitUntil(hour(1));
        library.checkIn(made);
        library.waitUntil(hour(3));
        library.tick();
        assertThat(library.status(made)).contains(Reservation.Status.CHECKED_IN);
        library.waitUntil(hour(5));
        library.tick();
        assertThat(library.status(made)).contains(Reservation.Status.COMPLETED);
        assertThat(end(student(1), hour(6))).isEqualTo(Refusal.CANNOT_EXTEND.rejected(Reservation.Status.COMPLETED));
    }

    @Test
    void shorteningOffersTheFreedTimeToTheWaitlist() {
        WaitlistEntry waiter = library.waits(2, 1);
        assertThat(end(student(1), hour(2))).isEqualTo(new Outcome.Changed(made.until(hour(2))));
        assertThat(library.told()).containsExactly(waiter.id());
        assertThat(library.reserve(2, 1, hours(2, 3))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void settingTheSameEndChangesNothing() {
        int before = library.events.size();
        assertThat(end(student(1), hour(3))).isEqualTo(new Outcome.Changed(made));
        assertThat(library.events).hasSize(before);
    }

    @Test
    void newEndMustBeAfterTheStartAndInTheFuture() {
        assertThat(end(student(1), hour(1))).isEqualTo(Refusal.END_NOT_AFTER_START.rejected());
        library.waitUntil(hour(1));
        library.checkIn(made);
        library.waitUntil(hour(2));
        assertThat(end(student(1), hour(2))).isEqualTo(Refusal.ALREADY_OVER.rejected());
    }
}
