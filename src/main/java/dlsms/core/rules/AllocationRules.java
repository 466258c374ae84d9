package dlsms.core.rules;

import dlsms.core.lot.PublicNumber;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Allocation.PlaceChange.Kind;
import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.Application;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawProgress;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Rules for staff commands on an allocation. */
final class AllocationRules {

    /** The maximum number of unconfirmed entries of the draw's public number. The draw needs two that agree. */
    private static final int ENTRIES_MAX = 10;

    private final Policy policy;

    AllocationRules(Policy policy) {
        this.policy = policy;
    }

    Decision decide(RuleContext context, AllocationCommand command) {
        var draft = new LoanDraft(context);
        return switch (command) {
            case AllocationCommand.Announce announce -> announce(draft, announce);
            case AllocationCommand.OfAllocation one ->
                draft.book()
                        .allocation(one.allocation())
                        .map(found -> found.isRunning(draft.now())
                                ? decide(draft, found, one)
                                : Decision.of(Refusal.ALLOCATION_OVER.rejected()))
                        .orElseGet(() -> Decision.of(Refusal.ALLOCATION_UNKNOWN.rejected()));
        };
    }

    private static Decision decide(LoanDraft draft, Allocation allocation, AllocationCommand.OfAllocation command) {
        return switch (command) {
            case AllocationCommand.Apply apply -> ApplicationRules.apply(draft, allocation, apply);
            case AllocationCommand.Withdraw withdraw -> ApplicationRules.withdraw(draft, allocation);
            case AllocationCommand.Accept accept -> ApplicationRules.accept(draft, allocation, accept);
            case AllocationCommand.EnterNumber enter -> enter(draft, allocation, enter);
            case AllocationCommand.TakeOut take -> withReason(draft, () -> takeOut(draft, allocation, take));
            case AllocationCommand.RemoveTicket remove ->
                withReason(draft, () -> remove(draft, allocation, remove.code()));
            case AllocationCommand.CancelAllocation cancel -> withReason(draft, () -> cancel(draft, allocation));
        };
    }

    private static Decision withReason(LoanDraft draft, Supplier<Decision> decide) {
        return draft.context().actor().reason().isBlank()
                ? Decision.of(Refusal.REASON_NEEDED.rejected())
                : decide.get();
    }

    private Decision announce(LoanDraft draft, AllocationCommand.Announce command) {
        AllocationTerms terms = command.terms();
        if (!draft.now().isBefore(terms.applyUntil())) {
            return Decision.of(Refusal.APPLICATIONS_CLOSED.rejected());
        }
        if (draft.book().allocations().size() >= LoanLimits.ALLOCATIONS_MAX) {
            return Decision.of(Refusal.limitReached("allocationsMax", LoanLimits.ALLOCATIONS_MAX));
        }
        Slot period = LoanRules.slot(draft.context(), terms.branch(), terms.days());
        for (int number : terms.places()) {
            Optional<Outcome.Rejected> refused = draft.book()
                    .place(number)
                    .filter(place -> place.branch().equals(terms.branch()))
                    .map(place -> draft.refuses(place, period))
                    .orElseGet(() -> Optional.of(Refusal.LOAN_PLACE_UNKNOWN.rejected()));
            if (refused.isPresent()) {
                return Decision.of(refused.get());
            }
        }
        int number = LoanBook.nextNumber(draft.book().allocations());
        var allocation = new Allocation(
                number, terms, period, draft.now(), DrawProgress.NONE, List.of(), Optional.empty(), false);
        terms.places().forEach(draft::touch);
        return draft.done(draft.add(Cause.ALLOCATION_ANNOUNCED, allocation), command.cancelReservations(), policy);
    }

    private static Decision enter(LoanDraft draft, Allocation allocation, AllocationCommand.EnterNumber command) {
        PublicNumber source = allocation.numberAt(draft.now());
        String form = source.count() == 0 ? "64 hexadecimal digits" : source.count() + " whole numbers";
        return refusesEntry(draft, allocation, command.substitute())
                .map(Decision::of)
                .or(() -> source.canonical(command.pasted()).map(number -> enter(draft, allocation, number)))
                .orElseGet(() -> Decision.of(Refusal.NUMBER_MALFORMED.rejected("form", form)));
    }

