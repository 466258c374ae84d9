package dlsms.core.rules.loans;

import dlsms.core.lot.PublicNumber;
import dlsms.core.model.Allocation;
import dlsms.core.model.Allocation.PlaceChange.Kind;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Rules for staff commands on an allocation. */
public final class AllocationRules {

    /**
     * The maximum number of unconfirmed values stored for a draw's public number. The draw runs once two staff members
     * have entered the same value.
     */
    private static final int UNCONFIRMED_NUMBERS_MAX = 10;

    private final Policy policy;

    public AllocationRules(Policy policy) {
        this.policy = policy;
    }

    public Decision decide(RuleContext context, AllocationCommand command) {
        var draft = new LoanDraft(context);
        return switch (command) {
            case AllocationCommand.Announce announce -> announce(draft, announce);
            case AllocationCommand.AllocationScoped scopedCommand ->
                draft.loanBook()
                        .allocation(scopedCommand.allocation())
                        .map(found -> found.isRunning(draft.now())
                                ? decide(draft, found, scopedCommand)
                                : Decision.of(Refusal.ALLOCATION_OVER.rejected()))
                        .orElseGet(() -> Decision.of(Refusal.ALLOCATION_UNKNOWN.rejected()));
        };
    }

    private static Decision decide(LoanDraft draft, Allocation allocation, AllocationCommand.AllocationScoped command) {
        return switch (command) {
            case AllocationCommand.Apply apply -> ApplicationRules.apply(draft, allocation, apply);
            case AllocationCommand.Withdraw withdraw -> ApplicationRules.withdraw(draft, allocation);
            case AllocationCommand.Accept accept -> ApplicationRules.accept(draft, allocation, accept);
            case AllocationCommand.EnterNumber enter -> enterNumber(draft, allocation, enter);
            case AllocationCommand.TakeOut takeOut ->
                requireReason(draft, () -> removeOrRestorePlace(draft, allocation, takeOut));
            case AllocationCommand.RemoveTicket remove ->
                requireReason(draft, () -> removeTicket(draft, allocation, remove.code()));
            case AllocationCommand.CancelAllocation cancel -> requireReason(draft, () -> cancel(draft, allocation));
        };
    }

    private static Decision requireReason(LoanDraft draft, Supplier<Decision> decide) {
        return draft.context().actor().reason().isBlank()
                ? Decision.of(Refusal.REASON_NEEDED.rejected())
                : decide.get();
    }

    private Decision announce(LoanDraft draft, AllocationCommand.Announce command) {
        AllocationTerms terms = command.terms();
        if (!draft.now().isBefore(terms.applyUntil())) {
            return Decision.of(Refusal.APPLICATIONS_CLOSED.rejected());
        }
        if (draft.loanBook().allocations().size() >= LoanLimits.ALLOCATIONS_MAX) {
            return Decision.of(Refusal.limitReached("allocationsMax", LoanLimits.ALLOCATIONS_MAX));
        }
        Slot period = LoanRules.toSlot(draft.context(), terms.branch(), terms.days());
        for (int number : terms.places()) {
            Optional<Outcome.Rejected> refusal = draft.loanBook()
                    .place(number)
                    .filter(place -> place.branch().equals(terms.branch()))
                    .map(place -> draft.checkLendable(place, period))
                    .orElseGet(() -> Optional.of(Refusal.LOAN_PLACE_UNKNOWN.rejected()));
            if (refusal.isPresent()) {
                return Decision.of(refusal.get());
            }
        }
        int number = draft.context().state().lastLoanIds().allocation() + 1;
        var allocation = new Allocation(
                number, terms, period, draft.now(), DrawProgress.NONE, List.of(), Optional.empty(), false);
        terms.places().forEach(draft::markPlaceChanged);
        return draft.toDecision(
                draft.add(Cause.ALLOCATION_ANNOUNCED, allocation), command.cancelReservations(), policy);
    }

    private static Decision enterNumber(LoanDraft draft, Allocation allocation, AllocationCommand.EnterNumber command) {
        PublicNumber source = allocation.publicNumberAt(draft.now());
        String format = source.count() == 0 ? "64 hexadecimal digits" : source.count() + " whole numbers";
        return checkNumberEntry(draft, allocation, command.substitute())
                .map(Decision::of)
                .or(() -> source.canonical(command.input()).map(number -> enterNumber(draft, allocation, number)))
                .orElseGet(() -> Decision.of(Refusal.NUMBER_MALFORMED.rejected("form", format)));
    }

