package dlsms.feature.account;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.Loan;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.service.ReservationSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The people whom desk staff, and managers of some branches, may find: those who have a reservation, a waitlist or draw
 * entry, or a loan in their branches, and a manager's colleagues. This is a snapshot, which any thread may read.
 *
 * @param requesters the users who have an entry or a loan in the branches
 */
record BranchUsers(Rights rights, ReservationSnapshot reservations, List<UserId> requesters) {

    /** A reservation counts for this long after its end. */
    private static final Duration HISTORY_PERIOD = Duration.ofDays(180);

    /** Must be called on the main loop's thread. */
    static BranchUsers of(LibraryMachine machine, LibraryState state, Rights rights) {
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
        return new BranchUsers(rights, ReservationSnapshot.of(machine, state), requesters);
    }

    /** Returns a filter that accepts these people. Reads the disk, so don't call it on the main loop. */
    Predicate<User> toFilter(Instant now) {
        var users = new BitSet();
        reservations.search(
                seat -> rights.appliesTo(seat.branch()),
                new Slot(now.minus(HISTORY_PERIOD), Instant.MAX),
                found -> users.set(found.user()));
        requesters.forEach(user -> users.set(user.value()));
        boolean listsColleagues = rights.has(Permission.MANAGE);
        return user -> users.get(user.number())
                || listsColleagues && user.assignment().branches().stream().anyMatch(rights::appliesTo);
    }
}