    private static Optional<Outcome.Rejected> refusesEntry(LoanDraft draft, Allocation allocation, boolean substitute) {
        AllocationTerms terms = allocation.terms();
        Instant exists = (substitute ? terms.substitute() : terms.number()).time();
        // API keys are refused, because one staff member could create one and then count as two people.
        if (draft.context()
                .state()
                .user(draft.context().actor().user())
                .filter(user -> !OwnIds.isProgram(user.studentId()))
                .isEmpty()) {
            return Optional.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (allocation.isDrawn()) {
            return Optional.of(Refusal.ALREADY_DRAWN.rejected());
        }
        if (!allocation.makesOffers(draft.now()) || allocation.isFrozenAfter(terms.substitute())) {
            return Optional.of(Refusal.ALLOCATION_OVER.rejected());
        }
        if (draft.now().isBefore(exists) || allocation.draw().freeze().isEmpty()) {
            return Optional.of(Refusal.NUMBER_TOO_EARLY.rejected().from(exists));
        }
        return !substitute && allocation.isSubstituted(draft.now())
                ? Optional.of(Refusal.SUBSTITUTE_COUNTS.rejected())
                : Optional.empty();
    }

    private static Decision enter(LoanDraft draft, Allocation allocation, String number) {
        UserId by = draft.context().actor().user();
        List<DrawProgress.Entry> others = allocation.entriesAt(draft.now()).stream()
                .filter(entry -> !entry.by().equals(by))
                .toList();
        if (others.stream().anyMatch(entry -> entry.number().equals(number))) {
            var drawn = new DrawProgress.Drawn(number, draft.now());
            draft.change(
                    Cause.ALLOCATION_DRAWN,
                    allocation,
                    allocation.with(allocation.draw().drawnBy(drawn)));
            new Line(draft, allocation.number()).round();
        } else {
            List<DrawProgress.Entry> entries = Stream.concat(
                            others.stream().skip(Math.max(0, others.size() + 1 - ENTRIES_MAX)),
                            Stream.of(new DrawProgress.Entry(by, number, draft.now())))
                    .toList();
            draft.change(
                    Cause.NUMBER_ENTERED,
                    allocation,
                    allocation.with(allocation.draw().entered(entries, !others.isEmpty())));
        }
        return draft.done(draft.allocation(allocation.number()));
    }

    private static Decision takeOut(LoanDraft draft, Allocation allocation, AllocationCommand.TakeOut command) {
        if (!allocation.terms().has(command.place())) {
            return Decision.of(Refusal.NOT_IN_ALLOCATION.rejected());
        }
        if (allocation.whyOut(command.place()).isPresent() == command.out()) {
            return draft.done(allocation);
        }
        if (allocation.changes().size() >= LoanLimits.CHOSEN_CHANGES_MAX) {
            return Decision.of(Refusal.limitReached("chosenChangesMax", LoanLimits.CHOSEN_CHANGES_MAX));
        }
        LoanPlace place = draft.book().place(command.place()).orElseThrow();
        Optional<Outcome.Rejected> refused =
                command.out() ? Optional.empty() : draft.refusesOrReserved(place, allocation.period());
        return refused.map(Decision::of).orElseGet(() -> {
            var line = new Line(draft, allocation.number());
            line.change(command.out() ? Kind.TAKEN_OUT : Kind.PUT_BACK, place.number());
            return draft.done(line.allocation());
        });
    }

    private static Decision remove(LoanDraft draft, Allocation allocation, String code) {
        if (!allocation.isDrawn()) {
            return Decision.of(Refusal.NOT_DRAWN_YET.rejected());
        }
        var line = new Line(draft, allocation.number());
        return draft.book()
                .applications(allocation.number())
                .withCode(code)
                .map(application -> {
                    if (!application.hasLeft()) {
                        line.leave(
                                application,
                                Application.Why.REMOVED,
                                draft.context().actor().reason());
                        line.round();
                    }
                    return draft.done(draft.current(application));
                })
                .orElseGet(() -> Decision.of(Refusal.APPLICATION_UNKNOWN.rejected()));
    }

    private static Decision cancel(LoanDraft draft, Allocation allocation) {
        var cancellation =
                new Allocation.Cancellation(draft.now(), draft.context().actor().reason());
        allocation.terms().places().forEach(draft::touch);
        return draft.done(draft.change(Cause.ALLOCATION_CANCELLED, allocation, allocation.with(cancellation)));
    }
}
