package dlsms.core.rules.loans;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.state.LoanBook;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.seating.Displacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The import of one list of loan places and loans. It moves the reservations of lent seats, but never cancels one. */
final class LoanImport {

    private final RuleContext context;
    private final Policy policy;
    private final LoanBook loanBook;
    private final SortedSet<String> placeKeys = new TreeSet<>(); // filled when the first place is added
    private final SortedSet<Integer> changedPlaces = new TreeSet<>();
    private int addedPlaceCount;
    private int addedLoanCount;

    LoanImport(RuleContext context, Policy policy) {
        this.context = context;
        this.policy = policy;
        this.loanBook = context.state().loans();
    }

    Decision decide(ImportLoans command) {
        List<LibraryEvent> events = new ArrayList<>();
        var displacement = new Displacement(context);
        SortedMap<SeatId, Integer> rowsBySeat = new TreeMap<>();
        for (int i = 0; i < command.items().size(); i++) {
            ImportLoans.Item item = command.items().get(i);
            var draft = new LoanDraft(context);
            Decision decision = item.place().number() == 0 ? addPlace(draft, item) : updatePlace(draft, item);
            if (decision.outcome() instanceof Outcome.Rejected rejected) {
                return Decision.of(rejected.withItem(i + 1));
            }
            events.addAll(decision.events());
            for (LibraryEvent event : decision.events()) {
                if (event instanceof LibraryEvent.Changed changed && changed.record() instanceof Seat after) {
                    displacement.addSeatChange((Seat) changed.before().orElseThrow(), after);
                    rowsBySeat.put(after.id(), i + 1);
                }
            }
        }
        return displacement
                .checkNoLosses(rowsBySeat)
                .map(Decision::of)
                .orElseGet(() -> new Decision(new Outcome.Imported(addedPlaceCount, changedPlaces.size()), events)
                        .precededBy(displacement.createEvents()));
    }