    private static Optional<Outcome.Rejected> checkNumberEntry(
            LoanDraft draft, Allocation allocation, boolean isFallback) {
        AllocationTerms terms = allocation.terms();
        Instant publishedAt = (isFallback ? terms.substitute() : terms.number()).time();
        // A draw needs two different staff members to enter the number. API keys are refused, because one staff member
        // could create a key and use it to enter the number a second time.
        if (draft.context()
                .state()
                .user(draft.context().actor().user())
                .filter(user -> !MachineAccountIds.isProgram(user.studentId()))
                .isEmpty()) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (allocation.isDrawn()) {
            return Optional.of(Refusal.ALREADY_DRAWN.rejected());
        }
        if (!allocation.canMakeOffers(draft.now()) || allocation.isFrozenAfter(terms.substitute())) {
            return Optional.of(Refusal.ALLOCATION_OVER.rejected());
        }
        if (draft.now().isBefore(publishedAt) || allocation.draw().freeze().isEmpty()) {
            return Optional.of(Refusal.NUMBER_TOO_EARLY.rejected().retryableFrom(publishedAt));
        }
        return !isFallback && allocation.usesFallbackNumber(draft.now())
                ? Optional.of(Refusal.SUBSTITUTE_COUNTS.rejected())
                : Optional.empty();
    }

    private static Decision enterNumber(LoanDraft draft, Allocation allocation, String number) {
        UserId enteredBy = draft.context().actor().user();
        List<DrawProgress.Entry> entriesByOthers = allocation.enteredNumbersAt(draft.now()).stream()
                .filter(entry -> !entry.by().equals(enteredBy))
                .toList();
        if (entriesByOthers.stream().anyMatch(entry -> entry.number().equals(number))) {
            var drawn = new DrawProgress.Drawn(number, draft.now());
            draft.update(
                    Cause.ALLOCATION_DRAWN,
                    allocation,
                    allocation.with(allocation.draw().withDrawn(drawn)));
            new AllocationQueue(draft, allocation.number()).runRound();
        } else {
            List<DrawProgress.Entry> entries = Stream.concat(
                            entriesByOthers.stream()
                                    .skip(Math.max(0, entriesByOthers.size() + 1 - UNCONFIRMED_NUMBERS_MAX)),
                            Stream.of(new DrawProgress.Entry(enteredBy, number, draft.now())))
                    .toList();
            draft.update(
                    Cause.NUMBER_ENTERED,
                    allocation,
                    allocation.with(allocation.draw().withEntries(entries, !entriesByOthers.isEmpty())));
        }
        return draft.toDecision(draft.allocation(allocation.number()));
    }

    private static Decision removeOrRestorePlace(
            LoanDraft draft, Allocation allocation, AllocationCommand.TakeOut command) {
        if (!allocation.terms().hasPlace(command.place())) {
            return Decision.of(Refusal.NOT_IN_ALLOCATION.rejected());
        }
        if (allocation.removalReason(command.place()).isPresent() == command.out()) {
            return draft.toDecision(allocation);
        }
        if (allocation.changes().size() >= LoanLimits.MANUAL_PLACE_CHANGES_MAX) {
            return Decision.of(Refusal.limitReached("chosenChangesMax", LoanLimits.MANUAL_PLACE_CHANGES_MAX));
        }
        LoanPlace place = draft.loanBook().place(command.place()).orElseThrow();
        Optional<Outcome.Rejected> refusal =
                command.out() ? Optional.empty() : draft.checkLendableAndUnreserved(place, allocation.period());
        return refusal.map(Decision::of).orElseGet(() -> {
            var queue = new AllocationQueue(draft, allocation.number());
            queue.changePlace(command.out() ? Kind.TAKEN_OUT : Kind.PUT_BACK, place.number());
            return draft.toDecision(queue.allocation());
        });
    }

    private static Decision removeTicket(LoanDraft draft, Allocation allocation, String code) {
        if (!allocation.isDrawn()) {
            return Decision.of(Refusal.NOT_DRAWN_YET.rejected());
        }
        var queue = new AllocationQueue(draft, allocation.number());
        return draft.loanBook()
                .applications(allocation.number())
                .byCode(code)
                .map(application -> {
                    if (!application.hasLeft()) {
                        queue.removeTicket(
                                application,
                                Application.Why.REMOVED,
                                draft.context().actor().reason());
                        queue.runRound();
                    }
                    return draft.toDecision(draft.currentVersion(application));
                })
                .orElseGet(() -> Decision.of(Refusal.APPLICATION_UNKNOWN.rejected()));
    }

    private static Decision cancel(LoanDraft draft, Allocation allocation) {
        var cancellation =
                new Allocation.Cancellation(draft.now(), draft.context().actor().reason());
        allocation.terms().places().forEach(draft::markPlaceChanged);
        return draft.toDecision(draft.update(Cause.ALLOCATION_CANCELLED, allocation, allocation.with(cancellation)));
    }
}
