package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Library.hour;
import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.minutes;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.WaitlistMark;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WaitlistTest {

    private final Library library = Library.open();

    @Test
    void seatEntryInheritsTheSeatsBranch() {
        var expected = new WaitlistEntry(
                new WaitlistId(1),
                new UserId(1),
                Optional.of(new SeatId(2)),
                "Main",
                Optional.of(hour(5)),
                Optional.empty(),
                library.now(),
                Optional.empty(),
                Optional.empty(),
                "");

        Outcome outcome = library.does(new LibraryCommand.JoinWaitlist(
                new UserId(1), Optional.of(new SeatId(2)), "Elsewhere", Optional.of(hour(5))));

        assertThat(outcome).isEqualTo(new Outcome.WaitlistJoined(expected));
        assertThat(library.state.waitlistOf(new UserId(1))).containsExactly(expected);
    }

    @Test
    void joiningTwiceForTheSameSeatCreatesOneEntry() {
        WaitlistEntry entry = library.waits(1, 1);
        assertThat(library.waits(1, 1)).isEqualTo(entry);
        assertThat(library.waits(1, 2)).isNotEqualTo(entry);
        assertThat(library.state.waitlistOf(new UserId(1))).hasSize(2);
    }

    @Test
    void userWhoCancelledIsNotNotifiedOfTheSameSeat() {
        Reservation given = library.reserved(1, 1, hours(1, 2));
        library.waits(1, 1);
        WaitlistEntry other = library.waits(2, 1);
        library.cancel(given);
        assertThat(library.notifiedEntries()).containsExactly(other.id());
    }

    @Test
    void expiredOfferPassesToTheNextUserIfTheSeatIsStillFree() {
        library.does(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
        library.does(new LibraryCommand.Register("S3", "Cem", "hash", Role.STUDENT));
        library.does(
                new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>(Map.of(BookingRule.OFFER_MINUTES, 10))));
        Reservation given = library.reserved(1, 1, hours(5, 6));
        WaitlistEntry first = library.waits(2, 1);
        WaitlistEntry second = library.waits(3, 1);
        WaitlistEntry third = library.waits(1, 1);
        library.cancel(given);
        assertThat(library.notifiedEntries()).containsExactly(first.id());

        library.later(Duration.ofMinutes(9));
        library.tick();
        assertThat(library.notifiedEntries()).containsExactly(first.id());
        library.later(Duration.ofMinutes(1));
        assertThat(library.state.nextDeadline()).contains(library.now());
        library.tick();
        assertThat(library.notifiedEntries()).containsExactly(first.id(), second.id());

        library.reserved(3, 1, hours(5, 6));
        library.later(Duration.ofMinutes(10));
        library.tick();
        assertThat(library.notifiedEntries()).as("it is taken").doesNotContain(third.id());
    }

    @Test
    void joiningRequiresASeatOrABranch() {
        var neither = new LibraryCommand.JoinWaitlist(new UserId(1), Optional.empty(), " ", Optional.empty());

        assertThat(library.does(neither)).isEqualTo(Refusal.SEAT_OR_BRANCH_NEEDED.rejected());
        assertThat(library.waits(1, "Main").branch()).isEqualTo("Main");
    }

    @Test
    void joiningRequiresAKnownUserAndSeat() {
        assertThat(library.does(new LibraryCommand.JoinWaitlist(
                        new UserId(9), Optional.of(new SeatId(9)), "", Optional.empty())))
                .isEqualTo(Refusal.USER_UNKNOWN.rejected());
        assertThat(library.does(new LibraryCommand.JoinWaitlist(
                        new UserId(1), Optional.of(new SeatId(-9)), "Main", Optional.empty())))
                .isEqualTo(Refusal.SEAT_UNKNOWN.rejected());
    }

    @Test
    void leavingRemovesTheEntry() {
        WaitlistEntry entry = library.waits(1, 1);

        assertThat(library.does(student(2), new LibraryCommand.LeaveWaitlist(entry.id())))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(student(1), new LibraryCommand.LeaveWaitlist(entry.id())))
                .isEqualTo(new Outcome.WaitlistLeft(entry));
        assertThat(library.does(student(1), new LibraryCommand.LeaveWaitlist(entry.id())))
                .isEqualTo(Refusal.WAITLIST_ENTRY_UNKNOWN.rejected());
        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), ""))).isEqualTo(new Outcome.NobodyWaits());
    }

    @Test
    void studentCannotJoinForAnotherUser() {
        var command = new LibraryCommand.JoinWaitlist(new UserId(1), Optional.empty(), "Main", Optional.empty());

        assertThat(library.does(student(2), command)).isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    @Test
    void notificationByStaffPrefersSeatEntriesToBranchEntries() {
        WaitlistEntry ofBranch = library.waits(1, "Main");
        WaitlistEntry younger = library.waits(2, 1);
        WaitlistEntry ofOtherSeat = library.waits(2, 2);

        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), "Come")))
                .isEqualTo(new Outcome.Notified(younger.withNotifiedAt(library.now()), "S2", "Come"));
        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), "")))
                .isEqualTo(new Outcome.Notified(
                        ofBranch.withNotifiedAt(library.now()), "S1", "A seat has become available"));
        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), ""))).isEqualTo(new Outcome.NobodyWaits());
        assertThat(library.state.waitlistEntry(ofOtherSeat.id())).contains(ofOtherSeat);
    }

    @Test
    void notificationByStaffIgnoresRequestedTimes() {
        WaitlistEntry entry = library.waits(1, 1, hour(-5));

        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), "Come")))
                .isEqualTo(new Outcome.Notified(entry.withNotifiedAt(library.now()), "S1", "Come"));
    }

    @Test
    void notificationByStaffSkipsEntriesWithAPeriod() {
        Reservation taken = library.reserved(2, 1, hours(5, 6));
        WaitlistEntry withPeriod = waitForFirstSeat(library, taken.slot());
        WaitlistEntry younger = library.waits(2, "Main");

        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), "Come")))
                .isEqualTo(new Outcome.Notified(younger.withNotifiedAt(library.now()), "S2", "Come"));
        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), ""))).isEqualTo(new Outcome.NobodyWaits());

        library.cancel(taken);
        assertThat(library.state.waitlistEntry(withPeriod.id()).flatMap(WaitlistEntry::offer))
                .isPresent();
    }

    @Test
    void notificationByStaffSkipsEntriesForALaterDay() {
        var join = new LibraryCommand.JoinWaitlist(
                new UserId(1), Optional.of(new SeatId(1)), "", Optional.of(Library.hour(24)));
        WaitlistEntry entry = ((Outcome.WaitlistJoined) library.does(join.keepingPosition())).entry();

        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), ""))).isEqualTo(new Outcome.NobodyWaits());

        library.waitUntil(Library.hour(23));
        assertThat(library.does(new LibraryCommand.Notify(new SeatId(1), "Come")))
                .isEqualTo(new Outcome.Notified(entry.withNotifiedAt(library.now()), "S1", "Come"));
    }

    @Test
    void notificationByStaffUsesUpAnEntryWithAPeriodAtThePreviousLevel() {
        Library old = Library.openAt(Level.SIX);
        WaitlistEntry entry =
                waitForFirstSeat(old, old.reserved(2, 1, hours(5, 6)).slot());

        assertThat(old.does(new LibraryCommand.Notify(new SeatId(1), "Come")))
                .isEqualTo(new Outcome.Notified(entry.withNotifiedAt(old.now()), "S1", "Come"));
    }

    private static WaitlistEntry waitForFirstSeat(Library library, Slot period) {
        var join = new LibraryCommand.JoinWaitlist(
                new UserId(1), Optional.of(new SeatId(1)), "", Optional.of(period.start()), Optional.of(period.end()));
        return ((Outcome.WaitlistJoined) library.does(join)).entry();
    }

    @Test
    void onlyStaffCanNotifyAndOnlyForExistingSeats() {
        assertThat(library.does(student(1), new LibraryCommand.Notify(new SeatId(1), "")))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(new LibraryCommand.Notify(new SeatId(9), "")))
                .isEqualTo(Refusal.SEAT_UNKNOWN.rejected());
    }

    @Test
    void cancellationNotifiesTheLongestWaitingUserImmediately() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        WaitlistEntry older = library.waits(2, 1);
        library.waits(1, 1);

        library.cancel(reservation);

        var turn = new WaitlistMark.Turn(library.now().plus(Duration.ofMinutes(15)), new SeatId(1), hours(1, 3));
        WaitlistEntry notified = older.withNotifiedAt(library.now()).withMark(Optional.of(turn));
        assertThat(library.events)
                .endsWith(
                        LibraryEvent.Changed.updated(Cause.CANCELLED, reservation, library.asCancelled(reservation)),
                        LibraryEvent.WaiterNotified.of(older, notified, new SeatId(1), "A seat has become available"));
        assertThat(library.state.waitlistEntry(older.id())).contains(notified);
    }

    @Test
    void requestedTimeMustBeWithinTheFreedSlot() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        library.waits(2, 1, hour(3));
        library.waits(2, 1, minutes(59, 0).start());
        WaitlistEntry fitting = library.waits(2, 1, hour(1));
        library.waits(2, 1);

        library.cancel(reservation);

        assertThat(library.notifiedEntries()).containsExactly(fitting.id());
    }

    @Test
    void cancellingAStartedReservationOffersOnlyTheRemainingTime() {
        Reservation reservation = library.reserved(1, 1, hours(0, 3));
        library.checkIn(reservation);
        library.waits(2, 1, hour(1));
        WaitlistEntry later = library.waits(2, 1, hour(2));
        library.waitUntil(hour(2));

        library.cancel(reservation);

        assertThat(library.notifiedEntries()).containsExactly(later.id());
    }

    @Test
    void seatEntriesHavePriorityOverBranchEntries() {
        Reservation reservation = library.reserved(1, 1, hours(1, 3));
        WaitlistEntry ofBranch = library.waits(2, "Main");
        library.waits(2, "Elsewhere");
        WaitlistEntry ofSeat = library.waits(2, 1);

        library.cancel(reservation);
        assertThat(library.notifiedEntries()).containsExactly(ofSeat.id());
        library.cancel(library.reserved(1, 1, hours(1, 3)));
        assertThat(library.notifiedEntries()).containsExactly(ofSeat.id(), ofBranch.id());
        library.cancel(library.reserved(1, 1, hours(1, 3)));
        assertThat(library.notifiedEntries()).containsExactly(ofSeat.id(), ofBranch.id());
    }

    @Test
    void eachNoShowNotifiesADifferentWaitlistEntry() {
        library.reserved(1, 1, hours(0, 3));
        library.reserved(1, 2, hours(0, 3));
        WaitlistEntry first = library.waits(2, "Main");
        library.does(new LibraryCommand.Register("S3", "Cem", "hash", Role.STUDENT));
        library.does(new LibraryCommand.Register("S4", "Dan", "hash", Role.STUDENT));
        WaitlistEntry second = library.waits(3, "Main");
        library.waits(4, "Main");
        library.waitUntil(minutes(15, 0).start());

        library.tick();

        assertThat(library.notifiedEntries()).containsExactly(first.id(), second.id());
    }

    @Test
    void noShowAfterTheSlotHasEndedNotifiesNobody() {
        library.reserved(1, 1, minutes(0, 10));
        library.waits(2, 1);
        library.waitUntil(minutes(15, 0).start());
        library.tick();

        assertThat(library.notifiedEntries()).isEmpty();
    }

    @Test
    void completedReservationNotifiesNobody() {
        library.checkIn(library.reserved(1, 1, hours(0, 3)));
        library.waits(2, 1);
        library.waitUntil(hour(3));
        library.tick();

        assertThat(library.notifiedEntries()).isEmpty();
    }

    @Test
    void entriesPerUserAreLimitedAndNotifiedEntriesAreEvicted() {
        var small = Library.open(Limits.waitlist(2));
        WaitlistEntry first = small.waits(1, 1);
        small.waits(1, 2);
        var command = new LibraryCommand.JoinWaitlist(new UserId(1), Optional.empty(), "Main", Optional.empty());
        assertThat(small.does(command)).isEqualTo(Refusal.limitReached("waitlistEntriesPerUserMax", 2));

        small.does(new LibraryCommand.Notify(new SeatId(1), ""));
        assertThat(small.does(command)).isInstanceOf(Outcome.WaitlistJoined.class);
        assertThat(small.state.waitlistEntry(first.id())).isEmpty();
        assertThat(small.state.waitlistOf(new UserId(1))).hasSize(2);
    }

    @Test
    void totalNumberOfEntriesIsLimited() {
        var small = Library.open(Limits.waitlist(1));
        small.does(new LibraryCommand.Register("S3", "Cem", "hash", Role.STUDENT));
        small.waits(1, 1);
        small.waits(2, 1);

        assertThat(small.does(
                        new LibraryCommand.JoinWaitlist(new UserId(3), Optional.empty(), "Main", Optional.empty())))
                .isEqualTo(Refusal.limitReached("waitlistEntriesMax", 2));
    }

    @Test
    void joiningIsRefusedWhenIdsAreExhausted() {
        library.state.restore(new LastIds(2, 2, 0, Integer.MAX_VALUE));
        var command = new LibraryCommand.JoinWaitlist(new UserId(1), Optional.empty(), "Main", Optional.empty());

        assertThat(library.does(command)).isEqualTo(Refusal.limitReached("waitlistNumbersMax", Integer.MAX_VALUE));
    }
}
