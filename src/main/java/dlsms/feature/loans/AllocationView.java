package dlsms.feature.loans;

import dlsms.core.model.Allocation;
import dlsms.core.model.Application.Status;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Applications;
import dlsms.core.model.state.LibraryState;
import java.time.Instant;
import java.util.List;

/**
 * An immutable view of an allocation at one moment.
 *
 * @param places the allocation's places; empty in lists of allocations
 */
public record AllocationView(
        Allocation allocation,
        Stage stage,
        boolean substituted,
        List<LoanPlace> places,
        Counts counts,
        String timeZone) {

    /** The stage of an allocation. The constants have the same meaning as in the API. */
    public enum Stage {
        OPEN,
        FROZEN,
        AWAITS_NUMBER,
        DRAWN,
        OVER,
        CANCELLED,
        ARCHIVED
    }

    /** The number of tickets, in total and by status. */
    public record Counts(int tickets, int offered, int accepted, int waiting) {}

    static AllocationView of(LibraryState state, Allocation allocation, Instant now, boolean withPlaces) {
        Applications applications = state.loans().applications(allocation.number());
        var counts = new Counts(
                allocation.draw().freeze().map(DrawProgress.Freeze::tickets).orElse(applications.size()),
                applications.count(Status.OFFERED),
                applications.count(Status.ACCEPTED),
                applications.count(Status.APPLIED, Status.LISTED, Status.WAITING));
        Instant decisionTime = allocation
                .draw()
                .drawn()
                .map(DrawProgress.Drawn::time)
                .or(() -> allocation.cancelled().map(Allocation.Cancellation::time))
                .orElse(now);
        return new AllocationView(
                allocation,
                stageAt(allocation, now),
                allocation.usesFallbackNumber(decisionTime),
                withPlaces ? state.loans().placesOf(allocation) : List.of(),
                counts,
                state.calendars()
                        .at(new Scope(allocation.terms().branch(), ""))
                        .zone()
                        .zone());
    }

    static Stage stageAt(Allocation allocation, Instant now) {
        if (allocation.archived()) {
            return Stage.ARCHIVED;
        }
        if (!allocation.isRunning(now)) {
            return allocation.cancelled().isPresent() ? Stage.CANCELLED : Stage.OVER;
        }
        if (allocation.isDrawn()) {
            return Stage.DRAWN;
        }
        if (allocation.acceptsApplications(now)) {
            return Stage.OPEN;
        }
        return now.isBefore(allocation.publicNumberAt(now).time()) ? Stage.FROZEN : Stage.AWAITS_NUMBER;
    }
}
