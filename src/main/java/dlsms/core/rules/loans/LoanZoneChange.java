package dlsms.core.rules.loans;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.Allocation;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

/** Converts the periods of loans and allocations to a new time zone, so that they still begin and end at midnight. */
public final class LoanZoneChange {

    private final LoanDraft draft;
    private final Calendars newCalendars;

    private LoanZoneChange(RuleContext context, Calendars newCalendars) {
        this.draft = new LoanDraft(context);
        this.newCalendars = newCalendars;
    }

    /** Returns the events, including those of lent seats. The caller must handle the reservations of these seats. */
    public static List<LibraryEvent> events(RuleContext context, Calendars newCalendars) {
        var change = new LoanZoneChange(context, newCalendars);
        context.state().loans().unarchivedAllocations().forEach(change::convert);
        context.state().loans().loans().forEach(change::convert);
        return change.draft.events();
    }

    private void convert(Allocation allocation) {
        Slot period = convert(allocation.period(), allocation.terms().branch());
        if (!period.equals(allocation.period())) {
            draft.update(Cause.LOAN_PERIOD_CONVERTED, allocation, allocation.withPeriod(period));
            allocation.terms().places().forEach(draft::markPlaceChanged);
        }
    }

    private void convert(Loan loan) {
        if (loan.isOver(draft.now())) {
            return;
        }
        String branch = draft.loanBook().place(loan.place()).orElseThrow().branch();
        Slot slot = convert(loan.term().slot(), branch);
        if (!slot.equals(loan.term().slot())) {
            draft.update(
                    Cause.LOAN_PERIOD_CONVERTED, loan, loan.with(loan.term().withSlot(slot)));
        }
    }

    /** Keeps the local times of a future start and end. The past doesn't change. */
    private Slot convert(Slot slot, String branch) {
        ZoneOffsets oldZone = LoanRules.calendar(draft.context(), branch).zone();
        ZoneOffsets newZone = newCalendars.at(new Scope(branch, "")).zone();
        if (oldZone.equals(newZone)) {
            return slot;
        }
        UnaryOperator<Instant> convert = time -> time.isAfter(draft.now())
                ? draft.context().notBeforeNow(newZone.toInstant(oldZone.toLocal(time)))
                : time;
        return new Slot(convert.apply(slot.start()), convert.apply(slot.end()));
    }
}
