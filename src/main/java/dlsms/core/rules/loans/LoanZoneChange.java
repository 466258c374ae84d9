package dlsms.core.rules.loans;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Allocation;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Loan;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.RuleContext;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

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
        Slot period = convert(
                allocation.period(),
                allocation.terms().days(),
                allocation.terms().branch());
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
        Slot slot = convert(loan.term().slot(), loan.term().days(), branch);
        if (!slot.equals(loan.term().slot())) {
            draft.update(
                    Cause.LOAN_PERIOD_CONVERTED, loan, loan.with(loan.term().withSlot(slot)));
        }
    }

    private Slot convert(Slot slot, RuleTerms.Days days, String branch) {
        Calendar calendar = newCalendars.at(new Scope(branch, ""));
        if (calendar.zone().equals(LoanRules.calendar(draft.context(), branch).zone())) {
            return slot;
        }
        Slot local = days.toSlot(calendar);
        Instant start = moveWithinFuture(slot.start(), local.start());
        return new Slot(start, Collections.max(List.of(start, moveWithinFuture(slot.end(), local.end()))));
    }

    /** A new time zone neither changes the past, nor starts or ends a loan at once. */
    private Instant moveWithinFuture(Instant from, Instant to) {
        return from.isAfter(draft.now()) && to.isAfter(draft.now()) ? to : from;
    }
}
