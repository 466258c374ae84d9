package dlsms.core.rules;

import dlsms.core.lot.Placement;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.Application.Award;
import dlsms.core.model.Application.Status;
import dlsms.core.model.Cause;
import dlsms.core.model.Loan;
import dlsms.core.model.state.Applications;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Manages the queue of one allocation: offers places, removes tickets, and reassigns the places. */
final class AllocationQueue {

    private final LoanDraft draft;
    private final int number;
    private final Applications applications;

    AllocationQueue(LoanDraft draft, int allocation) {
        this.draft = draft;
        this.number = allocation;
        this.applications = draft.book().applications(allocation);
    }

    Allocation allocation() {
        return draft.allocation(number);
    }

    /** Finds the application whose current award refers to the given loan. */
    Optional<Application> applicationFor(Loan loan) {
        return applications
                .of(loan.user())
                .map(draft::current)
                .filter(each -> each.award().loan() == loan.number());
    }

    /** Removes the ticket from the allocation and ends its loan. */
    Application leave(Application application, Application.Why cause, String reason) {
        endLoan(application);
        var leaving = new Application.Leaving(cause, allocation().draw().rounds(), draft.now(), reason);
        return draft.change(Cause.APPLICATION_LEFT, application, application.with(leaving));
    }

    private void endLoan(Application application) {
        if (application.award().loan() != 0) {
            draft.book()
                    .loan(application.award().loan())
                    .ifPresent(loan -> LoanRules.end(draft, draft.loan(loan.number())));
        }
    }

    /** Pins the ticket to its current place, so that it no longer moves to a preferred place. */
    Application keepPlace(Application application) {
        return application.award().kept()
                ? application
                : draft.change(
                        Cause.PLACE_KEPT,
                        application,
                        application.withPlaceKept(allocation().draw().rounds()));
    }

    /** Removes or restores a place. A ticket that loses its place returns to the queue at its old rank. */
    void changePlace(Allocation.PlaceChange.Kind kind, int place) {
        Allocation before = allocation();
        String reason = draft.context().actor().reason();
        var change = new Allocation.PlaceChange(kind, place, before.draw().rounds(), draft.now(), reason);
        draft.change(Cause.ALLOCATION_CHANGED, before, before.with(change));
        draft.markPlaceChanged(place);
        withStatus(Status.OFFERED, Status.ACCEPTED).stream()
                .filter(each -> each.award().place() == place)
                .forEach(holder -> {
                    endLoan(holder);
                    draft.change(Cause.PLACE_LOST, holder, holder.with(Status.WAITING, Award.NONE));
                });
        runRound();
    }

    /**
     * Reassigns declined places once all offers are answered. The delay prevents applicants from being moved
     * repeatedly.
     */
    void runRoundIfAllAnswered() {
        if (applications
                .withStatus(Status.OFFERED)
                .map(draft::current)
                .noneMatch(each -> each.status() == Status.OFFERED)) {
            runRound();
        }
    }

    /** Reassigns the places. A round in which nobody moves is not counted. */
    void runRound() {
        Allocation allocation = allocation();
        if (!allocation.isDrawn() || !allocation.canMakeOffers(draft.now())) {
            return;
        }
        if (!draft.now().isBefore(allocation.period().start())) {
            withStatus(Status.ACCEPTED).forEach(this::keepPlace); // the holders may already be using their places
        }
        List<Application> queued = applications
                .inDrawOrder(allocation.draw().drawn().orElseThrow().number())
                .map(draft::current)
                .filter(each -> !each.hasLeft() && !each.award().kept())
                .toList();
        int[] places = Placement.assign(
                queued.stream()
                        .map(each ->
                                new Placement.Claim(each.ticket(), each.award().place()))
                        .toList(),
                freePlaces(allocation));
        int[] moved = IntStream.range(0, places.length)
                .filter(at -> places[at] != queued.get(at).award().place())
                .toArray();
        if (moved.length > 0) {
            draft.change(
                    Cause.PLACES_COMPUTED,
                    allocation,
                    allocation.with(allocation.draw().afterRound()));
            IntStream.of(moved).forEach(at -> assignPlace(queued.get(at), places[at]));
        }
    }

    private SortedSet<Integer> freePlaces(Allocation allocation) {
        var free = new TreeSet<>(allocation.terms().places());
        free.removeAll(allocation.removedPlaces());
        withStatus(Status.OFFERED, Status.ACCEPTED)
                .forEach(holder -> free.remove(holder.award().place()));
        return free;
    }

    private void assignPlace(Application application, int place) {
        Award old = application.award();
        if (!application.hasPlace()) {
            Instant answerBy = draft.now().plus(allocation().terms().answerTime());
            var offer = new Award(place, Optional.of(answerBy), 0, false);
            draft.change(Cause.PLACE_OFFERED, application, application.with(Status.OFFERED, offer));
            return;
        }
        var better = new Award(place, old.answerBy(), old.loan(), false);
        draft.change(Cause.PLACE_IMPROVED, application, application.with(application.status(), better));
        if (old.loan() != 0) {
            Loan loan = draft.loan(old.loan());
            draft.change(Cause.LOAN_MOVED, loan, loan.withPlace(place));
        }
    }

    /** Returns the tickets that have a place and one of these statuses. A log entry runs at most one round. */
    private List<Application> withStatus(Status... statuses) {
        List<Status> wanted = List.of(statuses);
        return applications
                .withStatus(Status.OFFERED, Status.ACCEPTED)
                .map(draft::current)
                .filter(each -> wanted.contains(each.status()))
                .toList();
    }
}
