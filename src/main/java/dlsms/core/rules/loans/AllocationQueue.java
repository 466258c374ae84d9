package dlsms.core.rules.loans;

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
    private final int allocationNumber;
    private final Applications applications;

    AllocationQueue(LoanDraft draft, int allocation) {
        this.draft = draft;
        this.allocationNumber = allocation;
        this.applications = draft.loanBook().applications(allocation);
    }

    Allocation allocation() {
        return draft.allocation(allocationNumber);
    }

    /** Finds the application to which the loan belongs: the one whose current award refers to this loan. */
    Optional<Application> applicationFor(Loan loan) {
        return applications
                .of(loan.user())
                .map(draft::currentVersion)
                .filter(each -> each.award().loan() == loan.number());
    }

    /** Removes the ticket from the allocation and ends its loan. */
    Application removeTicket(Application application, Application.Why cause, String reason) {
        endLoan(application);
        var leaving = new Application.Leaving(cause, allocation().draw().rounds(), draft.now(), reason);
        return draft.update(Cause.APPLICATION_LEFT, application, application.with(leaving));
    }

    private void endLoan(Application application) {
        if (application.award().loan() != 0) {
            draft.loanBook()
                    .loan(application.award().loan())
                    .ifPresent(loan -> LoanRules.end(draft, draft.loan(loan.number())));
        }
    }

    /** Pins the ticket to its current place, so that it no longer moves to a preferred place. */
    Application pinPlace(Application application) {
        return application.award().kept()
                ? application
                : draft.update(
                        Cause.PLACE_KEPT,
                        application,
                        application.withPlaceKept(allocation().draw().rounds()));
    }

    /** Removes or restores a place. A ticket that loses its place returns to the queue at its old rank. */
    void changePlace(Allocation.PlaceChange.Kind kind, int place) {
        Allocation before = allocation();
        String reason = draft.context().actor().reason();
        var change = new Allocation.PlaceChange(kind, place, before.draw().rounds(), draft.now(), reason);
        draft.update(Cause.ALLOCATION_CHANGED, before, before.with(change));
        draft.markPlaceChanged(place);
        placeHoldersWithStatus(Status.OFFERED, Status.ACCEPTED).stream()
                .filter(each -> each.award().place() == place)
                .forEach(holder -> {
                    endLoan(holder);
                    draft.update(Cause.PLACE_LOST, holder, holder.with(Status.WAITING, Award.NONE));
                });
        runRound();
    }

    /**
     * Reassigns declined places, but only once all offers have been answered. Reassigning after each answer would move
     * applicants repeatedly.
     */
    void runRoundIfAllAnswered() {
        if (applications
                .withStatus(Status.OFFERED)
                .map(draft::currentVersion)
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
            placeHoldersWithStatus(Status.ACCEPTED)
                    .forEach(this::pinPlace); // the holders may already be using their places
        }
        List<Application> queuedApplications = applications
                .inDrawOrder(allocation.draw().drawn().orElseThrow().number())
                .map(draft::currentVersion)
                .filter(each -> !each.hasLeft() && !each.award().kept())
                .toList();
        int[] places = Placement.assign(
                queuedApplications.stream()
                        .map(each ->
                                new Placement.Claim(each.ticket(), each.award().place()))
                        .toList(),
                freePlaces(allocation));
        int[] movedIndexes = IntStream.range(0, places.length)
                .filter(i -> places[i] != queuedApplications.get(i).award().place())
                .toArray();
        if (movedIndexes.length > 0) {
            draft.update(
                    Cause.PLACES_COMPUTED,
                    allocation,
                    allocation.with(allocation.draw().withRoundCompleted()));
            IntStream.of(movedIndexes).forEach(i -> assignPlace(queuedApplications.get(i), places[i]));
        }
    }

    private SortedSet<Integer> freePlaces(Allocation allocation) {
        var freePlaces = new TreeSet<>(allocation.terms().places());
        freePlaces.removeAll(allocation.removedPlaces());
        placeHoldersWithStatus(Status.OFFERED, Status.ACCEPTED)
                .forEach(holder -> freePlaces.remove(holder.award().place()));
        return freePlaces;
    }

    private void assignPlace(Application application, int place) {
        Award oldAward = application.award();
        if (!application.hasPlace()) {
            Instant answerDeadline =
                    PlaceOfferDeadlines.fromNow(draft.context(), allocation().terms());
            var offer = new Award(place, Optional.of(answerDeadline), 0, false);
            draft.update(Cause.PLACE_OFFERED, application, application.with(Status.OFFERED, offer));
            return;
        }
        var improvedAward = new Award(place, oldAward.answerBy(), oldAward.loan(), false);
        draft.update(Cause.PLACE_IMPROVED, application, application.with(application.status(), improvedAward));
        if (oldAward.loan() != 0) {
            Loan loan = draft.loan(oldAward.loan());
            draft.update(Cause.LOAN_MOVED, loan, loan.withPlace(place));
        }
    }

    /**
     * Returns the tickets that have a place and one of these statuses. Only tickets that had a place before the current
     * log entry are searched. This suffices, because only a round assigns places, and an entry runs at most one round.
     */
    private List<Application> placeHoldersWithStatus(Status... statuses) {
        List<Status> wantedStatuses = List.of(statuses);
        return applications
                .withStatus(Status.OFFERED, Status.ACCEPTED)
                .map(draft::currentVersion)
                .filter(each -> wantedStatuses.contains(each.status()))
                .toList();
    }
}
