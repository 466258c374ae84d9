package dlsms.core.rules;

import dlsms.core.lot.Ticket;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.AllocationTerms;
import dlsms.core.seat.Application;
import dlsms.core.seat.Application.Award;
import dlsms.core.seat.Application.Status;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.User;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.state.Applications;
import dlsms.core.seat.state.LoanBook;
import dlsms.engine.hash.Sha256;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Rules for the applicants' commands on an allocation. */
final class ApplicationRules {

    private ApplicationRules() {}

    static Decision apply(LoanDraft draft, Allocation allocation, AllocationCommand.Apply command) {
        Optional<User> user =
                draft.context().state().user(draft.context().actor().user());
        if (user.isEmpty()) {
            return Decision.of(Refusal.USER_UNKNOWN.rejected());
        }
        if (!allocation.takesApplications(draft.now())) {
            return Decision.of(Refusal.APPLICATIONS_CLOSED.rejected());
        }
        if (!command.wishes().stream().allMatch(allocation.terms()::has)) {
            return Decision.of(Refusal.NOT_IN_ALLOCATION.rejected());
        }
        AllocationTerms.Applicants applicants = allocation.terms().applicants();
        var ticket = new Ticket(
                command.code(), applicants.weightOf(User.groupOf(user)), command.wishes(), command.anyOther());
        return applicants
                .refuses(user.get())
                .map(Decision::of)
                .orElseGet(() -> own(draft, allocation)
                        .map(before -> change(
                                draft, before, ticket.withCode(before.ticket().code())))
                        .orElseGet(() -> add(draft, allocation, ticket)));
    }

    private static Optional<Application> own(LoanDraft draft, Allocation allocation) {
        return draft.book()
                .applications(allocation.number())
                .of(draft.context().actor().user());
    }

    private static Decision change(LoanDraft draft, Application before, Ticket ticket) {
        return draft.done(
                ticket.equals(before.ticket())
                        ? before
                        : draft.change(Cause.WISHES_CHANGED, before, before.with(ticket)));
    }

    private static Decision add(LoanDraft draft, Allocation allocation, Ticket ticket) {
        Applications others = draft.book().applications(allocation.number());
        if (others.size() >= LoanLimits.TICKETS_MAX) {
            return Decision.of(Refusal.limitReached("ticketsMax", LoanLimits.TICKETS_MAX));
        }
        if (draft.book().applications().size() >= LoanLimits.APPLICATIONS_MAX) {
            return Decision.of(Refusal.limitReached("applicationsMax", LoanLimits.APPLICATIONS_MAX));
        }
        String code = ticket.code();
        while (others.withCode(code).isPresent()) {
            code = Ticket.code(Sha256.of(code));
        }
        var application = new Application(
                LoanBook.nextNumber(draft.book().applications()),
                allocation.number(),
                draft.context().actor().user(),
                ticket.withCode(code),
                Status.APPLIED,
                Award.NONE,
                List.of(),
                Optional.empty());
        return draft.done(draft.add(Cause.APPLIED, application));
    }

    /**
     * Withdraws an application. After the application period, its ticket stays in the public list, marked as withdrawn.
     */
    static Decision withdraw(LoanDraft draft, Allocation allocation) {
        Optional<Application> found = own(draft, allocation);
        if (found.isEmpty()) {
            return Decision.of(Refusal.APPLICATION_UNKNOWN.rejected());
        }
        Application application = found.get();
        if (application.status() == Status.ACCEPTED) {
            return Decision.of(Refusal.PLACE_ACCEPTED_ALREADY.rejected());
        }
        if (allocation.takesApplications(draft.now())) {
            draft.remove(Cause.APPLICATION_WITHDRAWN, application);
        } else if (!application.hasLeft()) {
            var line = new Line(draft, allocation.number());
            line.leave(application, Application.Why.DECLINED, "");
            if (application.hasPlace()) {
                line.roundIfAllHaveAnswered();
            }
        }
        return draft.done(draft.current(application));
    }

    static Decision accept(LoanDraft draft, Allocation allocation, AllocationCommand.Accept command) {
        // Only the applicant may choose to keep a place. Otherwise staff could steer a better place to a lower-ranked
        // ticket.
        Actor actor = draft.context().actor();
        if (!actor.mayActFor(command.user()) || command.keep() && !actor.user().equals(command.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        Optional<Application> found = draft.book()
                .applications(allocation.number())
                .of(command.user())
                .filter(each -> each.hasPlace()
                        && (command.place() == 0
                                || command.place() == each.award().place()))
                .filter(each ->
                        each.award().answerBy().map(draft.now()::isBefore).orElse(true));
        if (found.isEmpty()) {
            return Decision.of(Refusal.NO_OFFER.rejected());
        }
        boolean isNew = found.get().status() == Status.OFFERED;
        Optional<Outcome.Rejected> full = isNew ? LoanRules.full(draft) : Optional.empty();
        if (full.isPresent()) {
            return Decision.of(full.get());
        }
        var line = new Line(draft, allocation.number());
        Application accepted = isNew ? lend(draft, allocation, found.get()) : found.get();
        if (command.keep() || !draft.now().isBefore(allocation.period().start())) {
            line.keep(accepted);
        }
        if (isNew) {
            line.roundIfAllHaveAnswered();
        }
        return draft.done(draft.current(accepted));
    }

    private static Application lend(LoanDraft draft, Allocation allocation, Application offered) {
        AllocationTerms terms = allocation.terms();
        LocalDate today = LoanRules.calendar(draft.context(), terms.branch()).day(draft.now());
        LocalDate first = Collections.min(List.of(
                Collections.max(List.of(terms.days().first(), today)),
                terms.days().last()));
        var term = new Loan.Term(
                new RuleTerms.Days(first, terms.days().last()),
                draft.context().rest(allocation.period()),
                terms.extensionDays(),
                false,
                Optional.empty());
        int place = offered.award().place();
        Loan loan = LoanRules.make(draft, place, offered.user(), allocation.number(), term);
        var award = new Award(place, Optional.empty(), loan.number(), false);
        return draft.change(Cause.PLACE_ACCEPTED, offered, offered.with(Status.ACCEPTED, award));
    }
}
