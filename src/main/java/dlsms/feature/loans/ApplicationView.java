package dlsms.feature.loans;

import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.Application.Status;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An application as its owner and staff see it.
 *
 * @param status the current status, derived from the state of the allocation. The applicant may not have been notified
 *     of it yet
 * @param owner the applicant; empty if the account was removed or the application was anonymized
 * @param waitReason present while the applicant waits in an allocation that is not cancelled
 */
public record ApplicationView(
        Application application,
        Status status,
        List<LoanPlace> preferences,
        Optional<LoanPlace> place,
        Rank rank,
        Optional<User> owner,
        Optional<WaitReason> waitReason) {

    /**
     * @param rank the position in the draw, from 1; 0 before the draw
     * @param waitingAhead the number of earlier tickets that still wait for a place
     */
    public record Rank(int rank, int waitingAhead) {

        static final Rank NONE = new Rank(0, 0);
        static final Rank FIRST = new Rank(1, 0);

        /** Returns the rank that follows this one, given the application that has this rank. */
        Rank nextRank(Application application) {
            return new Rank(rank + 1, waitingAhead + (application.hasLeft() || application.hasPlace() ? 0 : 1));
        }
    }

    public static ApplicationView of(LibraryState state, Application application, Instant now) {
        Rank rank = Rank.FIRST;
        for (Application other : inDrawOrder(state, application.allocation())) {
            if (other.number() == application.number()) {
                return of(state, application, rank, now);
            }
            rank = rank.nextRank(other);
        }
        return of(state, application, Rank.NONE, now);
    }

    /** Returns an allocation's applications in draw order, or an empty list before the draw. */
    static List<Application> inDrawOrder(LibraryState state, int allocation) {
        LoanBook book = state.loans();
        return book.allocation(allocation)
                .flatMap(found -> found.draw().drawn())
                .map(drawn -> book.applications(allocation)
                        .inDrawOrder(drawn.number())
                        .toList())
                .orElse(List.of());
    }

    static ApplicationView of(LibraryState state, Application application, Rank rank, Instant now) {
        LoanBook book = state.loans();
        Allocation allocation = book.allocation(application.allocation()).orElseThrow();
        Status status = effectiveStatus(allocation, application, now);
        return new ApplicationView(
                application,
                status,
                application.ticket().wishes().stream()
                        .flatMap(preference -> book.place(preference).stream())
                        .toList(),
                book.place(application.award().place()),
                rank,
                state.user(application.user()),
                status == Status.WAITING && allocation.cancelled().isEmpty()
                        ? Optional.of(
                                WaitReason.of(allocation, book.applications(allocation.number()), application, now))
                        : Optional.empty());
    }

    static Status effectiveStatus(Allocation allocation, Application application, Instant now) {
        if (application.status() != Status.APPLIED && application.status() != Status.LISTED) {
            return application.status();
        }
        return allocation.isDrawn()
                ? Status.WAITING
                : now.isBefore(allocation.terms().applyUntil()) ? Status.APPLIED : Status.LISTED;
    }
}
