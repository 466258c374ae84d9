package dlsms.core.rules.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Application.Status;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.FrozenTicketList;
import dlsms.core.model.Groups;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.User;
import dlsms.core.model.state.Applications;
import dlsms.core.model.state.LoanTask;
import dlsms.core.rules.context.DelayedMessages;
import dlsms.core.rules.context.RuleContext;
import dlsms.engine.hash.Sha256;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Performs the scheduled steps of loans and allocations. Notifying thousands of people takes several ticks. */
public final class LoanTicks {

    private final LoanDraft draft;
    private final int recordsMax;

    private LoanTicks(RuleContext context, int recordsMax) {
        this.draft = new LoanDraft(context);
        this.recordsMax = recordsMax;
    }

    /**
     * Runs the next tasks that are due, and returns their events. One call runs either a single allocation task or up
     * to {@code recordsMax} loan tasks.
     */
    public static List<LibraryEvent> runDueTasks(RuleContext context, int recordsMax) {
        List<LoanTask> dueTasks = context.state().loanTasks().stream()
                .takeWhile(task -> !task.due().isAfter(context.now()))
                .limit(recordsMax)
                .toList();
        if (dueTasks.isEmpty()) {
            return List.of();
        }
        var ticks = new LoanTicks(context, recordsMax);
        if (dueTasks.getFirst().kind().isForLoan()) {
            dueTasks.stream().takeWhile(task -> task.kind().isForLoan()).forEach(ticks::perform);
        } else {
            ticks.perform(dueTasks.getFirst());
        }
        return ticks.draft.events();
    }

    // Performs one step. Events that delete old records must not name their owners.
    private void perform(LoanTask task) {
        int number = task.number();
        Applications applications = draft.loanBook().applications(number);
        switch (task.kind()) {
            case TELL_END ->
                draft.update(
                        Cause.LOAN_ENDS_SOON,
                        draft.loan(number),
                        draft.loan(number).withExpiryNotified(true));
            case PASS_KEY_ON -> LoanRules.transferKey(draft, draft.loan(number));
            case REMIND -> LoanRules.recordReminder(draft, draft.loan(number));
            case FORGET_HOLDER ->
                anonymize(Cause.LOAN_FORGOTTEN, draft.loan(number).withoutUser());
            case DELETE_LOAN ->
                draft.remove(Cause.LOAN_FORGOTTEN, draft.loan(number).withoutUser());
            case FREEZE -> freezeTicketList(draft.allocation(number), applications);
            case TELL_LIST ->
                notifyApplicants(applications.withStatus(Status.APPLIED), Cause.APPLICATION_LISTED, Status.LISTED);
            case TELL_WAITING ->
                notifyApplicants(
                        applications.withStatus(Status.APPLIED, Status.LISTED),
                        Cause.APPLICATION_WAITS,
                        Status.WAITING);
            case TELL_CANCELLED -> cancel(new AllocationQueue(draft, number), applications);
            case END_OFFERS -> expireOffers(new AllocationQueue(draft, number), applications);
            case FORGET_APPLICANTS ->
                applications
                        .nonAnonymized()
                        .limit(recordsMax)
                        .forEach(each -> anonymize(Cause.APPLICATION_FORGOTTEN, each.withoutUser()));
            case ARCHIVE -> archive(draft.allocation(number), applications);
        }
    }

    private void anonymize(Cause cause, LoanRecord anonymized) {
        draft.update(cause, anonymized, anonymized);
    }

    /**
     * Closes the application period. Weights are based on the applicants' groups at this moment, so the time of
     * applying doesn't matter.
     */
    private void freezeTicketList(Allocation allocation, Applications applications) {
        // Don't emit these events in ticket code order: the audit log would then reveal who owns each ticket.
        if (!allocation.terms().applicants().weights().isEmpty()) {
            var weightsByGroup = new TreeMap<Groups, Integer>();
            applications
                    .withStatus(Status.APPLIED)
                    .forEach(each -> updateWeight(
                            each, weightsByGroup, allocation.terms().applicants()));
        }
        List<Ticket> tickets = applications
                .all()
                .map(each -> draft.currentVersion(each).ticket())
                .toList();
        String listText = FrozenTicketList.format(allocation, draft.loanBook().placesOf(allocation), tickets);
        var freeze = new DrawProgress.Freeze(draft.now(), Sha256.hex(listText), tickets.size());
        draft.update(
                Cause.ALLOCATION_FROZEN,
                allocation,
                allocation.with(allocation.draw().withFreeze(freeze)));
    }

    /**
     * Updates a ticket's weight from its applicant's current groups.
     *
     * @param weightsByGroup a cache of the weights, because comparing group names is slow
     */
    private void updateWeight(
            Application application, Map<Groups, Integer> weightsByGroup, AllocationTerms.Applicants applicants) {
        Groups groups = User.groupsOf(draft.context().state().user(application.user()));
        int weight = weightsByGroup.computeIfAbsent(groups, applicants::weightOf);
        if (weight != application.ticket().weight()) {
            draft.update(
                    Cause.APPLICATION_WEIGHED,
                    application,
                    application.with(application.ticket().withWeight(weight)));
        }
    }

    private void notifyApplicants(Stream<Application> unnotified, Cause cause, Status status) {
        unnotified.limit(recordsMax).forEach(each -> draft.update(cause, each, each.with(status, each.award())));
    }

    private void cancel(AllocationQueue queue, Applications applications) {
        applications
                .withStatus(Status.OFFERED, Status.APPLIED, Status.LISTED, Status.WAITING)
                .limit(recordsMax)
                .forEach(each -> queue.removeTicket(each, Application.Why.CANCELLED, ""));
    }

    private void expireOffers(AllocationQueue queue, Applications applications) {
        applications
                .withStatus(Status.OFFERED)
                .filter(each -> !each.award().answerBy().orElseThrow().isAfter(draft.now()))
                .forEach(each -> expireOffer(queue, each));
        queue.runRound();
    }

    private void expireOffer(AllocationQueue queue, Application due) {
        if (DelayedMessages.includeOffer(draft.context(), due)) {
            draft.update(Cause.MESSAGE_DELAYED, due, PlaceOfferDeadlines.restart(draft.context(), due));
        } else {
            queue.removeTicket(due, Application.Why.LAPSED, "");
        }
    }

    /** Archives the allocation before removing its applications, so that no reader sees a partial list. */
    private void archive(Allocation allocation, Applications applications) {
        if (!allocation.archived()) {
            draft.update(Cause.ALLOCATION_ARCHIVED, allocation, allocation.asArchived());
        }
        applications
                .all()
                .limit(recordsMax)
                .forEach(each -> draft.remove(Cause.APPLICATION_FORGOTTEN, each.withoutUser()));
    }
}
