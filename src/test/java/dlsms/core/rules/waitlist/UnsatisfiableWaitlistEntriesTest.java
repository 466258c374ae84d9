package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.minutes;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.SpecialDay;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the notices to waiting users when staff close the seat or day they wait for, and waiting for an area. */
class UnsatisfiableWaitlistEntriesTest {

    private static final SeatId FIRST = new SeatId(1);
    private static final SeatId SECOND = new SeatId(2);

    private final Library library = Library.open();

    private Outcome waits(int user, Optional<SeatId> seat, Optional<Slot> span, String area) {
        Optional<Instant> start = span.map(Slot::start);
        return library.does(
                new LibraryCommand.JoinWaitlist(new UserId(user), seat, "Main", start, span.map(Slot::end), area));
    }

    /** Returns one value per {@code WAIT_HOPELESS} event: true if the entry stays on the waitlist, false if removed. */
    private List<Boolean> keepTheirPlace() {
        return library.events.stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == Cause.WAIT_HOPELESS)
                .map(changed -> changed.after().isPresent())
                .toList();
    }

    private void close(boolean isClosed) {
        var day = hour(0).atZone(ZoneOffset.UTC).toLocalDate();
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                isClosed ? new TreeMap<>(Map.of(day, new SpecialDay(List.of(), "No heating"))) : new TreeMap<>(),
                isClosed ? new TreeSet<>() : new TreeSet<>(List.of(day)),
                true));
    }

    @Test
    void userWaitingForAClosedDayIsNotifiedOnceAndStaysOnTheWaitlist() {
        library.reserved(1, 1, hours(1, 3));
        library.reserved(1, 2, hours(1, 3));
        waits(2, Optional.empty(), Optional.of(hours(2, 4)), "");
        waits(2, Optional.empty(), Optional.of(hours(50, 52)), "");
        close(true);
        assertThat(keepTheirPlace()).containsExactly(true);
        close(true);
        assertThat(keepTheirPlace()).hasSize(1);

        close(false);
        assertThat(library.notifiedEntries()).contains(new WaitlistId(1));
    }

    /** The maintenance could end before the requested day, so it is the closure that makes waiting pointless. */
    @Test
    void userWaitingForASeatInMaintenanceIsNotifiedOfAClosedDay() {
        library.does(new LibraryCommand.AddSeat("Main", "Silent", false, false, true));
        waits(2, Optional.of(new SeatId(3)), Optional.of(hours(2, 4)), "");
        close(true);
        assertThat(keepTheirPlace()).containsExactly(true);
    }

    @Test
    void retiringASeatRemovesItsWaitlistEntries() {
        library.reserved(1, 1, hours(0, 3));
        waits(2, Optional.of(FIRST), Optional.empty(), "");
        waits(2, Optional.empty(), Optional.empty(), "");
        retire(FIRST);
        assertThat(keepTheirPlace()).containsExactly(false);
        assertThat(library.waitlist()).hasSize(1);

        retire(SECOND);
        assertThat(library.waitlist()).isEmpty();
    }

    @Test
    void userWaitingForABranchIsNotifiedOnlyWhenItsLastSeatCloses() {
        library.does(new LibraryCommand.AddSeat("Main", "Group", false, false, false));
        for (int seat = 1; seat <= 3; seat++) {
            library.reserved(1, seat, hours(1, 3));
        }
        waits(2, Optional.empty(), Optional.of(minutes(170, 240)), "");
        paint(FIRST);
        paint(new SeatId(3));
        assertThat(keepTheirPlace())
                .as("the second seat of the first area is left")
                .isEmpty();

        paint(SECOND);
        assertThat(keepTheirPlace()).containsExactly(true);
    }

    private void paint(SeatId seat) {
        var closed = SeatChanges.closed(hours(3, 8), "Paint");
        library.does(new LibraryCommand.ChangeSeat(seat, closed, LibraryCommand.WhenReserved.REFUSE));
    }

    private void retire(SeatId seat) {
        var retired = SeatChange.builder().retired(true).build();
        library.does(new LibraryCommand.ChangeSeat(seat, retired, LibraryCommand.WhenReserved.CANCEL));
    }

    @Test
    void waitingUserIsNotifiedWhenNewRulesForbidTheRequestedTime() {
        library.reserved(1, 1, hours(1, 3));
        waits(2, Optional.of(FIRST), Optional.of(hours(2, 6)), "");
        library.does(
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 120))));
        assertThat(keepTheirPlace()).containsExactly(true);
    }

    @Test
    void userWaitingForAnAreaIsNotOfferedSeatsElsewhere() {
        library.does(new LibraryCommand.AddSeat("Main", "Group", false, false, false));
        library.reserved(1, 1, hours(1, 3));
        Reservation second = library.reserved(1, 2, hours(1, 3));
        waits(2, Optional.empty(), Optional.of(hours(1, 3)), "silent");
        assertThat(library.notifiedEntries())
                .as("there is a free seat in the other area")
                .isEmpty();

        library.cancel(second);
        assertThat(library.notifiedEntries()).hasSize(1);
        assertThat(waits(2, Optional.empty(), Optional.empty(), "Cellar")).isEqualTo(Refusal.AREA_UNKNOWN.rejected());
    }
}
