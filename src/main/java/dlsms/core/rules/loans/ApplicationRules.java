package dlsms.core.rules.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.model.Actor;
import dlsms.core.model.Allocation;
import dlsms.core.model.AllocationTerms;
import dlsms.core.model.Application;
import dlsms.core.model.Application.Award;
import dlsms.core.model.Application.Status;
import dlsms.core.model.Cause;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.User;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.state.Applications;
import dlsms.core.rules.context.Decision;
import dlsms.engine.hash.Sha256;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Rules for the applicants' commands on an allocation. */
final class ApplicationRules {

    private ApplicationRules() {}

    /**
     * Adds or changes the actor's application. Eligibility is checked only here, and not again at the deadline or the
     * draw.
     */
    static Decision apply(LoanDraft draft, Allocation allocation, AllocationCommand.Apply command) {
        Optional<User> user =
                draft.context().state().user(draft.context().actor().user());
        if (user.isEmpty()) {
            return Decision.of(Refusal.USER_UNKNOWN.rejected());
        }
        if (!allocation.acceptsApplications(draft.now())) {
            return Decision.of(Refusal.APPLICATIONS_CLOSED.rejected());
        }
        if (!command.wishes().stream().allMatch(allocation.terms()::hasPlace)) {
            return Decision.of(Refusal.NOT_IN_ALLOCATION.rejected());
        }
        AllocationTerms.Applicants applicants = allocation.terms().applicants();
        var ticket = new Ticket(
                command.code(), applicants.weightOf(User.groupsOf(user)), command.wishes(), command.anyOther());
        return applicants
                .checkEligibility(user.get())
                .map(Decision::of)
                .orElseGet(() -> ownApplication(draft, allocation)
                        .map(before -> updateTicket(
                                draft, before, ticket.withCode(before.ticket().code())))
                        .orElseGet(() -> addApplication(draft, allocation, ticket)));
    }

    private static Optional<Application> ownApplication(LoanDraft draft, Allocation allocation) {
        return draft.loanBook()
                .applications(allocation.number())
                .of(draft.context().actor().user());
    }

    private static Decision updateTicket(LoanDraft draft, Application before, Ticket ticket) {
        return draft.toDecision(
                ticket.equals(before.ticket())
                        ? before
                        : draft.update(Cause.WISHES_CHANGED, before, before.with(ticket)));
    }

    private static Decision addApplication(LoanDraft draft, Allocation allocation, Ticket ticket) {
        Applications applications = draft.loanBook().applications(allocation.number());
        if (applications.size() >= LoanLimits.TICKETS_MAX) {
            return Decision.of(Refusal.limitReached("ticketsMax", LoanLimits.TICKETS_MAX));
        }
        if (draft.loanBook().applications().size() >= LoanLimits.APPLICATIONS_MAX) {
            return Decision.of(Refusal.limitReached("applicationsMax", LoanLimits.APPLICATIONS_MAX));
        }
        String code = ticket.code();
        while (applications.byCode(code).isPresent()) {
            code = Ticket.code(Sha256.of(code));
        }
        var application = new Application(
                draft.context().state().lastLoanIds().application() + 1,
                allocation.number(),
                draft.context().actor().user(),
                ticket.withCode(code),
                Status.APPLIED,
                Award.NONE,
                List.of(),
                Optional.empty());
        return draft.toDecision(draft.add(Cause.APPLIED, application));
    }

    /**
     * Withdraws an application. After the application period, its ticket stays in the public list, marked as withdrawn.
     */
    static Decision withdraw(LoanDraft draft, Allocation allocation) {
        Optional<Application> foundApplication = ownApplication(draft, allocation);
        if (foundApplication.isEmpty()) {
            return Decision.of(Refusal.APPLICATION_UNKNOWN.rejected());
        }
        Application application = foundApplication.get();
        if (application.status() == Status.ACCEPTED) {
            return Decision.of(Refusal.PLACE_ACCEPTED_ALREADY.rejected());
        }
        if (allocation.acceptsApplications(draft.now())) {
            draft.remove(Cause.APPLICATION_WITHDRAWN, application);
        } else if (!application.hasLeft()) {
            var queue = new AllocationQueue(draft, allocation.number());
            queue.removeTicket(application, Application.Why.DECLINED, "");
            if (application.hasPlace()) {
                queue.runRoundIfAllAnswered();
            }
        }
        return draft.toDecision(draft.currentVersion(application));
    }

    static Decision accept(LoanDraft draft, Allocation allocation, AllocationCommand.Accept command) {
        // Only the applicant may choose to keep a place, which gives up the chance of a better one. Otherwise staff
        // could make this choice for an applicant so that the better place goes to a lower-ranked ticket.
        Actor actor = draft.context().actor();
        if (!actor.mayActFor(command.user()) || command.keep() && !actor.user().equals(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        Optional<Application> foundApplication = draft.loanBook()
                .applications(allocation.number())
                .of(command.user())
                .filter(each -> each.hasPlace()
                        && (command.place() == 0
                                || command.place() == each.award().place()))
                .filter(each ->
                        each.award().answerBy().map(draft.now()::isBefore).orElse(true));
        if (foundApplication.isEmpty()) {
            return Decision.of(Refusal.NO_OFFER.rejected());
        }
        boolean isFirstAcceptance = foundApplication.get().status() == Status.OFFERED;
        Optional<Outcome.Rejected> capacityRefusal =
                isFirstAcceptance ? LoanRules.checkCapacity(draft) : Optional.empty();
        if (capacityRefusal.isPresent()) {
            return Decision.of(capacityRefusal.get());
        }
        var queue = new AllocationQueue(draft, allocation.number());
        Application acceptedApplication =
                isFirstAcceptance ? lend(draft, allocation, foundApplication.get()) : foundApplication.get();
        if (command.keep() || !draft.now().isBefore(allocation.period().start())) {
            queue.pinPlace(acceptedApplication);
        }
        if (isFirstAcceptance) {
            queue.runRoundIfAllAnswered();
        }
        return draft.toDecision(draft.currentVersion(acceptedApplication));
    }

    private static Application lend(LoanDraft draft, Allocation allocation, Application offered) {
        AllocationTerms terms = allocation.terms();
        LocalDate today = LoanRules.calendar(draft.context(), terms.branch()).day(draft.now());
        LocalDate firstDay = Collections.min(List.of(
                Collections.max(List.of(terms.days().first(), today)),
                terms.days().last()));
        var term = new Loan.Term(
                new RuleTerms.Days(firstDay, terms.days().last()),
                draft.context().remainingSlot(allocation.period()),
                terms.extensionDays(),
                false,
                Optional.empty());
        int place = offered.award().place();
        Loan loan = LoanRules.addLoan(draft, place, offered.user(), allocation.number(), term);
        var award = new Award(place, Optional.empty(), loan.number(), false);
        return draft.update(Cause.PLACE_ACCEPTED, offered, offered.with(Status.ACCEPTED, award));
    }
}
