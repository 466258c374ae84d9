package dlsms.core.rules.loans;

import dlsms.core.model.Allocation;
import dlsms.core.model.Allocation.PlaceChange.Kind;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.TypedText;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.settings.PlaceRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rules for the places that can be lent.
 *
 * <p>A label can't be changed, because frozen ticket lists contain it. After a typo, staff remove the free place and
 * add it again.
 */
final class LoanPlaceRules {

    private LoanPlaceRules() {}

    static Decision add(RuleContext context, LoanCommand.AddLoanPlaces command) {
        Optional<String> branch = context.state().places().findBranch(command.branch());
        if (branch.isEmpty()) {
            return Decision.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        if (command.labels().size() + command.seats().size() > LoanLimits.ALLOCATION_PLACES_MAX) {
            return Decision.of(Refusal.limitReached("allocationPlacesMax", LoanLimits.ALLOCATION_PLACES_MAX));
        }
        List<Seat> seats = command.seats().stream()
                .flatMap(id -> context.state().seat(id).stream())
                .filter(seat ->
                        seat.branch().equals(branch.get()) && !seat.details().retired())
                .toList();
        return seats.size() < command.seats().size()
                ? Decision.of(Refusal.SEAT_UNKNOWN.rejected())
                : add(context, requestedPlaces(context, branch.get(), command, seats));
    }

    /**
     * Returns the requested places, not yet numbered. If the area name matches an existing area, the stored spelling is
     * used.
     */
    private static List<LoanPlace> requestedPlaces(
            RuleContext context, String branch, LoanCommand.AddLoanPlaces command, List<Seat> seats) {
        String area = context.state().loans().places().stream()
                .filter(place -> place.branch().equals(branch))
                .map(LoanPlace::area)
                .distinct()
                .filter(existing -> TypedText.areEquivalent(existing, command.area()))
                .findFirst()
                .orElseGet(() -> context.state().places().resolveArea(branch, command.area()));
        return Stream.concat(
                        command.labels().stream()
                                .map(label ->
                                        new LoanPlace(0, branch, area, label, command.kind(), Optional.empty(), false)),
                        seats.stream()
                                .map(seat -> new LoanPlace(
                                        0,
                                        branch,
                                        seat.area(),
                                        seat.displayName(),
                                        LoanPlace.Kind.SEAT,
                                        Optional.of(seat.id()),
                                        false)))
                .toList();
    }

    private static Decision add(RuleContext context, List<LoanPlace> newPlaces) {
        Optional<Outcome.Rejected> refusal = newPlaces.stream()
                .filter(place -> place.seat().isEmpty())
                .findFirst()
                .flatMap(place -> PlaceRules.checkFirstUse(context, new Scope(place.branch(), place.area())));
        if (refusal.isPresent()) {
            return Decision.of(refusal.get());
        }
        LoanBook book = context.state().loans();
        SortedSet<String> existing =
                book.places().stream().map(LoanPlaceRules::uniqueKey).collect(Collectors.toCollection(TreeSet::new));
        List<LibraryEvent> events = new ArrayList<>();
        for (LoanPlace place : newPlaces) {
            if (existing.add(uniqueKey(place))) {
                int number = context.state().lastLoanIds().place() + 1 + events.size();
                events.add(LibraryEvent.Changed.added(
                        Cause.LOAN_PLACE_ADDED,
                        new LoanPlace(
                                number,
                                place.branch(),
                                place.area(),
                                place.label(),
                                place.kind(),
                                place.seat(),
                                false)));
            }
        }
        return book.places().size() + events.size() > LoanLimits.LOAN_PLACES_MAX
                ? Decision.of(Refusal.limitReached("loanPlacesMax", LoanLimits.LOAN_PLACES_MAX))
                : new Decision(new Outcome.Imported(events.size(), 0), List.copyOf(events));
    }

    static String uniqueKey(LoanPlace place) {
        return place.seat()
                .map(SeatId::toString)
                .orElseGet(
                        () -> String.join("\n", place.branch(), place.area(), TypedText.comparisonKey(place.label())));
    }

    static Decision setOutOfOrder(LoanDraft draft, LoanPlace before, boolean outOfOrder, Policy policy) {
        if (before.outOfOrder() == outOfOrder) {
            return draft.toDecision(before);
        }
        if (outOfOrder && draft.context().actor().reason().isBlank()) {
            return Decision.of(Refusal.REASON_NEEDED.rejected());
        }
        if (!outOfOrder
                && before.seat()
                        .flatMap(draft.context().state()::seat)
                        .filter(seat -> seat.details().retired())
                        .isPresent()) {
            return Decision.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
        }
        LoanPlace place = draft.update(Cause.LOAN_PLACE_CHANGED, before, before.withOutOfOrder(outOfOrder));
        List<Allocation> affectedAllocations = draft.loanBook()
                .unarchivedAllocations()
                .filter(each -> outOfOrder
                        ? each.holdsPlace(place.number(), draft.now())
                        : rejoinsAllocation(draft, each, place))
                .toList();
        if (affectedAllocations.stream().anyMatch(each -> each.changes().size() >= LoanLimits.PLACE_CHANGES_MAX)) {
            return Decision.of(Refusal.limitReached("placeChangesMax", LoanLimits.PLACE_CHANGES_MAX));
        }
        Kind kind = outOfOrder ? Kind.OUT_OF_ORDER : Kind.PUT_BACK;
        affectedAllocations.forEach(
                allocation -> new AllocationQueue(draft, allocation.number()).changePlace(kind, place.number()));
        if (outOfOrder) {
            // changePlace has already ended the loans of running allocations. End the remaining ones: loans made
            // directly by staff, and loans from cancelled allocations.
            String reason = draft.context().actor().reason();
            draft.loanBook()
                    .loansAt(place.number())
                    .forEach(loan -> LoanRules.endAndReassign(
                            draft, draft.loan(loan.number()), Application.Why.REMOVED, reason));
        }
        return draft.toDecision(place, outOfOrder, policy);
    }

    /**
     * Returns whether a repaired place rejoins the allocation from which it was removed. No conflict check is needed,
     * because the place can't have been promised to anybody else while it was out of order.
     */
    private static boolean rejoinsAllocation(LoanDraft draft, Allocation allocation, LoanPlace place) {
        return allocation.isRunning(draft.now())
                && allocation.removalReason(place.number()).equals(Optional.of(Kind.OUT_OF_ORDER));
    }

    static Decision remove(LoanDraft draft, LoanPlace place) {
        if (draft.loanBook().loansAt(place.number()).findAny().isPresent()
                || draft.loanBook()
                        .unarchivedAllocations()
                        .anyMatch(each -> each.terms().hasPlace(place.number()))) {
            return Decision.of(Refusal.PLACE_IN_USE.rejected());
        }
        draft.remove(Cause.LOAN_PLACE_REMOVED, place);
        return draft.toDecision(place);
    }
}
