package dlsms.core.model.state;

/**
 * The highest number assigned to each kind of record in the {@link LoanBook}, even if that record has been deleted.
 */
public record LastLoanIds(int place, int loan, int allocation, int application) {

    public static final LastLoanIds NONE = new LastLoanIds(0, 0, 0, 0);

    /** Returns the highest numbers of the existing records. */
    static LastLoanIds of(LoanBook book) {
        return new LastLoanIds(
                LoanBook.nextNumber(book.places()) - 1,
                LoanBook.nextNumber(book.loans()) - 1,
                LoanBook.nextNumber(book.allocations()) - 1,
                LoanBook.nextNumber(book.applications()) - 1);
    }

    LastLoanIds atLeast(LastLoanIds other) {
        return new LastLoanIds(
                Math.max(place, other.place),
                Math.max(loan, other.loan),
                Math.max(allocation, other.allocation),
                Math.max(application, other.application));
    }
}
