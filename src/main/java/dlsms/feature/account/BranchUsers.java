package dlsms.feature.account;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.Loan;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.state.Timetable;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.service.PastReservations;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The people whom staff of some branches may list: their colleagues, and those who have a reservation, a waitlist or
 * draw entry, or a loan there. This is a snapshot, which any thread may read.
 *
 * @param requesters the users who have an entry or a loan in the branches
 */
record BranchUsers(Rights rights, Timetable timetable, int lastReservationNumber, List<UserId> requesters) {

    /** A reservation counts for this long after its end. */
    private static final Duration HISTORY_PERIOD = Duration.ofDays(180);

    private static final int SEARCHED_RESERVATIONS_MAX = 2_000_000;

    /** Must be called on the main loop's thread. */
    static BranchUsers of(LibraryState state, Rights rights) {
        LoanBook loans = state.loans();
        List<UserId> requesters = Stream.of(
                        state.waitlist().all().stream()
                                .filter(entry -> rights.appliesTo(entry.branch()))
                                .map(WaitlistEntry::user),
                        state.draws().entries().stream()
                                .filter(entry -> rights.appliesTo(entry.area().branch()))
                                .map(DrawEntry::user),
                        loans.places().stream()
                                .filter(place -> rights.appliesTo(place.branch()))
                                .flatMap(place -> loans.loansAt(place.number()))
                                .map(Loan::user))
                .flatMap(users -> users)
                .toList();
        return new BranchUsers(rights, state.timetable(), state.lastIds().reservation(), requesters);
    }

    /** Returns a filter that accepts these people. Reads the disk, so don't call it on the main loop. */
    Predicate<User> toFilter(LibraryMachine machine, Instant now) {
        Set<UserId> users = new HashSet<>(requesters);
        Set<SeatId> seats = new HashSet<>();
        for (SeatSchedule schedule : timetable.seats()) {
            if (rights.appliesTo(schedule.seat().branch())) {
                seats.add(schedule.seat().id());
                schedule.reservationsEndingAfter(Instant.EPOCH, Integer.MAX_VALUE)
                        .forEach(live -> users.add(live.user()));
            }
        }
        var period =
                new Slot(now.minus(HISTORY_PERIOD), now.plus(machine.policy().aheadMax()));
        machine.history()
                .search(
                        PastReservations.query(
                                machine, seats, period, lastReservationNumber, SEARCHED_RESERVATIONS_MAX),
                        past -> users.add(past.user()));
        return user -> users.contains(user.id())
                || user.assignment().branches().stream().anyMatch(rights::appliesTo);
    }
}
