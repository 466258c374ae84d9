package dlsms.feature.messages;

import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanNews;
import dlsms.core.seat.state.LoanBook;
import java.util.Optional;

/** Compares a queued loan notice with the current state, so that outdated messages are not sent. */
record LoanNewsCheck(LoanNews news, LoanBook book) {

    /** Returns whether the notice is still accurate. */
    boolean isStillTrue() {
        return switch (news.step()) {
            case APPLIED, WISHES_CHANGED ->
                inLine().map(Application::ticket).equals(news.application().map(Application::ticket));
            case APPLICATION_WITHDRAWN -> inLine().isEmpty();
            case APPLICATION_LISTED ->
                inLine().isPresent()
                        && book.allocation(news.allocation())
                                .filter(Allocation::isDrawn)
                                .isEmpty();
            case APPLICATION_WAITS -> inLine().filter(now -> !now.hasPlace()).isPresent();
            case PLACE_OFFERED, PLACE_REPLACED, PLACE_IMPROVED, PLACE_ACCEPTED ->
                inLine().filter(this::hasSameAward).isPresent();
            case LOAN_MADE, LOAN_EXTENDED, LOAN_ENDS_SOON ->
                current().map(Loan::term).equals(news.loan().map(Loan::term));
            case KEY_OVERDUE ->
                current()
                        .filter(now ->
                                now.key().isToBring() && !now.key().reminded().isEmpty())
                        .isPresent();
            case PLACE_LOST, LINE_LEFT, OFFER_LAPSED, TICKET_REMOVED, ALLOCATION_CANCELLED -> true;
            case LOAN_GIVEN_BACK, LOAN_ENDED, KEY_GIVEN, CODE_GIVEN, KEY_RETURNED, KEY_LOST -> true;
        };
    }

    /** Returns the current application, or empty if it has left the allocation or the allocation was cancelled. */
    private Optional<Application> inLine() {
        boolean isCancelled = book.allocation(news.allocation())
                .flatMap(Allocation::cancelled)
                .isPresent();
        return book.applications(news.allocation())
                .of(news.user())
                .filter(now -> !now.hasLeft() && (!isCancelled || now.status() == Application.Status.ACCEPTED));
    }

    private boolean hasSameAward(Application now) {
        return now.award().place() == news.place() && now.award().answerBy().equals(news.until());
    }

    private Optional<Loan> current() {
        return news.loan().flatMap(then -> book.loan(then.number()));
    }
}
