package dlsms.core.rules;

import dlsms.core.lot.Placement;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.Application.Award;
import dlsms.core.seat.Application.Status;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Loan;
import dlsms.core.seat.state.Applications;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Manages the queue of one allocation: offers places, removes tickets, and reassigns the places. */
final class Line {

    private final LoanDraft draft;
    private final int number;
    private final Applications applications;

    Line(LoanDraft draft, int allocation) {
        this.draft = draft;
        this.number = allocation;
        this.applications = draft.book().applications(allocation);
    }

    Allocation allocation() {
        return draft.allocation(number);
    }

    /** Finds the application that led to a loan, if it still holds that loan. */
    Optional<Application> of(Loan loan) {
        return applications
                .of(loan.user())
                .map(draft::current)
                .filter(each -> each.award().loan() == loan.number());
    }

    /** Removes the ticket from the allocation and ends its loan. */
    Application leave(Application application, Application.Why why, String reason) {
        endLoan(application);
        var leaving = new Application.Leaving(why, allocation().draw().rounds(), draft.now(), reason);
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
    Application keep(Application application) {
        return application.award().kept()
                ? application
                : draft.change(
                        Cause.PLACE_KEPT,
                        application,
                        application.kept(allocation().draw().rounds()));
    }

    /** Removes or restores a place. A ticket that loses its place returns to the queue at its old rank. */
    void change(Allocation.PlaceChange.Kind kind, int place) {
        Allocation before = allocation();
        String reason = draft.context().actor().reason();
        var change = new Allocation.PlaceChange(kind, place, before.draw().rounds(), draft.now(), reason);
        draft.change(Cause.ALLOCATION_CHANGED, before, before.with(change));
        draft.touch(place);
        in(Status.OFFERED, Status.ACCEPTED).stream()
                .filter(each -> each.award().place() == place)
                .forEach(holder -> {
                    endLoan(holder);
                    draft.change(Cause.PLACE_LOST, holder, holder.with(Status.WAITING, Award.NONE));
                });
        round();
    }

    /**
     * Reassigns declined places once all offers are answered. The delay prevents applicants from being moved
     * repeatedly.
     */
    void roundIfAllHaveAnswered() {
        if (applications.in(Status.OFFERED).map(draft::current).noneMatch(each -> each.status() == Status.OFFERED)) {
            round();
        }
    }

    /** Reassigns the places. A round in which nobody moves is not counted. */
    void round() {
        Allocation allocation = allocation();
        if (!allocation.isDrawn() || !allocation.makesOffers(draft.now())) {
            return;
        }
        if (!draft.now().isBefore(allocation.period().start())) {
            in(Status.ACCEPTED).forEach(this::keep); // the holders may already be using their places
        }
        List<Application> inLine = applications
                .inOrder(allocation.draw().drawn().orElseThrow().number())
                .map(draft::current)
                .filter(each -> !each.hasLeft() && !each.award().kept())
                .toList();
        int[] places = Placement.fill(
                inLine.stream()
                        .map(each ->
                                new Placement.Claim(each.ticket(), each.award().place()))
                        .toList(),
                free(allocation));
        int[] moved = IntStream.range(0, places.length)
                .filter(at -> places[at] != inLine.get(at).award().place())
                .toArray();
        if (moved.length > 0) {
            draft.change(
                    Cause.PLACES_COMPUTED,
                    allocation,
                    allocation.with(allocation.draw().afterRound()));
            IntStream.of(moved).forEach(at -> give(inLine.get(at), places[at]));
        }
    }

    private SortedSet<Integer> free(Allocation allocation) {
        var free = new TreeSet<>(allocation.terms().places());
        free.removeAll(allocation.placesOut());
        in(Status.OFFERED, Status.ACCEPTED)
                .forEach(holder -> free.remove(holder.award().place()));
        return free;
    }

    private void give(Application application, int place) {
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
            draft.change(Cause.LOAN_MOVED, loan, loan.at(place));
        }
    }

    /** Returns the tickets that have a place and one of these statuses. A log entry runs at most one round. */
    private List<Application> in(Status... statuses) {
        List<Status> wanted = List.of(statuses);
        return applications
                .in(Status.OFFERED, Status.ACCEPTED)
                .map(draft::current)
                .filter(each -> wanted.contains(each.status()))
                .toList();
    }
}