    private Decision addPlace(LoanDraft draft, ImportLoans.Item item) {
        LoanPlace newPlace = item.place();
        if (!context.state().places().hasBranch(newPlace.branch())) {
            return Decision.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        if (newPlace.seat().isPresent()
                && newPlace.seat().flatMap(context.state()::seat).isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        if (placeKeys.isEmpty()) {
            loanBook.places().forEach(place -> placeKeys.add(LoanPlaceRules.uniqueKey(place)));
        }
        if (!placeKeys.add(LoanPlaceRules.uniqueKey(newPlace))) {
            return Decision.of(Refusal.PLACE_IN_USE.rejected());
        }
        if (loanBook.places().size() + addedPlaceCount >= LoanLimits.LOAN_PLACES_MAX) {
            return Decision.of(Refusal.limitReached("loanPlacesMax", LoanLimits.LOAN_PLACES_MAX));
        }
        int number = context.state().lastLoanIds().place() + 1 + addedPlaceCount;
        addedPlaceCount += 1;
        return setLoans(draft, draft.addPlace(newPlace.withNumber(number)), item);
    }

    private Decision updatePlace(LoanDraft draft, ImportLoans.Item item) {
        LoanPlace after = item.place();
        Optional<LoanPlace> before = loanBook.place(after.number())
                .filter(place -> place.withKind(after.kind())
                        .withOutOfOrder(after.outOfOrder())
                        .equals(after));
        if (before.isEmpty() || !changedPlaces.add(after.number())) {
            return Decision.of(Refusal.LOAN_PLACE_UNKNOWN.rejected());
        }
        if (!before.get().equals(after)) {
            if (loanBook.unarchivedAllocations().anyMatch(each -> each.terms().hasPlace(after.number()))) {
                return Decision.of(Refusal.PLACE_IN_USE.rejected());
            }
            if (after.seat()
                    .flatMap(context.state()::seat)
                    .filter(seat -> seat.details().retired())
                    .isPresent()) {
                return Decision.of(Refusal.SEAT_IN_MAINTENANCE.rejected());
            }
            draft.update(Cause.LOAN_PLACE_CHANGED, before.get(), after);
        }
        return setLoans(draft, after, item);
    }

    private Decision setLoans(LoanDraft draft, LoanPlace place, ImportLoans.Item item) {
        SortedMap<Integer, Loan> reimportableLoans = new TreeMap<>();
        loanBook.loansAt(place.number())
                .filter(Loan::canBeReimported)
                .forEach(loan -> reimportableLoans.put(loan.number(), loan));
        for (int number : item.removed()) {
            if (!reimportableLoans.containsKey(number)) {
                return Decision.of(Refusal.LOAN_UNKNOWN.rejected());
            }
            if (context.has(Behaviour.IMPORTS_KEEP_ISSUED_KEYS)
                    && reimportableLoans.get(number).key().isOut()) {
                return Decision.of(Refusal.KEY_STILL_OUT.rejected());
            }
            draft.withdraw(reimportableLoans.remove(number));
        }
        List<Loan> storedLoans = new ArrayList<>();
        for (ImportLoans.Row row : item.loans()) {
            Optional<Loan> before = Optional.ofNullable(reimportableLoans.remove(row.loan()))
                    .filter(loan -> loan.user().equals(row.user()));
            if (row.loan() != 0 && before.isEmpty()) {
                return Decision.of(Refusal.LOAN_UNKNOWN.rejected());
            }
            if (context.state()
                    .user(row.user())
                    .filter(user -> !user.isErased())
                    .isEmpty()) {
                return Decision.of(Refusal.USER_UNKNOWN.rejected());
            }
            storedLoans.add(storeLoan(draft, place, row, before));
        }
        return checkConflicts(draft, place, storedLoans).map(Decision::of).orElseGet(() -> toDecision(draft, place));
    }

    private Decision toDecision(LoanDraft draft, LoanPlace place) {
        if (!context.has(Behaviour.REPLACEMENT_SEATS)) {
            return draft.toDecision(place, false, policy);
        }
        return draft.toDecision(place); // reservations move once all places are known
    }

    private Loan storeLoan(LoanDraft draft, LoanPlace place, ImportLoans.Row row, Optional<Loan> before) {
        Loan.Term term = row.toTerm(LoanRules.calendar(context, place.branch()));
        Slot slot = term.slot();
        LoanKey key = before.map(Loan::key)
                .filter(old -> ImportLoans.Key.of(old).equals(row.key()))
                .map(old -> slot.end().isAfter(draft.now()) ? old.withoutReminders() : old)
                .or(() -> row.key()
                        .map(importedKey -> new LoanKey(
                                LoanKey.State.OUT, importedKey.name(), importedKey.isCode(), draft.now(), List.of())))
                .orElse(LoanKey.NONE);
        int number =
                before.map(Loan::number).orElse(context.state().lastLoanIds().loan() + 1 + addedLoanCount);
        var after = new Loan(
                number,
                place.number(),
                row.user(),
                0,
                term,
                key,
                LoanRules.needsNoExpiryNotice(draft, slot),
                before.filter(old -> old.user().equals(row.user())).flatMap(Loan::lastUse));
        Cause cause = row.notifiesHolder() ? Cause.LOAN_MADE : Cause.LOAN_IMPORTED;
        if (before.isPresent()) {
            return draft.update(cause, before.get(), after);
        }
        addedLoanCount += 1;
        return draft.add(cause, after);
    }

    /** Checks the place after all of its changes, so that their order doesn't matter. */
    private Optional<Outcome.Rejected> checkConflicts(LoanDraft draft, LoanPlace place, List<Loan> storedLoans) {
        if (place.outOfOrder() && draft.loansAt(place.number()).anyMatch(loan -> !loan.isOver(draft.now()))) {
            return Optional.of(Refusal.PLACE_OUT_OF_ORDER.rejected(
                    "place", context.state().places().titleOf(place)));
        }
        if (storedLoans.stream()
                .filter(loan -> !loan.isOver(draft.now()))
                .map(loan -> context.remainingSlot(loan.term().slot()))
                .anyMatch(rest -> draft.committedPeriods(place.number())
                                .filter(rest::overlaps)
                                .count()
                        > 1)) {
            return Optional.of(Refusal.PLACE_PROMISED.rejected(
                    "place", context.state().places().titleOf(place)));
        }
        if (draft.loansAt(place.number()).filter(loan -> loan.key().isOut()).count() > 1) {
            return Optional.of(Refusal.KEY_STILL_OUT.rejected());
        }
        return loanBook.loans().size() + addedLoanCount > LoanLimits.LOANS_MAX
                ? Optional.of(Refusal.limitReached("loansMax", LoanLimits.LOANS_MAX))
                : Optional.empty();
    }
}
