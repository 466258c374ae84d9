package dlsms.core.rules.reservations;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.rules.Library;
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
        return library.does(actor, new LibraryCommand.ChangeEnd(made.id(), end));
    }

    @Test
    void extensionKeepsTheReservationId() {
        assertThat(end(student(1), hour(5))).isEqualTo(new Outcome.Changed(made.withEnd(hour(5))));
        assertThat(library.state.findOverlapping(made.seat(), hours(4, 6))).contains(made.withEnd(hour(5)));
        assertThat(library.state.findOverlapping(made.seat(), hours(5, 6))).isEmpty();
        assertThat(library.events).endsWith(LibraryEvent.Changed.updated(Cause.EXTENDED, made, made.withEnd(hour(5))));
    }

    @Test
    void extensionCannotOverlapTheNextReservation() {
        Reservation next = library.reserved(2, 1, hours(4, 6));
        assertThat(end(student(1), hour(5))).isEqualTo(Refusal.SEAT_TAKEN.rejected(next.slot()));
        assertThat(end(student(1), hour(4))).isEqualTo(new Outcome.Changed(made.withEnd(hour(4))));
    }

    @Test
    void onlyOwnerAndStaffCanExtend() {
        assertThat(end(student(2), hour(4))).isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(end(Library.STAFF, hour(4))).isEqualTo(new Outcome.Changed(made.withEnd(hour(4))));
    }

    @Test
    void extendedReservationCannotExceed24Hours() {
        assertThat(end(student(1), hour(26))).isEqualTo(Refusal.TOO_LONG.rejected(24));
        assertThat(end(student(1), hour(25))).isEqualTo(new Outcome.Changed(made.withEnd(hour(25))));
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
        assertThat(end(student(1), hour(2))).isEqualTo(new Outcome.Changed(made.withEnd(hour(2))));
        assertThat(library.notifiedEntries()).containsExactly(waiter.id());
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
