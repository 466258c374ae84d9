package dlsms.feature.messages.delivery;

import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.state.LoanBook;
import java.util.Optional;

/** The part of {@link OutdatedNotices} that compares a loan notice with the current state. */
record LoanNoticeCheck(LoanUpdate update, LoanBook book) {

    /** Returns whether the notice is still accurate. */
    boolean isCurrent() {
        return switch (update.step()) {
            case APPLIED, WISHES_CHANGED ->
                activeApplication()
                        .map(Application::ticket)
                        .equals(update.application().map(Application::ticket));
            case APPLICATION_WITHDRAWN -> activeApplication().isEmpty();
            case APPLICATION_LISTED ->
                activeApplication().isPresent()
                        && book.allocation(update.allocation())
                                .filter(Allocation::isDrawn)
                                .isEmpty();
            case APPLICATION_WAITS ->
                activeApplication().filter(latest -> !latest.hasPlace()).isPresent();
            case PLACE_OFFERED, PLACE_REPLACED, PLACE_IMPROVED, PLACE_ACCEPTED ->
                activeApplication().filter(this::hasSameAward).isPresent();
            case LOAN_MADE, LOAN_EXTENDED, LOAN_ENDS_SOON ->
                currentLoan().filter(this::hasSameTerm).isPresent();
            case KEY_OVERDUE ->
                currentLoan()
                        .filter(latest -> latest.key().mustBeReturned()
                                && !latest.key().reminders().isEmpty())
                        .isPresent();
            case PLACE_LOST ->
                book.applications(update.allocation())
                        .of(update.user())
                        .filter(latest -> !latest.hasLeft() && latest.award().place() != update.place())
                        .isPresent();
            case KEY_LOST ->
                currentLoan()
                        .filter(latest -> latest.key().state() == LoanKey.State.LOST)
                        .isPresent();
            case LINE_LEFT, OFFER_LAPSED, TICKET_REMOVED, ALLOCATION_CANCELLED -> true;
            case LOAN_GIVEN_BACK, LOAN_ENDED, KEY_GIVEN, CODE_GIVEN, KEY_RETURNED -> true;
        };
    }

    /**
     * Returns the user's application, or empty if it no longer takes part in the allocation. If the allocation was
     * cancelled, only an accepted application is returned.
     */
    private Optional<Application> activeApplication() {
        boolean isCancelled = book.allocation(update.allocation())
                .flatMap(Allocation::cancelled)
                .isPresent();
        return book.applications(update.allocation())
                .of(update.user())
                .filter(latest ->
                        !latest.hasLeft() && (!isCancelled || latest.status() == Application.Status.ACCEPTED));
    }

    private boolean hasSameAward(Application latest) {
        return latest.award().place() == update.place()
                && latest.award().answerBy().isPresent() == update.deadline().isPresent();
    }

    /** Ignores the slot, which changes with the time zone. */
    private boolean hasSameTerm(Loan latest) {
        Loan.Term announced = update.loan().orElseThrow().term();
        return latest.term().withSlot(announced.slot()).equals(announced);
    }

    private Optional<Loan> currentLoan() {
        return update.loan().flatMap(original -> book.loan(original.number()));
    }
}
