package dlsms.core.rules.administration;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Policy;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.AllocatedBytes;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * A node answers no requests while it closes a day, so the work must grow with the sum of seats and waiting users, not
 * with their product. The test measures allocated bytes, which don't depend on the speed of the machine.
 */
class LargeClosureTest {

    private static final int SEATS = 5_000;
    private static final int AREAS = 20;

    @Test
    void longWaitlistAddsLittleToTheCostOfClosingADay() {
        long withOne = bytesToClose(libraryWith(1), Scope.ALL);
        Library library = libraryWith(500);
        long withHundreds = bytesToClose(library, Scope.ALL);

        assertThat(library.notifiedEntries()).isEmpty();
        assertThat(library.events).filteredOn(LargeClosureTest::isHopeless).hasSize(500);
        assertThat(withHundreds).isLessThan(3 * withOne);
    }

    @Test
    void costOfOffersToDisplacedWinnersGrowsWithTheirNumber() {
        bytesToCloseDrawnArea(1); // loads the classes
        long forFew = bytesToCloseDrawnArea(100);

        assertThat(bytesToCloseDrawnArea(400)).isLessThan(6 * forFew);
    }

    @Test
    void costOfMovingReservationsGrowsWithTheirNumber() {
        bytesToMove(1); // loads the classes
        long forFew = bytesToMove(1_000);

        assertThat(bytesToMove(4_000)).isLessThan(6 * forFew);
    }

    /** Closes an area whose seats are reserved for hundreds of different periods. Another area has as many seats. */
    private static long bytesToMove(int count) {
        var library = new Library(Policy.DEFAULT);
        for (int id = 1; id <= 2 * count; id++) {
            String area = id <= count ? "Closed" : "Open";
            library.state.restore(new Seat(new SeatId(id), "Main", area, true, false, false, "", SeatDetails.DEFAULT));
        }
        for (int id = 1; id <= count; id++) {
            library.state.restore(student(id));
            library.reserved(id, id, Library.minutes(24 * 60 + id % 97, 27 * 60 + id % 7));
        }

        long bytes = bytesToClose(library, new Scope("Main", "Closed"));

        assertThat(library.reservations())
                .filteredOn(each -> each.status().isOpen())
                .hasSize(count)
                .allMatch(each -> each.seat().value() > count);
        return bytes;
    }

    /** Closes an area in which every seat was won in the draw. Another area has a free seat for each winner. */
    private static long bytesToCloseDrawnArea(int winners) {
        var campus = new Campus();
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        for (int i = 0; i < winners; i++) {
            campus.addSeat("Large", "Closed");
            campus.addSeat("Large", "Open");
        }
        var area = new Scope("Large", "Closed");
        for (int id = 10; id < 10 + winners; id++) {
            campus.library.state.restore(student(id));
            new Student(campus.library, new UserId(id))
                    .entersDraw(
                            Library.hours(25, 29),
                            new SeatPreference(Optional.empty(), area, List.of(), Optional.empty()));
        }
        campus.draws();

        long bytes = bytesToDecide(campus.library, closure(area).withCancelAll(true));

        assertThat(campus.library.notifiedEntries()).hasSize(winners);
        return bytes;
    }

    private static User student(int id) {
        return new User(new UserId(id), "S" + id, "Student", "hash", Role.STUDENT, Library.MORNING, AccountDetails.NEW);
    }

    private static boolean isHopeless(LibraryEvent event) {
        return event.recordChange()
                .filter(changed -> changed.cause() == Cause.WAIT_HOPELESS)
                .isPresent();
    }

    /** Returns a library in which all seats are reserved tomorrow and the given number of users are waiting. */
    private static Library libraryWith(int waiting) {
        var library = new Library(Policy.DEFAULT);
        for (int id = 1; id <= SEATS + waiting; id++) {
            library.state.restore(student(id));
        }
        for (int id = 1; id <= SEATS; id++) {
            library.state.restore(new Seat(
                    new SeatId(id), "Main", "Area " + id % AREAS, true, false, false, "", SeatDetails.DEFAULT));
            library.reserved(id, id, Library.hours(24, 38));
        }
        for (int id = 1; id <= waiting; id++) {
            library.state.restore(waiting(id, Library.minutes(24 * 60 + id, 25 * 60 + id)));
        }
        return library;
    }

    /** Returns a waitlist entry for any seat in the branch Main during the given span. */
    private static WaitlistEntry waiting(int id, Slot span) {
        return new WaitlistEntry(
                new WaitlistId(id),
                new UserId(SEATS + id),
                Optional.empty(),
                "Main",
                Optional.of(span.start()),
                Optional.of(span.end()),
                Library.MORNING,
                Optional.empty(),
                Optional.empty(),
                "");
    }

    private static long bytesToClose(Library library, Scope place) {
        return bytesToDecide(library, closure(place));
    }

    private static LibraryCommand.SetOpeningHours closure(Scope place) {
        var tomorrow = Library.hour(24).atZone(ZoneOffset.UTC).toLocalDate();
        var closed = new SpecialDay(List.of(), "No heating");
        return new LibraryCommand.SetOpeningHours(
                place, Optional.empty(), new TreeMap<>(Map.of(tomorrow, closed)), new TreeSet<>(), true);
    }

    private static long bytesToDecide(Library library, LibraryCommand command) {
        return AllocatedBytes.of(() -> library.does(command));
    }
}
