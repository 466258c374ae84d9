package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that a user waiting for a time span is offered only seats that are free for the whole span. */
class SpanOffersTest {

    private static final SeatId FIRST = new SeatId(1);
    private static final SeatId SECOND = new SeatId(2);

    private final Library library = Library.open();

    @BeforeEach
    void holdSeats() {
        library.does(new LibraryCommand.Register("S3", "Cem", "hash", Role.STUDENT));
        set(Map.of(BookingRule.HOLD_MINUTES, 10));
    }

    private void set(Map<BookingRule, Integer> rules) {
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(rules)));
    }

    private Outcome waits(int user, Optional<SeatId> seat, Slot span) {
        return library.does(
                student(user),
                new LibraryCommand.JoinWaitlist(
                        new UserId(user), seat, "Main", Optional.of(span.start()), Optional.of(span.end())));
    }

    /** Returns the user and slot of each current offer of the seat. */
    private List<String> held(SeatId seat) {
        return library.state.offersOf(seat).stream()
                .map(entry -> entry.user() + ": " + entry.offer().orElseThrow().slot())
                .toList();
    }

    @Test
    void freeSeatIsOfferedImmediately() {
        library.reserved(1, 1, hours(1, 3));
        waits(2, Optional.empty(), hours(2, 4));
        assertThat(held(FIRST)).isEmpty();
        assertThat(held(SECOND)).containsExactly("2: " + hours(2, 4));

        waits(3, Optional.empty(), hours(2, 4));
        assertThat(held(SECOND)).as("who comes later waits").hasSize(1);
    }

    @Test
    void partlyFreeSeatIsNotOffered() {
        Reservation first = library.reserved(1, 1, hours(1, 3));
        library.reserved(1, 1, hours(4, 5));
        Reservation last = library.reserved(1, 1, hours(5, 6));
        waits(2, Optional.of(FIRST), hours(2, 4));
        waits(3, Optional.of(FIRST), hours(3, 6));
        library.cancel(last);
        assertThat(held(FIRST)).isEmpty();

        library.cancel(first);
        assertThat(held(FIRST)).containsExactly("2: " + hours(2, 4));
    }

    @Test
    void leftoverTimeIsOfferedToTheNextUser() {
        Reservation long1 = library.reserved(1, 1, hours(1, 9));
        waits(2, Optional.of(FIRST), hours(2, 4));
        waits(3, Optional.of(FIRST), hours(3, 5));
        waits(1, Optional.of(FIRST), hours(5, 7));
        library.cancel(long1);
        assertThat(held(FIRST)).containsExactly("2: " + hours(2, 4), "1: " + hours(5, 7));

        library.later(Duration.ofMinutes(10));
        library.tick();
        assertThat(held(FIRST)).containsExactly("3: " + hours(3, 5));
    }

    @Test
    void userWhoJustCancelledIsOfferedTheSeatLast() {
        Reservation own = library.reserved(1, 1, hours(1, 3));
        waits(1, Optional.of(FIRST), hours(1, 3));
        waits(2, Optional.of(FIRST), hours(1, 3));
        library.cancel(own);
        assertThat(held(FIRST)).containsExactly("2: " + hours(1, 3));
    }

    @Test
    void userSkippedDuringASuspensionKeepsTheirPosition() {
        library.does(
                new LibraryCommand.ChangeSeat(SECOND, Library.maintenance(true), LibraryCommand.WhenReserved.REFUSE));
        set(Map.of(BookingRule.HOLD_MINUTES, 10, BookingRule.NO_SHOWS_MAX, 1, BookingRule.PAUSE_DAYS, 1));
        Reservation taken = library.reserved(1, 1, hours(50, 52));
        waits(2, Optional.of(FIRST), hours(50, 52));
        library.reserved(2, 1, hours(0, 1));
        library.later(Duration.ofMinutes(15));
        library.tick();
        library.cancel(taken);
        assertThat(held(FIRST)).as("user 2 did not come, and can't reserve").isEmpty();

        library.later(Duration.ofHours(25));
        waits(3, Optional.of(FIRST), hours(50, 52));
        assertThat(held(FIRST)).containsExactly("2: " + hours(50, 52));
    }

    @Test
    void remainingTimeIsOfferedWhenTheSeatBecomesFreeMidSlot() {
        library.does(new LibraryCommand.SitDown(new UserId(1), FIRST, hour(1)));
        waits(2, Optional.of(FIRST), hours(0, 3));
        library.later(Duration.ofMinutes(61));
        library.tick();
        assertThat(held(FIRST)).containsExactly("2: " + new Slot(library.now(), hour(3)));
    }

    @Test
    void withoutHoldsOnlyOneUserIsNotifiedOfAFreeSeat() {
        set(Map.of());
        Reservation taken = library.reserved(1, 1, hours(1, 3));
        WaitlistEntry anyTime = library.waits(2, 1);
        waits(3, Optional.of(FIRST), hours(1, 3));
        library.cancel(taken);
        assertThat(library.state.waitlistEntry(anyTime.id()).orElseThrow().notified())
                .isPresent();
        assertThat(library.state.waitlistOf(new UserId(3)))
                .singleElement()
                .satisfies(entry -> assertThat(entry.notified()).isEmpty());
    }

    @Test
    void anotherSeatIsOfferedWhenTheOfferedSeatCloses() {
        waits(2, Optional.empty(), hours(2, 4));
        assertThat(held(FIRST)).hasSize(1);
        library.does(new LibraryCommand.ChangeSeat(FIRST, maintenance(true), LibraryCommand.WhenReserved.REFUSE));
        assertThat(held(FIRST)).isEmpty();
        assertThat(held(SECOND)).containsExactly("2: " + hours(2, 4));
    }

    @Test
    void reopenedOrNewSeatIsOffered() {
        List.of(FIRST, SECOND)
                .forEach(seat -> library.does(
                        new LibraryCommand.ChangeSeat(seat, maintenance(true), LibraryCommand.WhenReserved.REFUSE)));
        waits(2, Optional.empty(), hours(50, 52));
        waits(3, Optional.empty(), hours(50, 52));
        library.does(new LibraryCommand.ChangeSeat(FIRST, maintenance(false), LibraryCommand.WhenReserved.REFUSE));
        assertThat(held(FIRST)).containsExactly("2: " + hours(50, 52));

        library.does(new LibraryCommand.AddSeat("Main", "Silent", false, false, false));
        assertThat(held(new SeatId(3))).containsExactly("3: " + hours(50, 52));
    }

    private static SeatChange maintenance(boolean closed) {
        return Library.maintenance(closed);
    }

    private void close(boolean closed) {
        var day = hour(0).atZone(ZoneOffset.UTC).toLocalDate();
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                closed ? new TreeMap<>(Map.of(day, new SpecialDay(List.of(), "Power cut"))) : new TreeMap<>(),
                closed ? new TreeSet<>() : new TreeSet<>(List.of(day)),
                true));
    }

    @Test
    void offerIsWithdrawnWhenTheDayClosesAndRenewedWhenItReopens() {
        waits(2, Optional.of(FIRST), hours(2, 4));
        close(true);
        assertThat(held(FIRST)).isEmpty();
        close(false);
        assertThat(held(FIRST)).containsExactly("2: " + hours(2, 4));
    }

    @Test
    void blockingAUserPassesTheirOfferToTheNextUser() {
        waits(2, Optional.of(FIRST), hours(2, 4));
        waits(3, Optional.of(FIRST), hours(2, 4));
        library.does(new LibraryCommand.ChangeUser(new UserId(2), blocked()));
        assertThat(held(FIRST)).containsExactly("3: " + hours(2, 4));
    }

    private static UserChange blocked() {
        return UserChange.NONE.withBlocked(Optional.of(true));
    }

    @Test
    void joiningTheWaitlistForAnUnreservableTimeIsRefused() {
        var day = hour(0).atZone(ZoneOffset.UTC).toLocalDate();
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(day, new SpecialDay(List.of(new OpenSpan(0, 60)), "Exams"))),
                new TreeSet<>(),
                false));
        set(Map.of(BookingRule.MINUTES_MAX, 120));

        assertThat(refusal(waits(2, Optional.empty(), hours(1, 4)))).isEqualTo(Refusal.LONGER_THAN_ALLOWED);
        assertThat(refusal(waits(2, Optional.empty(), hours(3, 4)))).isEqualTo(Refusal.CLOSED);
        assertThat(refusal(waits(2, Optional.empty(), hours(4, 4)))).isEqualTo(Refusal.END_NOT_AFTER_START);
        assertThat(refusal(library.does(
                        student(2),
                        new LibraryCommand.JoinWaitlist(
                                new UserId(2),
                                Optional.empty(),
                                "Nowhere",
                                Optional.of(hour(1)),
                                Optional.of(hour(2))))))
                .isEqualTo(Refusal.BRANCH_UNKNOWN);
    }

    private static Refusal refusal(Outcome outcome) {
        return ((Outcome.Rejected) outcome).refusal();
    }
}
