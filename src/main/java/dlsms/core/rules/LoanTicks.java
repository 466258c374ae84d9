package dlsms.core.rules;

import dlsms.core.lot.Ticket;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.Application;
import dlsms.core.seat.Application.Status;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawProgress;
import dlsms.core.seat.FrozenList;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.User;
import dlsms.core.seat.state.Applications;
import dlsms.core.seat.state.LoanChore;
import dlsms.engine.hash.Sha256;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Performs the scheduled steps of loans and allocations. Notifying thousands of people takes several ticks. */
final class LoanTicks {

    private final LoanDraft draft;
    private final int recordsMax;

    private LoanTicks(RuleContext context, int recordsMax) {
        this.draft = new LoanDraft(context);
        this.recordsMax = recordsMax;
    }

    /** Returns the events of one step of an allocation, or of one step for each of several loans. */
    static List<SeatEvent> due(RuleContext context, int recordsMax) {
        List<LoanChore> due = context.state().loanChores().stream()
                .takeWhile(chore -> !chore.due().isAfter(context.now()))
                .limit(recordsMax)
                .toList();
        if (due.isEmpty()) {
            return List.of();
        }
        var ticks = new LoanTicks(context, recordsMax);
        if (due.getFirst().kind().isOfLoan()) {
            due.stream().takeWhile(chore -> chore.kind().isOfLoan()).forEach(ticks::take);
        } else {
            ticks.take(due.getFirst());
        }
        return ticks.draft.events();
    }

    // Performs one step. Events that delete old records must not name their owners.
    private void take(LoanChore chore) {
        int number = chore.number();
        Applications all = draft.book().applications(number);
        switch (chore.kind()) {
            case TELL_END ->
                draft.change(
                        Cause.LOAN_ENDS_SOON,
                        draft.loan(number),
                        draft.loan(number).withToldOfEnd(true));
            case PASS_KEY_ON -> LoanRules.passKeyOn(draft, draft.loan(number));
            case REMIND -> LoanRules.reminded(draft, draft.loan(number));
            case FORGET_HOLDER ->
                forget(Cause.LOAN_FORGOTTEN, draft.loan(number).withoutUser());
            case DELETE_LOAN ->
                draft.remove(Cause.LOAN_FORGOTTEN, draft.loan(number).withoutUser());
            case FREEZE -> freeze(draft.allocation(number), all);
            case TELL_LIST -> tell(all.in(Status.APPLIED), Cause.APPLICATION_LISTED, Status.LISTED);
            case TELL_WAITING -> tell(all.in(Status.APPLIED, Status.LISTED), Cause.APPLICATION_WAITS, Status.WAITING);
            case TELL_CANCELLED -> cancel(new Line(draft, number), all);
            case END_OFFERS -> endOffers(new Line(draft, number), all);
            case FORGET_APPLICANTS ->
                all.named().limit(recordsMax).forEach(each -> forget(Cause.APPLICATION_FORGOTTEN, each.withoutUser()));
            case ARCHIVE -> archive(draft.allocation(number), all);
        }
    }

    private void forget(Cause cause, LoanRecord nameless) {
        draft.change(cause, nameless, nameless);
    }

    /**
     * Closes the application period. Weights are based on the applicants' groups at this moment, so the time of
     * applying doesn't matter.
     */
    private void freeze(Allocation allocation, Applications all) {
        // Events ordered by ticket code would reveal the tickets' owners in the audit log.
        if (!allocation.terms().applicants().weights().isEmpty()) {
            var byGroup = new TreeMap<String, Integer>();
            all.in(Status.APPLIED)
                    .forEach(each -> weigh(each, byGroup, allocation.terms().applicants()));
        }
        List<Ticket> tickets =
                all.all().map(each -> draft.current(each).ticket()).toList();
        String list = FrozenList.text(allocation, draft.book().placesOf(allocation), tickets);
        var freeze = new DrawProgress.Freeze(draft.now(), Sha256.hex(list), tickets.size());
        draft.change(
                Cause.ALLOCATION_FROZEN,
                allocation,
                allocation.with(allocation.draw().frozen(freeze)));
    }

    /**
     * Updates a ticket's weight from its applicant's current group.
     *
     * @param byGroup a cache of the weights, because comparing group names is slow
     */
    private void weigh(Application application, Map<String, Integer> byGroup, AllocationTerms.Applicants applicants) {
        String group = User.groupOf(draft.context().state().user(application.user()));
        int weight = byGroup.computeIfAbsent(group, applicants::weightOf);
        if (weight != application.ticket().weight()) {
            draft.change(
                    Cause.APPLICATION_WEIGHED,
                    application,
                    application.with(application.ticket().withWeight(weight)));
        }
    }

    private void tell(Stream<Application> untold, Cause cause, Status status) {
        untold.limit(recordsMax).forEach(each -> draft.change(cause, each, each.with(status, each.award())));
    }

    private void cancel(Line line, Applications all) {
        all.in(Status.OFFERED, Status.APPLIED, Status.LISTED, Status.WAITING)
                .limit(recordsMax)
                .forEach(each -> line.leave(each, Application.Why.CANCELLED, ""));
    }

    private void endOffers(Line line, Applications all) {
        all.in(Status.OFFERED)
                .filter(each -> !each.award().answerBy().orElseThrow().isAfter(draft.now()))
                .forEach(each -> line.leave(each, Application.Why.LAPSED, ""));
        line.round();
    }

    /** Archives the allocation before removing its applications, so that no reader sees a partial list. */
    private void archive(Allocation allocation, Applications all) {
        if (!allocation.archived()) {
            draft.change(Cause.ALLOCATION_ARCHIVED, allocation, allocation.asArchived());
        }
        all.all().limit(recordsMax).forEach(each -> draft.remove(Cause.APPLICATION_FORGOTTEN, each.withoutUser()));
    }
}
