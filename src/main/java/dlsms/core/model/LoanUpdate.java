package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;

/**
 * Describes how one log entry changed a user's application or loan. At least one of {@code application} and
 * {@code loan} is present, and holds the state after the change. The application's ticket is private to its owner, so
 * it is omitted from the API's notices and from webhooks.
 *
 * @param place the number of the place that the user gained or lost, or 0 if there is none
 */
public record LoanUpdate(Step step, Optional<Application> application, Optional<Loan> loan, int place) {

    /**
     * What happened to the application or loan. The constant names are stored on disk, and appear in the API and in the
     * message templates.
     */
    public enum Step {
        APPLIED,
        WISHES_CHANGED,
        APPLICATION_WITHDRAWN,
        APPLICATION_LISTED,
        APPLICATION_WAITS,
        PLACE_OFFERED,
        PLACE_ACCEPTED,
        PLACE_IMPROVED,
        PLACE_LOST,
        /** The user has lost a place, and another one is offered at once. */
        PLACE_REPLACED,
        /** The user declined an offer or stopped waiting for one. */
        LINE_LEFT,
        OFFER_LAPSED,
        TICKET_REMOVED,
        ALLOCATION_CANCELLED,
        LOAN_MADE,
        LOAN_EXTENDED,
        LOAN_GIVEN_BACK,
        LOAN_ENDED,
        LOAN_ENDS_SOON,
        KEY_GIVEN,
        CODE_GIVEN,
        KEY_RETURNED,
        KEY_LOST,
        KEY_OVERDUE;

        /** Returns whether this step happens only before the draw. */
        public boolean isBeforeDraw() {
            return compareTo(APPLICATION_LISTED) <= 0;
        }

        /**
         * Returns whether the notice for this step is only a receipt: it confirms something that the user did, or that
         * staff did in the user's presence at the desk. Receipts are sent only by email and webhook.
         */
        public boolean isReceipt() {
            return switch (this) {
                case APPLIED, WISHES_CHANGED, APPLICATION_WITHDRAWN, PLACE_ACCEPTED, LINE_LEFT -> true;
                case LOAN_EXTENDED, LOAN_GIVEN_BACK, KEY_GIVEN, CODE_GIVEN, KEY_RETURNED -> true;
                default -> false;
            };
        }

        /** Returns whether the step appears in the user's list of notices, which staff can read too. */
        public boolean isShownOnPages() {
            return !isBeforeDraw() && !isReceipt();
        }
    }

    public UserId user() {
        return application
                .map(Application::user)
                .orElseGet(() -> loan.orElseThrow().user());
    }

    /** Returns the number of the allocation, or 0 if staff have lent the place directly. */
    public int allocation() {
        return application
                .map(Application::allocation)
                .orElseGet(() -> loan.orElseThrow().allocation());
    }

    /** Returns whether the user has to accept a place. */
    public boolean isOffer() {
        return application
                .filter(each -> each.status() == Application.Status.OFFERED)
                .isPresent();
    }

    /** Returns an offer's deadline, or an expiring loan's end. */
    public Optional<Instant> deadline() {
        return step == Step.LOAN_ENDS_SOON
                ? loan.map(Loan::end)
                : application.flatMap(each -> each.award().answerBy());
    }
}
