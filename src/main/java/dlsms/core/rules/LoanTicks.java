package dlsms.core.rules;

import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Application.Status;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.FrozenTicketList;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.User;
import dlsms.core.model.state.Applications;
import dlsms.core.model.state.LoanTask;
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
    static List<LibraryEvent> runDueTasks(RuleContext context, int recordsMax) {
        List<LoanTask> due = context.state().loanTasks().stream()
                .takeWhile(task -> !task.due().isAfter(context.now()))
                .limit(recordsMax)
                .toList();
        if (due.isEmpty()) {
            return List.of();
        }
        var ticks = new LoanTicks(context, recordsMax);
        if (due.getFirst().kind().isForLoan()) {
            due.stream().takeWhile(task -> task.kind().isForLoan()).forEach(ticks::perform);
        } else {
            ticks.perform(due.getFirst());
        }
        return ticks.draft.events();
    }

    // Performs one step. Events that delete old records must not name their owners.
    private void perform(LoanTask task) {
        int number = task.number();
        Applications all = draft.book().applications(number);
        switch (task.kind()) {
            case TELL_END ->
                draft.change(
                        Cause.LOAN_ENDS_SOON,
                        draft.loan(number),
                        draft.loan(number).withExpiryNotified(true));
            case PASS_KEY_ON -> LoanRules.transferKey(draft, draft.loan(number));
            case REMIND -> LoanRules.recordReminder(draft, draft.loan(number));
            case FORGET_HOLDER ->
                anonymize(Cause.LOAN_FORGOTTEN, draft.loan(number).withoutUser());
            case DELETE_LOAN ->
                draft.remove(Cause.LOAN_FORGOTTEN, draft.loan(number).withoutUser());
            case FREEZE -> freeze(draft.allocation(number), all);
            case TELL_LIST -> notifyApplicants(all.withStatus(Status.APPLIED), Cause.APPLICATION_LISTED, Status.LISTED);
            case TELL_WAITING ->
                notifyApplicants(
                        all.withStatus(Status.APPLIED, Status.LISTED), Cause.APPLICATION_WAITS, Status.WAITING);
            case TELL_CANCELLED -> cancel(new AllocationQueue(draft, number), all);
            case END_OFFERS -> expireOffers(new AllocationQueue(draft, number), all);
            case FORGET_APPLICANTS ->
                all.nonAnonymized()
                        .limit(recordsMax)
                        .forEach(each -> anonymize(Cause.APPLICATION_FORGOTTEN, each.withoutUser()));
            case ARCHIVE -> archive(draft.allocation(number), all);
        }
    }

    private void anonymize(Cause cause, LoanRecord anonymized) {
        draft.change(cause, anonymized, anonymized);
    }

    /**
     * Closes the application period. Weights are based on the applicants' groups at this moment, so the time of
     * applying doesn't matter.
     */
    private void freeze(Allocation allocation, Applications all) {
        // Don't emit these events in ticket code order: the audit log would then reveal who owns each ticket.
        if (!allocation.terms().applicants().weights().isEmpty()) {
            var byGroup = new TreeMap<String, Integer>();
            all.withStatus(Status.APPLIED)
                    .forEach(each ->
                            updateWeight(each, byGroup, allocation.terms().applicants()));
        }
        List<Ticket> tickets =
                all.all().map(each -> draft.current(each).ticket()).toList();
        String list = FrozenTicketList.text(allocation, draft.book().placesOf(allocation), tickets);
        var freeze = new DrawProgress.Freeze(draft.now(), Sha256.hex(list), tickets.size());
        draft.change(
                Cause.ALLOCATION_FROZEN,
                allocation,
                allocation.with(allocation.draw().withFreeze(freeze)));
    }

    /**
     * Updates a ticket's weight from its applicant's current group.
     *
     * @param byGroup a cache of the weights, because comparing group names is slow
     */
    private void updateWeight(
            Application application, Map<String, Integer> byGroup, AllocationTerms.Applicants applicants) {
        String group = User.groupOf(draft.context().state().user(application.user()));
        int weight = byGroup.computeIfAbsent(group, applicants::weightOf);
        if (weight != application.ticket().weight()) {
            draft.change(
                    Cause.APPLICATION_WEIGHED,
                    application,
                    application.with(application.ticket().withWeight(weight)));
        }
    }

    private void notifyApplicants(Stream<Application> unnotified, Cause cause, Status status) {
        unnotified.limit(recordsMax).forEach(each -> draft.change(cause, each, each.with(status, each.award())));
    }

    private void cancel(AllocationQueue queue, Applications all) {
        all.withStatus(Status.OFFERED, Status.APPLIED, Status.LISTED, Status.WAITING)
                .limit(recordsMax)
                .forEach(each -> queue.leave(each, Application.Why.CANCELLED, ""));
    }

    private void expireOffers(AllocationQueue queue, Applications all) {
        all.withStatus(Status.OFFERED)
                .filter(each -> !each.award().answerBy().orElseThrow().isAfter(draft.now()))
                .forEach(each -> queue.leave(each, Application.Why.LAPSED, ""));
        queue.runRound();
    }

    /** Archives the allocation before removing its applications, so that no reader sees a partial list. */
    private void archive(Allocation allocation, Applications all) {
        if (!allocation.archived()) {
            draft.change(Cause.ALLOCATION_ARCHIVED, allocation, allocation.asArchived());
        }
        all.all().limit(recordsMax).forEach(each -> draft.remove(Cause.APPLICATION_FORGOTTEN, each.withoutUser()));
    }
}
